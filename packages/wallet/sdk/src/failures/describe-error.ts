/**
 * A sentence must be true wherever its error is thrown, so a code with several meanings needs a `reason` in `SdkErrorData`.
 * No sentence states that nothing was paid or suggests simply paying again, because only the payment's status can justify that.
 * The worker and React Native entry points export this module, so it must not import cryptography.
 */
import { AccountError, type AccountErrorCode } from "@mobilecoin-ts/account/internal/error";
import { formatAmount } from "../amounts.ts";
import { isCodedError, SdkError, type SdkErrorCode, type SdkErrorData } from "../error.ts";
import { isBlockedByAttestation } from "../network/untrusted-enclave.ts";
import { readKeyRejection } from "../payments/model/key-errors.ts";
import { findErrorOutcome, isNonPaying } from "../payments/model/outcome.ts";
import { type ClassifiedCode, findFailureReason, type SdkFailureReason } from "./failure-reason.ts";

const UNEXPECTED = "Something went wrong.";
const CHECK_HISTORY = "Check your history before you pay again.";
const MAY_BE_PAID = "This payment may have gone through, or still may, so do not send another one.";
const INVALID_CODE = "This address or code is not valid. Check that it is complete.";
const INVALID_BACKUP = "This wallet file is incomplete or damaged.";
const NOTE_TOO_LONG = "The note is too long.";
const UNPAYABLE = "This address cannot receive payments. Ask the recipient for another one.";
const CATCHING_UP = "The wallet is still catching up with the network. Check back in a minute.";
const GIFT_PENDING = "This gift is not ready yet. Check back in a minute.";
const GIFT_CLAIMED = "This gift has already been claimed or cancelled.";
const GIFT_CANCELLED = "The sender has canceled this gift.";
const RESTORE = "Restore the wallet from its recovery phrase.";

/** The codes whose sentences imply that the payment has failed, so they need the outcome `unpaid`. */
const PAYMENT_FAILURES: readonly SdkErrorCode[] = [
  "OutputReserved",
  "Rejected",
  "SpentByAnotherPayment",
  "TombstonePassed",
  "UnknownPayment",
];

const BY_REASON: Readonly<Record<SdkFailureReason, string>> = {
  unreachable: "Cannot reach the payment network. Check your connection.",
  outage: "The payment network is not available right now. Check back later.",
  heldByOffer: "An open offer is holding these funds. Cancel it, or wait until it expires.",
  notEnough: "Your available balance is too low.",
  inPieces: "Your balance is in too many small amounts, which must be merged first.",
  feeTooHigh: "The network fee is higher than the approved limit.",
  signerSyncNeeded: "This wallet needs its signing device to do that.",
  recipientUnreachable: "A service that delivers payments is unavailable right now.",
  fogCertificateExpired: "A service that delivers payments is unavailable until its provider renews it.",
  refused: "The network rejected the payment.",
  expired: "The payment expired before the network confirmed it.",
  spentElsewhere: "Another payment has used these funds, possibly on another device.",
  untrusted: "Cannot verify the payment network. Check for an app update.",
  wrongClock: "This device's date or time seems wrong. Check it in the settings.",
  outdated: "Update the app to continue.",
  storage: "The wallet cannot use this device's storage.",
  tooYoung: "The network is not ready for private payments yet.",
  giftClaimed: GIFT_CLAIMED,
  giftCancelled: GIFT_CANCELLED,
  giftPending: GIFT_PENDING,
  giftInvalid: "This gift code is not valid.",
  offerGone: "This offer is no longer available.",
  offerInvalid: "This offer is not valid.",
  fundsUnchecked: "Connect and unlock your signing device.",
  deviceNotConnected: "Connect your Ledger device.",
  deviceLocked: "Unlock your Ledger device.",
  deviceWrongApp: "Open the MobileCoin app on your Ledger device.",
  deviceWrongAccount: "This Ledger device belongs to a different account.",
  deviceRejected: "The request was not approved on your Ledger device.",
  deviceUnsupported: "Your Ledger device does not support this request.",
  deviceFailed: "Your Ledger device reported a problem. Reopen its MobileCoin app.",
};

