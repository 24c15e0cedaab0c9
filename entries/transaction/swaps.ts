export {
  type BalanceChange,
  type SignedContingentInput,
  SignedContingentInputBuilder,
  type SignedContingentInputBuilderOptions,
  sciBalance,
  signedContingentInputCodec,
  validateSignedContingentInput,
  withMembershipProofs,
} from "@mobilecoin-ts/transaction/swaps";
