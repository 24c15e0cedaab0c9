/**
 * Records and reopens a wallet store with unfinished spend checks. A check needs more key images than a wallet holds in
 * memory, and a scan that stops at a known block, so this fixture has an in-memory chain instead of a devnet.
 */
import { rejects } from "node:assert/strict";
import { AccountKey } from "@mobilecoin-ts/account";
import { memoryStore, openWallet, type Store } from "@mobilecoin-ts/sdk";
import { MemoryLedger } from "@mobilecoin-ts/sdk/testing";
import type { z } from "zod";
import { ACCOUNTS, MOB } from "./ledger-scenarios.ts";
import { readBlocks } from "./ledger-vectors.ts";
import { dumpStore, type storeOnChainSchema } from "./store-records.ts";

export const SPEND_CHECKS_FILE = "spend-checks.json.zst";

export const UNSPENT_SUBADDRESS = 5000n;
export const SPENT_SUBADDRESS = 5001n;
/** The recorded scan stopped before this block. */
export const NEXT_BLOCK = 5n;
export const SPENDING_BLOCK = 6n;
/** The first block whose key images the wallet still holds in memory. */
export const FIRST_LOGGED_BLOCK = 10n;

const BLOCK_COUNT = 12n;
const LOGGED_KEY_IMAGES = 2048;
const SUBADDRESSES = { from: UNSPENT_SUBADDRESS, to: SPENT_SUBADDRESS + 1n };

/** Opens the wallet as a service with verified blocks does. `onRead` runs before each block is served, and may throw. */
export function openCheckingWallet(ledger: MemoryLedger, store: Store, onRead: (index: bigint) => void) {
  const blocks = ledger.blocks.bind(ledger);
  const network = Object.assign(ledger, {
    verifiesBlocks: true,
    readOriginKey: async () => undefined,
    async *blocks(from: bigint, to: bigint) {
      for await (const block of blocks(from, to)) {
        onRead(block.index);
        yield block;
      }
    },
  });
  return openWallet({ account: ACCOUNTS.payer, network, store, gapLimit: 0n, scansInBackground: true });
}

/** Returns a chain, and the store of a wallet that tracked two subaddresses late and has not finished their checks. */
export async function recordSpendChecks(): Promise<z.infer<typeof storeOnChainSchema>> {
  const ledger = await createChain();
  const blocks = await readBlocks(ledger, 0);
  const store = memoryStore();

  let missingBlock: bigint | undefined;
  const wallet = await openCheckingWallet(ledger, store, (index) => {
    if (index === missingBlock) throw new Error("the recorder stops the scan");
  });
  await wallet.sync();
  wallet.trackSubaddresses(SUBADDRESSES);
  await wallet.sync();
  missingBlock = NEXT_BLOCK;
  await rejects(wallet.recover());
  await wallet.close();

  return { blocks, records: await dumpStore(store) };
}

async function createChain(): Promise<MemoryLedger> {
  const account = ACCOUNTS.payer;
  const ledger = new MemoryLedger();
  ledger.fund(AccountKey.random().defaultSubaddress, [1n]);
  ledger.fund(account.subaddress(UNSPENT_SUBADDRESS), [MOB]);
  ledger.fund(account.subaddress(SPENT_SUBADDRESS), [2n * MOB]);

  await using owner = await openWallet({ account, network: ledger, subaddresses: [SUBADDRESSES] });
  const { unspent } = await owner.sync();
  const spent = unspent.filter(({ subaddressIndex }) => subaddressIndex === SPENT_SUBADDRESS);

  for (let index = 3n; index < BLOCK_COUNT; index++) {
    const count = index === FIRST_LOGGED_BLOCK - 1n ? LOGGED_KEY_IMAGES : 1;
    const keyImages: Uint8Array[] = Array.from(
      { length: count },
      (_, position) => new Uint8Array(new Uint32Array(8).fill(Number(index) * 10_000 + position).buffer),
    );
    if (index === SPENDING_BLOCK) keyImages.push(...spent.map(({ keyImage }) => keyImage));
    ledger.append([], keyImages);
  }
  return ledger;
}
