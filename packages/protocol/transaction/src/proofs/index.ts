/** The cryptographic building blocks of a transaction: commitments, key images, ring signatures and range proofs. */

export { keyImageOf } from "./key-image.ts";
export { commit, valueGenerator } from "./pedersen.ts";
export type { RangeStatement } from "./range-equation.ts";
export { networkRangeParameters, type RangeParameters } from "./range-parameters.ts";
export { parseRangeProof, type RangeProof, serializeRangeProof } from "./range-proof.ts";
export { type ProvenRange, proveRange, proveRangeStatement } from "./range-prove.ts";
export {
  type RangeFailure,
  type TokenRangeStatement,
  verifyRange,
  verifyRangeBatch,
  verifyRangeStatements,
} from "./range-verify.ts";
export { type RingMember, type RingMLSAG, ringMLSAGDigestible } from "./ring-mlsag.ts";
export { keyImageCodec, ringMLSAGCodec } from "./ring-mlsag-codec.ts";
export { type SignRingOptions, signRing } from "./ring-sign.ts";
export { type VerifyRingOptions, verifyRing } from "./ring-verify.ts";
