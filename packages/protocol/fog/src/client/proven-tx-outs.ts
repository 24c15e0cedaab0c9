import {
  impliedMerkleRoot,
  isMembershipProofValid,
  TransactionError,
  type TxOut,
  type TxOutMembershipProof,
} from "@mobilecoin-ts/transaction";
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

/**
 * The retry limit. A server generates proofs one at a time, so the proofs can have different roots if a new block
 * arrives during a request.
 */
const MAX_ATTEMPTS = 5;

/** Implements `LedgerClient.provenTxOuts`. */
export async function provenTxOuts(
  getOutputs: EnclaveCall,
  indices: readonly bigint[],
  { minTxOutCount = 0n, ...options }: CallOptions & { readonly minTxOutCount?: bigint } = {},
): Promise<readonly ProvenTxOut[]> {
  // Request everything at once and in ascending order, so that real inputs cannot be distinguished from mixins.
  const ascending = [...new Set(indices)].sort((a, b) => (a < b ? -1 : 1));
  if (ascending.length > MAX_REQUESTED_OUTPUTS) {
    throw new RangeError(`cannot request more than ${MAX_REQUESTED_OUTPUTS} outputs at once`);
  }
  const plaintext = getOutputsRequestCodec.encode({ indices: ascending, merkleRootBlock: 0n });
  for (let attempt = 1; attempt <= MAX_ATTEMPTS; attempt++) {
    const response = await getOutputs({ plaintext }, options);
    const { results, txOutCount } = decodeResponse(getOutputsResponseCodec, response);
    if (txOutCount < minTxOutCount || ascending.some((index) => index >= txOutCount))
      throw outputsAreMissing(txOutCount);
    requireAll(ascending, results, txOutCount);
    if (!haveOneRoot(results)) continue;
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

function requireAll(indices: readonly bigint[], results: readonly OutputResult[], txOutCount: bigint): void {
  for (const [i, index] of indices.entries()) {
    const result = results[i];
    if (result?.index !== index) {
      throw new FogError("BadAnswer", "Fog ledger returned different outputs from those requested");
    }
    if (result.code === OUTPUT_CODES.doesNotExist) throw outputsAreMissing(txOutCount);
    if (result.code !== OUTPUT_CODES.exists) {
      throw new FogError("BadAnswer", "Fog ledger could not read a requested output");
    }
  }
}

/** Returns whether all proofs refer to the same ledger state, as a transaction requires. */
function haveOneRoot(results: readonly OutputResult[]): boolean {
  const [first] = results;
  if (first === undefined) return true;
  try {
    const { hash } = impliedMerkleRoot(first.proof);
    return results.every(({ output, proof }) => isMembershipProofValid(output, proof, hash));
  } catch (cause) {
    if (!(cause instanceof TransactionError)) throw cause;
    throw new FogError(
      "BadAnswer",
      `Fog ledger returned an invalid membership proof: ${cause.message}`,
      cause,
    );
  }
}