/** The sentences for codes that have no reason, or that need more specific advice than their reason gives. */
const BY_CODE: Readonly<
  Record<Exclude<SdkErrorCode, ClassifiedCode>, string> & Partial<Record<ClassifiedCode, string>>
> = {
  AmountFormat: "This amount is not valid.",
  AmountTooLarge: "This amount is too large.",
  InvalidPayment: "The amount or the recipient is not valid.",
  UnknownToken: "This currency is not supported.",
  OutputReserved: "These funds are reserved for another payment, a gift or an offer.",
  IdempotencyKeyReused: MAY_BE_PAID,
  IdempotencyKeyContested: MAY_BE_PAID,
  RepeatedPayment: MAY_BE_PAID,
  UnknownPayment: "This payment was stopped or interrupted.",
  OutcomeUnknown: MAY_BE_PAID,
  Unauthenticated: "Cannot sign in to the payment network. Check your connection, or sign in again.",
  RateLimited: "The payment network is busy right now.",
  BadAnswer: "The payment network is not responding correctly right now.",
  InvalidNetwork: "The app's network settings are not valid. Check for an app update.",
  StoreFull: "This device is out of storage. Free up some space.",
  StoreDamaged: `The wallet's data is damaged or unreadable. ${RESTORE}`,
  StoredState: `The wallet cannot use its data on this device. ${RESTORE}`,
  LedgerMismatch: "The wallet's data on this device does not match the network.",
  RecoveryPhraseExists: "This device already has a wallet.",
  WrongPassword: "Incorrect password.",
  ForeignAnswer: "The signing device's response does not match this wallet's request.",
  ForeignRequest: "This file is not a valid request from this wallet.",
  WorkerUnavailable: "The wallet is not running. Reopen the app.",
  UnknownOutput: "The wallet cannot find these funds.",
  HistoryPaged: UNEXPECTED,
};

/** The values that a code declares for `data.reason` or `data.state`. */
type Detail<Code extends SdkErrorCode> =
  Required<SdkErrorData[Code]> extends { readonly reason: infer Value } | { readonly state: infer Value }
    ? Value & string
    : never;

/** A sentence for every declared reason or state. A new one does not compile until it is listed here. */
const BY_DETAIL: Readonly<Partial<Record<SdkErrorCode, Readonly<Record<string, string>>>>> = {
  AmountFormat: {
    separator: "Enter the amount with a decimal point and no other separators, as in 1500.25.",
  },
  InvalidPayment: {
    cannotRetry: "This payment cannot be retried from here.",
    partlyPaid: "This request already has a payment. Ask for a new request for the rest.",
    replaced:
      "Another of your wallets may have paid this request, or it may have been replaced. Ask the requester before you confirm.",
    suspended: "This payment was interrupted.",
    wrongState: "This action is not available for this payment. Check its status.",
  },
  RepeatedPayment: {
    equal: `You have already sent the same amount to this recipient. ${CHECK_HISTORY}`,
    interrupted: `An interrupted payment of the same amount to this recipient went through. ${CHECK_HISTORY}`,
    request: `You have already sent a payment for this request. ${CHECK_HISTORY}`,
    similar: `Another payment to this recipient is recent or unfinished. ${CHECK_HISTORY}`,
  },
  FogKeyUnavailable: { invalidAddress: UNPAYABLE },
  NetworkNotTrusted: {
    signature: "Cannot verify the new network settings. Check for an app update.",
    chain: "The new network settings are for a different network.",
    expired: "The new network settings have expired. Check this device's date, or check for an app update.",
  },
  StoredState: {
    reverted: "The network was reset to an earlier state, so the wallet must sync from the start.",
    otherLedger:
      "This wallet last synced with a different network. Check the network setting, or sync from the start.",
    otherFog:
      "The network settings would change this wallet's address. Check the network setting, or check for an app update.",
  },
  InvalidGift: { otherAccount: "Only the sender can cancel this gift." },
  GiftUnavailable: {
    pending: GIFT_PENDING,
    claimed: GIFT_CLAIMED,
    cancelled: GIFT_CANCELLED,
  },
  InvalidOffer: { otherAccount: "Only the wallet that created this offer can do that." },
  OfferUnavailable: {
    taken: "This offer has already been accepted.",
    cancelled: "This offer was canceled.",
    expired: "This offer has expired.",
  },
} satisfies {
  [Code in SdkErrorCode as Detail<Code> extends never ? never : Code]: Record<Detail<Code>, string>;
};

