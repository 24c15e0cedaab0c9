import { DEFAULT_MINIMUM_FEE, memberRoots, txCodec } from "@mobilecoin-ts/transaction";
import { expect, test } from "vitest";
import { TestLedger } from "../testing/test-ledger.ts";
import { testPool } from "../testing/test-program.ts";
import { listEffects } from "../tx-effects.ts";
import { type ValidationJob, validateIn } from "./validation.ts";

const COUNT = 20;
const ledger = new TestLedger(COUNT);
const payments = Array.from({ length: COUNT }, (_, i) => ledger.payment(i));

function buildJob(count: number): ValidationJob {
  const txs = payments.slice(0, count).map(({ tx, rootProofs }, i) => {
    const tampered = i === 7 ? { ...tx, prefix: { ...tx.prefix, fee: tx.prefix.fee + 1n } } : tx;
    return { encryptedTx: txCodec.encode(tampered), proofs: rootProofs };
  });
  const minimumFees = txs.map((_, i) => (i === 13 ? 1n << 60n : DEFAULT_MINIMUM_FEE));
  return { blockIndex: 0n, version: 4, minimumFees, txs };
}

test("validation gives the same results in-process and in a worker pool", async () => {
  const job = buildJob(COUNT);
  const here = await validateIn(undefined, job);
  expect(here.map(({ refusal }) => refusal?.result)).toEqual(
    payments.map((_, i) => ({ 7: "InvalidTransactionSignature", 13: "TxFeeError" })[i]),
  );
  expect(here.map(({ summary }) => summary)).toEqual(
    payments.map(({ tx, rootProofs }, i) =>
      i === 7 || i === 13 ? undefined : { ...listEffects(tx), provenRoots: memberRoots(rootProofs) },
    ),
  );
  for (const [size, jobs] of [
    [0, 0],
    [1, 1],
    [2, 2],
    [5, 2],
  ] as const) {
    const pool = testPool(size);
    expect(await validateIn(pool, job)).toEqual(here);
    expect(pool.jobs).toHaveLength(jobs);
  }
});

test("small and empty batches go to a single worker", async () => {
  const pool = testPool(3);
  expect(await validateIn(pool, buildJob(3))).toHaveLength(3);
  expect(await validateIn(pool, buildJob(0))).toEqual([]);
  expect(pool.jobs).toHaveLength(2);
});
