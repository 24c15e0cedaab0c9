import { AccountKey } from "@mobilecoin-ts/account";
import { equalBytes } from "@mobilecoin-ts/crypto";
import { keyImagesOf, type MaskedAmount, type TxOut } from "@mobilecoin-ts/transaction";
import { expect, test } from "vitest";
import { createTx } from "../../testing/attempts.ts";
import { outputTo } from "../../testing/forgery.ts";
import { externalAttempt, preparedPaymentOf } from "../journal/attempt.ts";
import { examineAttempt, findEarliest } from "./attempt-evidence.ts";
import type { LedgerReader } from "./ledger-reader.ts";

const account = AccountKey.random();
const other = outputTo(account.defaultSubaddress, 1n);
const BLOCK = 5n;

/** A transaction with two inputs. */
const tx = createTx(
  [2n, 3n].map((value) => outputTo(account.defaultSubaddress, value)),
  [1, 2].map((byte) => new Uint8Array(32).fill(byte)),
);

/** Deviations from a ledger whose last block, `BLOCK`, contains the transaction. */
interface Scenario {
  readonly outputs?: readonly TxOut[];
  /** The block that spends each input. */
  readonly spends?: readonly (bigint | undefined)[];
  readonly blockCount?: bigint;
  /** Whether syncing finds the outputs. If not, only a probe does. */
  readonly areOwned?: boolean;
  readonly probes?: boolean;
}

function examine({
  outputs = tx.prefix.outputs,
  spends = [BLOCK, BLOCK],
  blockCount = BLOCK + 1n,
  areOwned = true,
  probes = false,
}: Scenario) {
  const find = (key: Uint8Array) => outputs.find(({ publicKey }) => equalBytes(publicKey, key));
  const ledger: LedgerReader = {
    owned: {
      blockCount,
      load: async (_keys): Promise<unknown> => ledger.owned,
      blockOf: (key) => (areOwned ? find(key) && BLOCK : undefined),
    },
    spentIn: async (keyImage) => spends[keyImagesOf(tx.signature).indexOf(keyImage)],
    locate: async (key) => find(key) && BLOCK,
    contentsOf: async (index) => async (key) => (index === BLOCK ? find(key) : undefined),
  } as LedgerReader;
  return examineAttempt(ledger, externalAttempt(preparedPaymentOf(tx)), probes);
}

const withAmount = (txOut: TxOut, change: Partial<MaskedAmount>): TxOut => ({
  ...txOut,
  maskedAmount: { ...txOut.maskedAmount!, ...change },
});

test("a block with all inputs and outputs confirms a transaction, even if Fog hints differ", async () => {
  const outputs = tx.prefix.outputs.map((txOut) => ({ ...txOut, eFogHint: other.eFogHint }));
  expect(await examine({ outputs })).toBe(BLOCK);
});

test.each<[string, (txOut: TxOut) => TxOut]>([
  ["public key", (txOut) => ({ ...txOut, publicKey: other.publicKey })],
  ["target key", (txOut) => ({ ...txOut, targetKey: other.targetKey })],
  ["commitment", (txOut) => withAmount(txOut, { commitment: other.maskedAmount!.commitment })],
  ["masked value", (txOut) => withAmount(txOut, { maskedValue: other.maskedAmount!.maskedValue })],
  ["masked token id", (txOut) => withAmount(txOut, { maskedTokenId: other.maskedAmount!.maskedTokenId })],
  ["masked amount version", (txOut) => withAmount(txOut, { version: 1 })],
])("a transaction is not confirmed if any output has another %s", async (_name, alter) => {
  const { outputs } = tx.prefix;
  for (const [i, txOut] of outputs.entries()) {
    expect(await examine({ outputs: outputs.with(i, alter(txOut)) })).toBe("inputSpent");
  }
});

test.each<[string, string | undefined, Scenario]>([
  ["one input is unspent", "inputSpent", { spends: [undefined, BLOCK] }],
  ["one input was spent earlier", "inputSpent", { spends: [BLOCK, BLOCK - 1n] }],
  ["no input is spent", "outputTaken", { spends: [] }],
  ["a probe finds its outputs", "outputTaken", { spends: [], areOwned: false, probes: true }],
  ["only a probe could find its outputs", undefined, { spends: [], areOwned: false }],
  ["a concurrent sync found its outputs", undefined, { spends: [], blockCount: BLOCK }],
])("if %s, a transaction's outcome is %s", async (_name, expected, scenario) => {
  expect(await examine(scenario)).toBe(expected);
});

test("a transaction expires exactly at its tombstone block, unless it is confirmed", async () => {
  const blockCount = tx.prefix.tombstoneBlock;
  expect(await examine({ outputs: [], spends: [], blockCount: blockCount - 1n })).toBeUndefined();
  expect(await examine({ outputs: [], spends: [], blockCount })).toBe("expired");
  expect(await examine({ blockCount })).toBe(BLOCK);
});

test.each([
  [[9n, 10n], 9n],
  [[10n, undefined, 9n], 9n],
  [[undefined, 1n, 0n], 0n],
  [[undefined], undefined],
])("the earliest spend among %s is %s", (spends, expected) => {
  expect(findEarliest(spends)).toBe(expected);
});