/** The reasons why a chat or an app's callback refuses to pay. */
const BY_OBSTACLE: Readonly<Record<string, string>> = {
  missing: "This contact has not shared an address.",
  replaced: "This contact has changed wallets.",
  replacedElsewhere:
    "This contact has changed wallets. Ask them to share their address in each of your conversations.",
  payerReplaced: "You have changed wallets since this request was sent. Ask for a new request.",
  cancelFirst: "This contact has changed wallets. Cancel this payment before you send a new one.",
  withdrawn: "This request was withdrawn.",
  declined: "This request was declined.",
  expired: "This request has expired.",
  partlyPaid: "This request already has a payment.",
  closedRequest:
    "The request for this order has closed. Send a new request for the amount that is still due.",
  otherRequest: "A different request has already been sent for this order.",
  notApproved: "This payment was not approved.",
  otherWallet: "Another of your wallets has paid this request.",
};

const BY_ACCOUNT_CODE: Readonly<Record<AccountErrorCode, string>> = {
  InvalidMnemonic: "This recovery phrase is not valid. Check each word and their order.",
  MnemonicSize: INVALID_BACKUP,
  LengthMismatch: INVALID_CODE,
  IndexOutOfRange: "This account number is not valid.",
  Key: INVALID_CODE,
  B58: INVALID_CODE,
  InsufficientBytes: INVALID_CODE,
  ChecksumMismatch: INVALID_CODE,
  Deserialization: INVALID_CODE,
  TransferPayloadEntropy: INVALID_CODE,
  Serialization: NOTE_TOO_LONG,
  Json: INVALID_BACKUP,
  Encode: INVALID_BACKUP,
  NoMnemonic: INVALID_BACKUP,
  NoAccountIndex: INVALID_BACKUP,
  MissingFogDetails: INVALID_BACKUP,
  AccountIndex: "This wallet file belongs to a different account.",
  NoSignature: UNPAYABLE,
  SignatureParse: UNPAYABLE,
  Authority: UNPAYABLE,
};

/**
 * Returns a short English sentence that an app can show to its user for any error.
 *
 * If the error belongs to a payment that may have been made, the sentence warns against paying again instead of naming
 * the cause. A failed attestation is named as well, because the user has to act. An error that is not from the SDK gets a generic sentence. The wording can change between releases, so
 * branch and translate by `code`.
 *
 * @param error Any thrown value.
 * @returns The text to show to the user.
 * @example
 * ```ts
 * import { describeError, type OpenWallet } from "@mobilecoin-ts/client";
 *
 * declare const wallet: OpenWallet;
 *
 * await wallet.sync().catch((error) => {
 *   console.error(error);
 *   alert(describeError(error)); // The payment network is not available right now. Check back later.
 * });
 * ```
 */
export function describeError(error: unknown): string {
  // Such a payment stays pending until the user acts.
  const obstacle = isBlockedByAttestation(error) ? findFailureReason(error.cause) : undefined;
  if (obstacle !== undefined) return `${MAY_BE_PAID} ${BY_REASON[obstacle]}`;
  // A repeat's outcome describes the earlier payment.
  if (error instanceof SdkError && error.is("RepeatedPayment"))
    return BY_DETAIL.RepeatedPayment?.[error.data.reason] ?? MAY_BE_PAID;
  const outcome = findErrorOutcome(error)?.outcome;
  if (outcome !== undefined && outcome !== "unpaid") return MAY_BE_PAID;
  // Another copy of the SDK may be newer, and have codes that the tables lack.
  if (error instanceof AccountError)
    return describePhrase(error) ?? BY_ACCOUNT_CODE[error.code] ?? UNEXPECTED;
  if (isOverlongGiftNote(error)) return NOTE_TOO_LONG;
  if (!(error instanceof SdkError)) return UNEXPECTED;
  if (outcome === undefined && !isNonPaying(error) && PAYMENT_FAILURES.includes(error.code))
    return MAY_BE_PAID;
  const reason = findFailureReason(error);
  const detailed = BY_DETAIL[error.code]?.[String(error.data.reason ?? error.data.state)];
  return (
    BY_OBSTACLE[String(error.data.obstacle)] ??
    detailed ??
    describeData(error) ??
    BY_CODE[error.code] ??
    (reason ? BY_REASON[reason] : UNEXPECTED)
  );
}

