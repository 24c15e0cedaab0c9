/** Swaps: building, decoding and validating signed contingent inputs, and computing their balance changes. */

export { type BalanceChange, sciBalance } from "./sci-balance.ts";
export {
  SignedContingentInputBuilder,
  type SignedContingentInputBuilderOptions,
} from "./sci-builder.ts";
export { signedContingentInputCodec } from "./sci-codec.ts";
export {
  presignedRing,
  type SignedContingentInput,
  sciKeyImage,
  validateSignedContingentInput,
  withMembershipProofs,
} from "./signed-contingent-input.ts";
