import { hash } from "node:crypto";
import { readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { AccountKey, CHANGE_SUBADDRESS, DEFAULT_SUBADDRESS } from "@mobilecoin-ts/account";
import { equalBytes } from "@mobilecoin-ts/crypto";
import { Point } from "@mobilecoin-ts/curve";
import { LedgerStore } from "@mobilecoin-ts/ledger-store";
import {
  blockVersion,
  createTxOut,
  fakeFogHint,
  recoverAmount,
  recoverSharedSecret,
  recoverSubaddressSpendKey,
  UNITS_PER_MOB,
} from "@mobilecoin-ts/transaction";
import { generateOnce } from "../../testkit/ledger/generate-once.ts";
import { growLedger, nextBlockWith } from "../../testkit/ledger/synthetic-ledger.ts";
import { type ChainShape, contentsOf } from "../../testkit/ledger/synthetic-outputs.ts";

/** The account that owns the only output of the generated chain's last block. */
export const TREASURY = AccountKey.fromRootEntropy(new Uint8Array(32).fill(9));

/** The time that the chain's timestamps span, regardless of its length. */
const FIVE_YEARS_IN_SECONDS = 5n * 365n * 86_400n;

/** A change to any of these files invalidates the cached chains. */
const SOURCES = [
  "./chain.ts",
  "../../testkit/ledger/synthetic-ledger.ts",
  "../../testkit/ledger/synthetic-outputs.ts",
];

/** Returns the directory of a cached ledger with one payment per block, and generates it on first use. */
export function generateChain(blockCount: number): Promise<string> {
  const sources = SOURCES.map((path) => readFileSync(new URL(path, import.meta.url)));
  const name = `${blockCount}-${hash("sha256", Buffer.concat(sources)).slice(0, 8)}`;
  const shape: ChainShape = {
    outputsPerBlock: 2,
    scannableOutputs: Number.POSITIVE_INFINITY,
    secondsPerBlock: FIVE_YEARS_IN_SECONDS / BigInt(blockCount),
  };
  const cache = fileURLToPath(new URL(`../../../.state/rehearsal/${name}`, import.meta.url));
  return generateOnce(cache, async (directory) => {
    const outputCount = await growLedger(
      directory,
      (blockCount - 1) * shape.outputsPerBlock,
      undefined,
      shape,
    );
    const { txOut } = createTxOut({
      blockVersion: blockVersion(2),
      amount: { value: 1_000_000n * UNITS_PER_MOB, tokenId: 0n },
      recipient: TREASURY.defaultSubaddress,
      eFogHint: fakeFogHint(),
    });
    await using store = LedgerStore.open(directory);
    store.appendBlock(nextBlockWith(store, { ...contentsOf(outputCount, 1), outputs: [txOut] }, shape));
  });
}

/** Returns the values of an account's outputs from `firstBlock` on, in ledger order. It uses no SDK code. */
export function readReceivedValues(store: LedgerStore, account: AccountKey, firstBlock: bigint): bigint[] {
  const ownKeys = [DEFAULT_SUBADDRESS, CHANGE_SUBADDRESS].map(
    (index) => account.subaddress(index).spendPublicKey,
  );
  const values: bigint[] = [];
  for (let index = firstBlock; index < store.blockCount(); index++) {
    for (const { publicKey, targetKey, maskedAmount } of store.blockContents(index).outputs) {
      const secret = recoverSharedSecret(account.viewPrivateKey, Point.decode(publicKey));
      const spendKey = recoverSubaddressSpendKey(secret, Point.decode(targetKey)).encode();
      if (maskedAmount === undefined || !ownKeys.some((key) => equalBytes(key, spendKey))) continue;
      values.push(recoverAmount(maskedAmount, secret).value);
    }
  }
  return values;
}
