import { type RandomBytes, systemRandom } from "@mobilecoin-ts/curve";
import { TransactionError } from "../error.ts";
import {
  areAllValid,
  type PreparedStatement,
  prepare,
  type RangeStatement,
  type ReplayedStatement,
  replay,
  verificationError,
} from "./range-equation.ts";
import { networkRangeParameters, padToPowerOfTwo } from "./range-parameters.ts";

/**
 * A proof, under the network's parameters, that each commitment is to a u64 amount of the token. The commitments are
 * compressed and unpadded.
 */
export interface TokenRangeStatement {
  readonly tokenId: bigint;
  readonly commitments: readonly Uint8Array[];
  readonly proof: Uint8Array;
}

/** A statement in a batch that failed verification. */
export interface RangeFailure {
  /** The statement's position in the batch. */
  readonly index: number;
  /** The error: `FormatError`, `VerificationError`, `InvalidBitsize`, `InvalidGeneratorsLength` or `ResizeError`. */
  readonly error: TransactionError<"range-proof">;
}

/** Returns the indices of the invalid statements, by recursively bisecting any set that fails verification. */
function findFailures(statements: readonly PreparedStatement[], random: RandomBytes): number[] {
  if (statements.length === 0 || areAllValid(statements, random)) return [];
  if (statements.length === 1) return [statements[0]!.index];
  const middle = statements.length >> 1;
  return [
    ...findFailures(statements.slice(0, middle), random),
    ...findFailures(statements.slice(middle), random),
  ];
}

/**
 * Verifies a batch of range proofs. Each equation is weighted by a random scalar, and the sum is computed as one
 * multiscalar multiplication that shares the common generators. Sizes, bit widths, labels and bases may differ
 * between proofs. If the sum is not the identity, the batch is bisected to find every invalid proof.
 *
 * @returns The failures, sorted by index. The list is empty if all proofs are valid.
 */
export function verifyRangeStatements(
  statements: readonly RangeStatement[],
  random: RandomBytes = systemRandom,
): RangeFailure[] {
  const failures: RangeFailure[] = [];
  const replayed: ReplayedStatement[] = [];
  for (const [index, statement] of statements.entries()) {
    try {
      replayed.push(replay(index, statement));
    } catch (error) {
      if (!isRangeProofError(error)) throw error;
      failures.push({ index, error });
    }
  }
  for (const index of findFailures(prepare(replayed), random)) {
    failures.push({ index, error: verificationError("the range proof is invalid") });
  }
  return failures.sort((a, b) => a.index - b.index);
}

function isRangeProofError(error: unknown): error is TransactionError<"range-proof"> {
  return error instanceof TransactionError && error.area === "range-proof";
}

/**
 * Verifies a batch of range proofs of any tokens and sizes under the network's parameters, and returns the failures (02
 * section 2.12). See {@link verifyRangeStatements}.
 */
export function verifyRangeBatch(
  statements: readonly TokenRangeStatement[],
  random: RandomBytes = systemRandom,
): RangeFailure[] {
  const failures: RangeFailure[] = [];
  const padded: RangeStatement[] = [];
  const positions: number[] = [];
  for (const [index, { tokenId, commitments, proof }] of statements.entries()) {
    try {
      padded.push({
        parameters: networkRangeParameters(tokenId),
        commitments: padToPowerOfTwo(commitments),
        proof,
      });
      positions.push(index);
    } catch (error) {
      if (!isRangeProofError(error)) throw error;
      failures.push({ index, error });
    }
  }
  for (const { index, error } of verifyRangeStatements(padded, random)) {
    failures.push({ index: positions[index]!, error });
  }
  return failures.sort((a, b) => a.index - b.index);
}

/**
 * Verifies that each commitment is to a u64 amount of the token, under the network's parameters. `commitments` must be
 * compressed, unpadded and in the proof's order.
 *
 * @throws TransactionError `ResizeError`, `FormatError`, `InvalidGeneratorsLength` or `VerificationError`.
 */
export function verifyRange(
  proof: Uint8Array,
  commitments: readonly Uint8Array[],
  tokenId: bigint,
  random: RandomBytes = systemRandom,
): void {
  const failure = verifyRangeBatch([{ proof, commitments, tokenId }], random)[0];
  if (failure !== undefined) throw failure.error;
}
