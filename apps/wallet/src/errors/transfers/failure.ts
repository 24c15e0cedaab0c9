import { CodedError } from "@mobilecoin-ts/runtime";
import {
  findFailureReason,
  isRepeatedPayment,
  type SdkFailureReason,
} from "@mobilecoin-ts/sdk/internal/values";
import { VaultError } from "../../vault/error.ts";

/** The reason a funds transfer failed, at the level of detail that matters to the user. */
export type FailureReason =
  | Exclude<SdkFailureReason, "feeTooHigh">
  /** The fee rose above the one that the user reviewed, which is every spend's limit. */
  | "feeChanged"
  /** The payment may repeat another one, which the user has not approved. */
  | "repeated"
  | NetworkFeeError["reason"]
  | "deviceNotLoaded"
  | DeviceAccessError["reason"]
  | "unexpected";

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
  // A dynamic import that cannot be downloaded throws a TypeError.
  if (error.code === "DeviceNotConnected" && error.cause instanceof TypeError) return "deviceNotLoaded";
  if (isRepeatedPayment(error)) return "repeated";
  const reason = findFailureReason(error) ?? "unexpected";
  return reason === "feeTooHigh" ? "feeChanged" : reason;
}

/** Returns whether a smaller amount may succeed. */
export function isShortfall(reason: FailureReason): boolean {
  return reason === "notEnough" || reason === "heldByOffer";
}
