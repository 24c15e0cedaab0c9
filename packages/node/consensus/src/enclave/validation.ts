import type { TaskPool } from "@mobilecoin-ts/enclave/trusted";
import { type BlockIndex, blockVersion, memberRoots, validateTransactions } from "@mobilecoin-ts/transaction";
import { f, mapped, message } from "@mobilecoin-ts/wire";
import { type TxWithProofs, txsWithProofsCodec } from "../enclave-api/proof-table.ts";
import { type Refusal, refusalCodec } from "../enclave-api/refusal.ts";
import { listEffects } from "../tx-effects.ts";
import { type ProvenSummary, provenSummaryCodec } from "./proven-summary.ts";
import { refusalOf } from "./refusal-of.ts";
import { runOnWorker, type Task } from "./task.ts";
import { decodeTx } from "./tx-decoding.ts";

/** Transactions to validate in full. */
export interface ValidationJob {
  readonly blockIndex: BlockIndex;
  readonly version: number;
  /** The minimum fee for each transaction's fee token. */
  readonly minimumFees: readonly bigint[];
  /** The encoded transactions, which are not encrypted here. */
  readonly txs: readonly TxWithProofs[];
}

/** The result for one transaction. Exactly one of the fields is defined. */
export interface Verdict {
  readonly summary: ProvenSummary | undefined;
  readonly refusal: Refusal | undefined;
}

/** The minimum number of transactions per worker. Smaller chunks lose the savings of batch verification. */
const MIN_CHUNK = 8;

const verdictCodec = message<Verdict>("Verdict", {
  summary: f.message(1, provenSummaryCodec, { optional: true }),
  refusal: f.message(2, refusalCodec, { optional: true }),
});

export const validationTask: Task<ValidationJob, readonly Verdict[]> = {
  name: "validate",
  input: message<ValidationJob>("ValidationJob", {
    blockIndex: f.uint64(1),
    version: f.uint32(2),
    // A minimum fee identifies its token, so it has a fixed width.
    minimumFees: f.packedFixed64(3),
    txs: f.message(4, txsWithProofsCodec),
  }),
  output: mapped(
    message<{ readonly verdicts: readonly Verdict[] }>("Verdicts", { verdicts: f.repeated(1, verdictCodec) }),
    ({ verdicts }) => verdicts,
    (verdicts) => ({ verdicts }),
  ),
  run({ blockIndex, version, minimumFees, txs }) {
    const candidates = txs.map(({ encryptedTx, proofs }, i) => ({
      tx: decodeTx(encryptedTx),
      context: {
        blockIndex,
        blockVersion: blockVersion(version),
        rootProofs: proofs,
        minimumFee: minimumFees[i]!,
      },
    }));
    return validateTransactions(candidates).map((rejection, i) => {
      if (rejection !== undefined) return { summary: undefined, refusal: refusalOf(rejection) };
      const { tx, context } = candidates[i]!;
      return {
        summary: { ...listEffects(tx), provenRoots: memberRoots(context.rootProofs) },
        refusal: undefined,
      };
    });
  },
};

/** Divides a job among a pool's workers, and returns one verdict per transaction. */
export async function validateIn(pool: TaskPool | undefined, job: ValidationJob): Promise<Verdict[]> {
  const { length } = job.txs;
  const chunkCount = Math.max(1, Math.min(pool?.size ?? 0, Math.floor(length / MIN_CHUNK)));
  const chunks = Array.from({ length: chunkCount }, (_, i) => {
    const [start, end] = [(i * length) / chunkCount, ((i + 1) * length) / chunkCount];
    return { ...job, minimumFees: job.minimumFees.slice(start, end), txs: job.txs.slice(start, end) };
  });
  return (await Promise.all(chunks.map((chunk) => runOnWorker(pool, validationTask, chunk)))).flat();
}
