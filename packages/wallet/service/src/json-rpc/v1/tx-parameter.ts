import type { MaskedAmount, Tx, TxIn, TxOut } from "@mobilecoin-ts/transaction";
import type { Parameter } from "../values/parameters.ts";
import * as take from "../values/parameters.ts";

// Parses what `txModel` writes. The size limits are generous, because consensus nodes enforce the exact ones.

const MAX_ITEMS = 64;
const MAX_FIELD_BYTES = 256;
const MAX_RANGE_PROOF_BYTES = 4096;

const list = <T>(item: Parameter<T>) => take.listOf(item, MAX_ITEMS);

const maskedAmount = take.converted(
  take.object({
    commitment: take.bytes32,
    maskedValue: take.u64,
    maskedTokenId: take.bytes(8),
    version: take.withDefault(take.count, 1),
  }),
  ({ version, ...amount }): MaskedAmount | undefined =>
    version === 1 || version === 2 ? { ...amount, version } : undefined,
  "has a version other than 1 or 2",
);

const txOut: Parameter<TxOut> = take.object({
  maskedAmount: take.optional(maskedAmount),
  targetKey: take.bytes32,
  publicKey: take.bytes32,
  eFogHint: take.bytes(MAX_FIELD_BYTES),
  eMemo: take.bytes(MAX_FIELD_BYTES).transform((memo) => (memo.length === 0 ? undefined : memo)),
});

const membershipProof = take.object({
  index: take.u64,
  highestIndex: take.u64,
  elements: list(take.object({ range: take.object({ from: take.u64, to: take.u64 }), hash: take.bytes32 })),
});

// The format has no partial fills.
const inputRules = take
  .object({ requiredOutputs: list(txOut), maxTombstoneBlock: take.u64 })
  .transform((rules) => ({
    ...rules,
    partialFillOutputs: [],
    partialFillChange: undefined,
    minPartialFillValue: 0n,
  }));

const txIn: Parameter<TxIn> = take.object({
  ring: list(txOut),
  proofs: list(membershipProof),
  inputRules: take.optional(inputRules),
});

const signature = take.object({
  ringSignatures: list(
    take.object({ cZero: take.bytes32, responses: list(take.bytes32), keyImage: take.bytes32 }),
  ),
  pseudoOutputCommitments: list(take.bytes32),
  rangeProofBytes: take.bytes(MAX_RANGE_PROOF_BYTES),
  rangeProofs: list(take.bytes(MAX_RANGE_PROOF_BYTES)),
  pseudoOutputTokenIds: list(take.u64),
  outputTokenIds: list(take.u64),
});

/** A transaction in v1's JSON format, which always pays its fee in MOB and has no fee map digest. */
export const txParameter: Parameter<Tx> = take
  .object({
    prefix: take.object({
      inputs: list(txIn),
      outputs: list(txOut),
      fee: take.u64,
      tombstoneBlock: take.u64,
    }),
    signature,
  })
  .transform(({ prefix, signature }) => ({
    prefix: { ...prefix, feeTokenId: 0n },
    signature,
    feeMapDigest: new Uint8Array(0),
  }));
