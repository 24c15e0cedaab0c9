import { CodedError } from "@mobilecoin-ts/runtime";
import type { SdkErrorCode } from "@mobilecoin-ts/sdk/worker";
import { isClockError } from "../session/wrong-clock.ts";
import { VaultError } from "../vault/error.ts";

/** The reason a funds transfer failed, at the level of detail that matters to the user. */
export type FailureReason =
  /** No server responded, or the responses were invalid. */
  | "unreachable"
  | "notEnough"
  | "feeTooHigh"
  /** The fee rose above the one that the user reviewed. */
  | "feeChanged"
  | NetworkFeeError["reason"]
  /** The amount needs funds that the offline signer has not checked yet. */
  | "signerSyncNeeded"
  /** The recipient's Fog report server did not provide a usable key. */
  | "recipientUnreachable"
  | "fogCertificateExpired"
  | "refused"
  | "expired"
  /** Another device with the same account spent the funds. */
  | "spentElsewhere"
  | "untrusted"
  /** A server's evidence is not valid at this device's time. */
  | "wrongClock"
  | "outdated"
  | "storage"
  | "tooYoung"
  | "giftClaimed"
  | "giftCancelled"
  | "giftPending"
  | "giftInvalid"
  | "offerGone"
  | "offerInvalid"
  | "inPieces"
  /** The amount needs funds that the Ledger device has not checked yet. */
  | "fundsUnchecked"
  | "deviceNotConnected"
  | "deviceLocked"
  | "deviceWrongApp"
  | "deviceWrongAccount"
  | "deviceRejected"
  | "deviceFailed"
  | "deviceUnsupported"
  | "deviceNotLoaded"
  | DeviceAccessError["reason"]
  | "unexpected";

const REASONS: Readonly<Partial<Record<SdkErrorCode, FailureReason>>> = {
  InsufficientFunds: "notEnough",
  WouldNeedDefragmentation: "inPieces",
  SpendKeyNeeded: "signerSyncNeeded",
  FeeTooHigh: "feeTooHigh",
  FogKeyUnavailable: "recipientUnreachable",
  Rejected: "refused",
  TombstonePassed: "expired",
  SpentByAnotherPayment: "spentElsewhere",
  AttestationRefused: "untrusted",
  NetworkNotTrusted: "untrusted",
  OutdatedClient: "outdated",
  StoreTooNew: "outdated",
  StoreUnavailable: "storage",
  StoreFull: "storage",
  StoreDamaged: "storage",
  NotEnoughMixins: "tooYoung",
  InvalidGift: "giftInvalid",
  InvalidOffer: "offerInvalid",
  OfferUnavailable: "offerGone",
  NodeUnavailable: "unreachable",
  FogUnavailable: "unreachable",
  ServiceUnavailable: "unreachable",
  Unauthenticated: "unreachable",
  RateLimited: "unreachable",
  BadAnswer: "unreachable",
  SignerUnavailable: "fundsUnchecked",
  DeviceNotConnected: "deviceNotConnected",
  DeviceLocked: "deviceLocked",
  DeviceWrongApp: "deviceWrongApp",
  DeviceWrongAccount: "deviceWrongAccount",
  DeviceRejected: "deviceRejected",
  DeviceUnsupported: "deviceUnsupported",
  DeviceFailed: "deviceFailed",
};

const GIFTS: Readonly<Record<string, FailureReason>> = {
  claimed: "giftClaimed",
  cancelled: "giftCancelled",
  pending: "giftPending",
};

/** The network's fee is above the fee of a stored transaction, or would use up the amount that the account receives. */
export class NetworkFeeError extends Error {
  readonly reason: "feeOutdated" | "nothingAfterFee";

  constructor(reason: NetworkFeeError["reason"]) {
    super(`cannot send the transaction at the current network fee (${reason})`);
    this.reason = reason;
  }
}

/** The page did not use a Ledger device, because of the browser or the user rather than the device. */
export class DeviceAccessError extends Error {
  readonly reason: "deviceNoWebHid" | "deviceCanceled";

  constructor(reason: DeviceAccessError["reason"], cause?: unknown) {
    super(`cannot use the Ledger device (${reason})`, { cause });
    this.reason = reason;
  }
}

export function failureReasonOf(error: unknown): FailureReason {
  if (error instanceof DeviceAccessError || error instanceof NetworkFeeError) return error.reason;
  if (error instanceof VaultError && (error.code === "StorageFull" || error.code === "StorageUnavailable"))
    return "storage";
  if (!(error instanceof CodedError)) return "unexpected";
  if (isClockError(error)) return "wrongClock";
  if (error.data.certificateExpiredAt !== undefined) return "fogCertificateExpired";
  // A dynamic import that cannot be downloaded throws a TypeError.
  if (error.code === "DeviceNotConnected" && error.cause instanceof TypeError) return "deviceNotLoaded";
  if (error.code === "GiftUnavailable") return GIFTS[String(error.data.state)] ?? "giftClaimed";
  return REASONS[error.code as SdkErrorCode] ?? "unexpected";
}
