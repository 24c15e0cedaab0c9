import type { DocumentErrorCode } from "@mobilecoin-ts/documents";
import { CodedError } from "@mobilecoin-ts/runtime";

/** The error codes for enclave calls (04 section 2.14.5). */
type EnclaveErrorCode =
  /** A block cannot be formed from the inputs. The message gives the reason. */
  | "FormBlock"
  | "BlockVersion"
  | "MalformedTx"
  | "MalformedMintingTx"
  | "InvalidLocalMembershipProof"
  | "InvalidLocalMembershipRootElement"
  | "FeeMapDigestMismatch"
  /** A transaction or transaction list cannot be decoded. */
  | "Serialization"
  /** The host supplied data that this enclave instance did not encrypt, or encrypted for a different purpose. */
  | "CacheCipher"
  /** The sealed data was not sealed by this enclave. */
  | "IntelSealing"
  | "NotInitialized"
  | "AlreadyInitialized"
  /** The fee recipient's keys are invalid. */
  | "FeePublicAddress"
  | "ParseMintingTrustRootPublicKey";

/** The error codes for consensus messages (04 section 2.7). */
type MessageErrorCode =
  /** Slot 0 has no previous block for a message to refer to. */
  "ZeroSlot";

/** The error codes for configurations, named as in 04 sections 2.14.1 and 2.15. */
type ConfigErrorCode =
  /** The network file's extension is neither .toml nor .json. */
  | "UnknownFileExtension"
  | "UnsupportedNetworkConfigVersion"
  | "InvalidUri"
  | "KnownPeersContainsSelf"
  | "DuplicateResponderId"
  | "MissingTxSourceUrls"
  | "InvalidQuorumSet"
  /** A member of the quorum set is neither a broadcast nor a known peer. */
  | "UnknownQuorumSetMember"
  | "DuplicateTokenConfig"
  | "MissingMobConfig"
  | "MissingMinimumFee"
  | "FeeOutOfBounds"
  | "AllowAnyFeeNotAllowed"
  | "MintConfigNotAllowed"
  | "UnknownSignerIdentity"
  | "NestingTooDeep"
  | "SignerSetValidationFailed"
  /** A token's governors are not a valid signer set, or a mint configuration lists an entry twice. */
  | "InvalidSignerSet"
  /** Token 0 has governors. */
  | "MobTokenNotAllowed"
  | "MissingGovernorsSignature"
  | "InvalidGovernorsSignature"
  | "NestedMultiSigGovernorsNotSupported";

/** The error codes for the minting tools (04 section 2.16). */
type MintToolErrorCode =
  /** The files to merge contain different transactions. */
  | "DifferentTransactions"
  | "MissingSignature"
  | "MissingTombstone"
  /** The node did not respond or is temporarily unavailable. The call can be retried. */
  | "NodeUnavailable"
  /** The node rejected the request. */
  | "NodeRefused";

export type ConsensusErrorCode =
  | EnclaveErrorCode
  /** The error codes for malformed messages, files and other documents (04 sections 2.7, 2.15 and 2.16). */
  | DocumentErrorCode
  | MessageErrorCode
  | ConfigErrorCode
  | MintToolErrorCode;

/** The error class of the consensus core and enclave. */
export class ConsensusError extends CodedError<ConsensusErrorCode> {
  constructor(code: ConsensusErrorCode, message: string, cause?: unknown) {
    super("ConsensusError", code, message, { cause });
  }
}
