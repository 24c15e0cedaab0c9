/** The customers whom the recovered account had before its import. They return one by one, while the account trades. */
import { hexToBytes } from "@mobilecoin-ts/crypto";
import { z } from "zod";
import { readLedger } from "../../../testkit/bookkeeper/read-ledger.ts";
import { attempt, paymentOutcome, u64 } from "../world/api-client.ts";
import { b58, FIRST_CUSTOMER, OLD_CUSTOMERS, OUTSIDE, RECOVERED, UNIT } from "../world/parties.ts";
import { NotYet, type World } from "../world/world.ts";
import { deposit, outputTo } from "./depositors.ts";
import type { Operator } from "./operator.ts";

/** The value of an old deposit that has been spent. It exceeds all other funds, so a balance that includes it stands out. */
const SPENT_VALUE = 1_000_000n * UNIT;
/** The number of key images after which a wallet drops the older ones from memory, and needs a scan to check old outputs. */
const LOGGED_KEY_IMAGES = 2_048;
/** The number of newest blocks that the service has in memory even after a restart. */
const RECENT_BLOCKS = 32;

const status = z.object({
  account: z.object({ next_block_index: u64.transform(Number) }),
  balance_per_token: z.object({ 0: z.object({ unspent: u64 }).optional() }),
});
const scanStatus = z.object({
  coverage: z.object({ recovery: z.object({}).nullable() }),
  stalled_scan: z.object({ block_index: u64 }).nullish(),
});
const withLog = z.object({ transaction_log: z.object({ outcome: paymentOutcome }) });

/**
 * Adds two deposits of each old customer to the ledger. Another wallet spends the larger one in a later block. Returns a
 * block that the check of every unspent old deposit has to download.
 */
export function writeOldHistory(world: World): bigint {
  const { network } = world;
  for (let subaddress = FIRST_CUSTOMER; subaddress < FIRST_CUSTOMER + OLD_CUSTOMERS; subaddress++) {
    const address = world.address(RECOVERED, subaddress);
    const amount = { value: SPENT_VALUE, tokenId: 0n };
    const outputs = [outputTo(address, amount, "sender", network.hintFor(address))];
    network.receive(outputs);
    deposit(world, { party: RECOVERED, subaddress }, { value: 30n * UNIT, tokenId: 0n });
    network.closeBlock();

    const holder = { key: RECOVERED.key, subaddresses: subaddress + 1 };
    const coins = readLedger([[{ outputs, keyImages: [] }]], [holder]).flatMap((entry) => entry.outputs);
    const keyImages = coins.map(({ keyImage }) => hexToBytes(keyImage));
    network.receive([outputTo(world.address(OUTSIDE, 0), amount)], keyImages);
    network.closeBlock();
  }

  const neededBlock = network.ledger.blockCount - 1n;
  if (network.verifiesBlocks) {
    const random = world.newRandom();
    network.ledger.addForeignSpends(Array.from({ length: LOGGED_KEY_IMAGES }, () => random.bytes(32)));
    for (let i = 0; i < RECENT_BLOCKS; i++) network.closeBlock();
  }
  return neededBlock;
}

/** Serves an old customer while the archive lacks an old block, and checks that a background scan waits for that block. */
export async function welcomeDuringStall(world: World, operator: Operator, oldBlock: bigint): Promise<void> {
  const params = { account_id: world.accountIds.get(RECOVERED) };
  const readScan = () => world.api.rpc("v2", "get_account_status", params, scanStatus);
  // A restart empties the cache of blocks.
  await world.service.restart();
  world.network.missingBlock = oldBlock;
  await welcomeBack(world, operator);
  await world.until(`a background scan that stalls at block ${oldBlock}`, async () => {
    const { coverage, stalled_scan: stall } = await readScan();
    if (coverage.recovery === null) return new NotYet("no scan is running");
    return stall?.block_index === oldBlock || new NotYet(`the stalled block is ${stall?.block_index}`);
  });
  world.count("stalledScans");

  world.network.missingBlock = undefined;
  await world.until(
    "the end of the background scan",
    async () => (await readScan()).coverage.recovery === null || undefined,
  );
}

/** Assigns an old customer's address. The customer immediately deposits again, and makes a withdrawal. */
export async function welcomeBack(world: World, operator: Operator): Promise<void> {
  const subaddress = operator.addressCount(RECOVERED);
  await operator.assignOldAddress();
  await attempt(reportUnspent(world));
  deposit(world, { party: RECOVERED, subaddress }, { value: 40n * UNIT, tokenId: 0n });

  const value = BigInt(subaddress) * UNIT;
  const key = `payout to old customer ${subaddress}`;
  const params = {
    account_id: world.accountIds.get(RECOVERED),
    recipient_public_address: b58(world.address(OUTSIDE, 1)),
    amount: { value, token_id: 0n },
    idempotency_key: key,
  };
  await world.until(key, async () => {
    await attempt(reportUnspent(world));
    const result = await world.api.rpc("v2", "build_and_submit_transaction", params, withLog);
    const { outcome } = result.transaction_log;
    return outcome === "paid" || new NotYet(`the outcome is ${outcome}`);
  });
  world.records.recoveredPayouts.push(value);
}

/** Records the recovered account's unspent funds for the bookkeeper. */
async function reportUnspent({ api, accountIds, records }: World): Promise<void> {
  const params = { account_id: accountIds.get(RECOVERED) };
  const { account, balance_per_token: balances } = await api.rpc("v2", "get_account_status", params, status);
  records.unspentReports.push({ blockCount: account.next_block_index, value: balances[0]?.unspent ?? 0n });
}
