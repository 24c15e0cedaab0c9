/**
 * A response is accepted or rejected as a whole, before the caller sees any output, and no error names an output. A
 * server that alters a ring member therefore cannot learn from the result whether it was the input (ADR 0024).
 *
 * 1. Every proof must have the requested index, and exactly the ranges that lead from that index to the root.
 * 2. All proofs must have the same highest index and root. If their highest indexes differ, the identical request is
 *    repeated.
 * 3. The tree must agree with a trusted root, if there is one. The request always includes that root's last output,
 *    whose proof yields the earlier root. This adds about 1.6 KB to the response, and no round trip.
 */
import { equalBytes } from "@mobilecoin-ts/crypto";
import {
  deriveProofAtIndex,
  impliedMerkleRoot,
  isMembershipProofValid,
  TransactionError,
  type TxOut,
  type TxOutMembershipElement,
  type TxOutMembershipProof,
} from "@mobilecoin-ts/transaction";
import { GetOutputsResponseSchema } from "@mobilecoin-ts/wire/gen/fog_ledger_pb";
import { PROOFS_LIMIT } from "@mobilecoin-ts/wire/limits";
import { FogError } from "../error.ts";
import {
  getOutputsRequestCodec,
  getOutputsResponseCodec,
  MAX_REQUESTED_OUTPUTS,
  OUTPUT_CODES,
  type OutputResult,
} from "../output-messages.ts";
import { decodeResponse } from "./decode-response.ts";
import type { CallOptions, EnclaveCall } from "./enclave-call.ts";

/** An output with the proof that the ledger holds it at `index`. */
export interface ProvenTxOut {
  readonly index: bigint;
  readonly txOut: TxOut;
  readonly proof: TxOutMembershipProof;
}

/** The Merkle root of the ledger's first `txOutCount` outputs, from a source other than Fog. */
export type TrustedRoot = TxOutMembershipElement & { readonly txOutCount: bigint };

interface ProofOptions extends CallOptions {
  readonly minTxOutCount?: bigint;
  readonly trustedRoot?: TrustedRoot | undefined;
}

/** The most outputs that a ledger can hold (03 section 2.7). */
const MAX_TX_OUT_COUNT = 1n << 63n;

/**
 * The retry limit. A server generates proofs one at a time, so the proofs can have different roots if a new block
 * arrives during a request.
 */
const MAX_ATTEMPTS = 5;

/** Implements `LedgerClient.provenTxOuts`. */
export async function provenTxOuts(
  getOutputs: EnclaveCall,
  indices: readonly bigint[],
  { minTxOutCount = 0n, trustedRoot, ...options }: ProofOptions = {},
): Promise<readonly ProvenTxOut[]> {
  // Request everything at once and in ascending order, so that real inputs cannot be distinguished from mixins.
  const requested = [...new Set(indices)].sort((a, b) => (a < b ? -1 : 1));
  // The root's last output is appended even if it is a member, because the request's length would otherwise show that.
  if (trustedRoot !== undefined) requested.push(trustedRoot.txOutCount - 1n);
  if (requested.length > MAX_REQUESTED_OUTPUTS) {
    throw new RangeError(`cannot request more than ${MAX_REQUESTED_OUTPUTS} outputs at once`);
  }
  const plaintext = getOutputsRequestCodec.encode({ indices: requested, merkleRootBlock: 0n });

  for (let attempt = 1; attempt <= MAX_ATTEMPTS; attempt++) {
    const response = await getOutputs({ plaintext }, options);
    const { results, txOutCount } = decodeResponse(
      getOutputsResponseCodec,
      GetOutputsResponseSchema,
      response,
      PROOFS_LIMIT,
      MAX_REQUESTED_OUTPUTS,
    );
    if (txOutCount < minTxOutCount || requested.some((index) => index >= txOutCount))
      throw outputsAreMissing(txOutCount);
    requireAll(requested, results, txOutCount);
    const last = results.at(-1)?.proof;
    if (last === undefined) return [];

    if (!results.every(hasCanonicalProof)) throw proofsAreInvalid();
    if (results.some(({ proof }) => proof.highestIndex !== last.highestIndex)) continue;
    // The proofs can cover more outputs than `txOutCount`, which a server reads first.
    if (last.highestIndex + 1n < minTxOutCount) throw outputsAreMissing(last.highestIndex + 1n);
    if (!areAllUnder(impliedMerkleRoot(last), results)) throw proofsAreInvalid();
    if (trustedRoot !== undefined && !extendsRoot(last, trustedRoot)) throw proofsAreInvalid();

    const found = new Map(
      results.map(({ index, output, proof }) => [index, { index, txOut: output, proof }]),
    );
    return indices.map((index) => found.get(index)!);
  }
  throw new FogError("Behind", "the ledger is growing too fast for Fog ledger to return consistent proofs");
}

/** Returns the error for missing outputs, which is the same whichever of them is missing. */
function outputsAreMissing(txOutCount: bigint): FogError {
  return new FogError(
    "Behind",
    `Fog ledger reports ${txOutCount} outputs, and does not have all that are needed yet`,
  );
}

function proofsAreInvalid(): FogError {
  return new FogError(
    "BadAnswer",
    "Fog ledger returned membership proofs that are invalid or contradict the consensus node's block header",
  );
}

function requireAll(indices: readonly bigint[], results: readonly OutputResult[], txOutCount: bigint): void {
  if (results.length !== indices.length || results.some(({ index }, i) => index !== indices[i])) {
    throw new FogError("BadAnswer", "Fog ledger returned different outputs from those requested");
  }
  for (const result of results) {
    if (result.code === OUTPUT_CODES.doesNotExist) throw outputsAreMissing(txOutCount);
    if (result.code !== OUTPUT_CODES.exists) {
      throw new FogError("BadAnswer", "Fog ledger could not read a requested output");
    }
  }
}

/**
 * Returns whether a proof has exactly the ranges of the path from the result's index to the root. Ranges are not hashed,
 * so a server could otherwise relabel another output's proof.
 */
function hasCanonicalProof({ index, proof }: OutputResult): boolean {
  const { highestIndex, elements } = proof;
  if (proof.index !== index) return false;
  if (highestIndex < index || highestIndex >= MAX_TX_OUT_COUNT) return false;
  const height = highestIndex === 0n ? 0 : highestIndex.toString(2).length;
  if (elements.length !== height + 1) return false;
  return elements.every(({ range }, i) => {
    // The first element is the leaf, and the others are its siblings from level 0 upward.
    const level = BigInt(Math.max(i - 1, 0));
    const from = i === 0 ? index : ((index >> level) ^ 1n) << level;
    return range.from === from && range.to === from + (1n << level) - 1n;
  });
}

/** Returns whether every proof leads from its output to this root. */
function areAllUnder({ hash }: TxOutMembershipElement, results: readonly OutputResult[]): boolean {
  try {
    return results.every(({ output, proof }) => isMembershipProofValid(output, proof, hash));
  } catch (error) {
    // The error is not reported, because it names the output.
    if (error instanceof TransactionError) return false;
    throw error;
  }
}

/**
 * Returns whether the proof's tree had this root when the proof's output was its last. That authenticates every output up
 * to this one, and none after it.
 */
function extendsRoot(proof: TxOutMembershipProof, root: TxOutMembershipElement): boolean {
  const { range, hash } = impliedMerkleRoot(deriveProofAtIndex(proof));
  return range.from === root.range.from && range.to === root.range.to && equalBytes(hash, root.hash);
}
