/** Groups errors by what they mean to a user. `describeError` words the reasons in English, and the web wallet translates them. */
import { isCodedError, type SdkErrorCode } from "../error.ts";

const REASONS = {
  InsufficientFunds: "notEnough",
  WouldNeedDefragmentation: "inPieces",
  /** The amount needs funds that the offline signer has not checked yet. */
  SpendKeyNeeded: "signerSyncNeeded",
  FeeTooHigh: "feeTooHigh",
  /** The recipient's Fog report server did not provide a usable key. */
  FogKeyUnavailable: "recipientUnreachable",
  Rejected: "refused",
  TombstonePassed: "expired",
  /** Another device with the same account spent the funds. */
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
  GiftUnavailable: "giftClaimed",
  InvalidOffer: "offerInvalid",
  OfferUnavailable: "offerGone",
  NodeUnavailable: "outage",
  FogUnavailable: "outage",
  ServiceUnavailable: "outage",
  Unauthenticated: "outage",
  RateLimited: "outage",
  BadAnswer: "outage",
  /** The amount needs funds that the Ledger device has not checked yet. */
  SignerUnavailable: "fundsUnchecked",
  DeviceNotConnected: "deviceNotConnected",
  DeviceLocked: "deviceLocked",
  DeviceWrongApp: "deviceWrongApp",
  DeviceWrongAccount: "deviceWrongAccount",
  DeviceRejected: "deviceRejected",
  DeviceUnsupported: "deviceUnsupported",
  DeviceFailed: "deviceFailed",
} as const satisfies Partial<Record<SdkErrorCode, string>>;

/** The error codes that always have a reason. */
export type ClassifiedCode = keyof typeof REASONS;

/** The reason for a failure, at the level of detail that matters to the user. */
export type SdkFailureReason =
  | (typeof REASONS)[ClassifiedCode]
  /** A server's evidence is not valid at this device's time. */
  | "wrongClock"
  /** The device seems to be offline. Without such evidence, the reason is `outage`. */
  | "unreachable"
  /** The account has the funds, but an open offer has reserved them. */
  | "heldByOffer"
  | "fogCertificateExpired"
  | "giftCancelled"
  | "giftPending";

/** Returns the reason for an error, or undefined if it does not belong to any group. */
export function findFailureReason(error: unknown): SdkFailureReason | undefined {
  if (!isCodedError(error)) return undefined;
  const { code, data } = error;
  if (data.clock !== undefined) return "wrongClock";
  if (data.certificateExpiredAt !== undefined) return "fogCertificateExpired";
  if (code === "GiftUnavailable" && data.state === "cancelled") return "giftCancelled";
  if (code === "GiftUnavailable" && data.state === "pending") return "giftPending";
  if (data.offered !== undefined) return "heldByOffer";
  const reasons: Readonly<Record<string, SdkFailureReason>> = REASONS;
  const reason = reasons[code];
  const isOffline = data.suspect === "connection" || globalThis.navigator?.onLine === false;
  return reason === "outage" && isOffline ? "unreachable" : reason;
}