/** Returns a sentence that locates the mistake in a recovery phrase. It quotes no word, because apps log these sentences. */
function describePhrase({ code, data }: AccountError): string | undefined {
  if (code !== "InvalidMnemonic") return undefined;
  if (typeof data.position === "number")
    return `Word ${data.position} of this recovery phrase is not valid. Check its spelling.`;
  return typeof data.wordCount === "number"
    ? `This recovery phrase has ${data.wordCount} words. Check for a missing or extra word.`
    : undefined;
}

/** Recognizes the `TransactionError` by its codes, because a page receives only a copy of it from the wallet's worker. */
function isOverlongGiftNote(error: unknown): boolean {
  if (!isCodedError(error) || error.code !== "BadInputs") return false;
  return isCodedError(error.cause) && error.cause.code === "BadLength";
}

/** Returns a more specific sentence if the error's data allows one. */
function describeData(error: SdkError): string | undefined {
  const { code, data } = error;
  switch (code) {
    case "AmountFormat":
      return describeAmount(error);
    case "InsufficientFunds":
      return describeShortfall(error);
    case "IdempotencyKeyReused":
      return readKeyRejection(error) === "cancelled" ? "This payment was canceled." : undefined;
    case "InvalidPayment":
      if (isAmountError(error.cause)) return describeError(error.cause);
      if (data.maxNoteLength !== undefined) return NOTE_TOO_LONG;
      return data.isCancelRequested ? "This payment was canceled before it was sent." : undefined;
    case "UnknownPayment":
      return data.isCancelRequested ? "This payment was stopped by a request to cancel it." : undefined;
    case "FogUnavailable":
    case "NodeUnavailable":
      // If a failed download has caused the lag, the wallet is not catching up.
      return data.blocksBehind === undefined || error.cause !== undefined ? undefined : CATCHING_UP;
    case "OutcomeUnknown":
      return isNonPaying(error)
        ? "This action was interrupted. Check whether it has taken effect."
        : undefined;
    case "NotEnoughMixins":
      return error.retryable ? CATCHING_UP : undefined;
    default:
      return undefined;
  }
}

function isAmountError(error: unknown): boolean {
  return error instanceof SdkError && (error.code === "AmountFormat" || error.code === "AmountTooLarge");
}

function describeAmount({ data: { expectedSymbol, maxDecimals } }: SdkError): string | undefined {
  if (expectedSymbol !== undefined) return `Enter the amount in ${expectedSymbol}.`;
  if (maxDecimals === undefined) return undefined;
  return maxDecimals === 0
    ? "Enter a whole number."
    : `Enter an amount with at most ${maxDecimals} decimal places.`;
}

function describeShortfall({ data }: SdkError): string | undefined {
  if (data.offered !== undefined) return BY_REASON.heldByOffer;
  if (data.reserved !== undefined)
    return "A pending payment is holding these funds. Wait for it to finish, or cancel it.";
  const { required, available, tokenId } = data;
  if (typeof required !== "bigint" || typeof available !== "bigint" || typeof tokenId !== "bigint")
    return undefined;
  if (required <= available) return undefined;
  const format = (value: bigint) => formatAmount({ value, tokenId });
  if (data.action === "cancellation")
    return `Canceling costs a fee of ${format(required)}. Add funds to finish canceling.`;
  const shortfall = `You need ${format(required)} with the fee, but ${format(available)} is available.`;
  if (data.blocksBehind !== undefined) return `${shortfall} The wallet is still syncing.`;
  return data.action === "review" ? `${shortfall} Add funds, or cancel this payment.` : shortfall;
}
