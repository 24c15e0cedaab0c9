import { CodedError, type CodedErrorOptions, type ErrorData } from "@mobilecoin-ts/runtime";

/**
 * The error data that identifies the failing server. If the failed call was a transaction proposal, the server is
 * guaranteed not to have processed it.
 */
export interface ServiceFailure extends ErrorData {
  /** The kind of service that failed, such as `consensus`. */
  readonly service: string;
  /** The server's URI, without credentials. */
  readonly uri: string;
  /** Always `no`, because the server did not process the request. */
  readonly taken: "no";
}

/** The part of an error's `data` that points to this device's clock. */
export type ClockFailure = {
  /**
   * Set if the server's evidence or certificate is not valid at the local time, so this device's clock may be `behind`
   * or `ahead`. Ask the user to check the date and time, and then retry. A server that has not renewed its evidence
   * also causes `ahead`. Browsers do not reveal why a TLS connection failed, so a server's TLS certificate sets this
   * field only in Node.js.
   */
  readonly clock?: "behind" | "ahead";
};

/** The part of an error's `data` that identifies a server that does not respond. */
type Outage = {
  /** The kind of service that does not respond, such as `fogView`. */
  readonly service?: string;
  /** The URI of the last server that the wallet tried, without credentials. */
  readonly uri?: string;
  /** @internal Set if both Fog and the nodes are silent. */
  readonly suspect?: "connection";
};

// The error reference is generated from the comments below. The `@remedy` tag describes how to handle the error, and the
// `@retryable` tag describes when `retryable` is true.
/** Maps each SDK error code to the type of its `data`. */
export interface SdkErrorData {
  /**
   * The string is not a valid amount of the token, or the value passed to `formatAmount` is not an amount.
   * @remedy Correct the amount. The message explains the expected format.
   * @retryable no
   */
  readonly AmountFormat: ErrorData & {
    /** Set if the number has a comma, or a misplaced space or decimal point. */
    readonly reason?: "separator";
    /** Set if the number has too many decimal places, to the number that its unit allows. */
    readonly maxDecimals?: number;
    /** Set if the amount is in another token, to the symbol of the expected one. */
    readonly expectedSymbol?: string;
  };
  /**
   * The amount exceeds the maximum value of an output.
   * @remedy Use a smaller amount.
   * @retryable no
   */
  readonly AmountTooLarge: ErrorData;
  /**
   * The payment's amount or options are invalid, or its recipient cannot be paid, such as a gift code. A recipient
   * string that cannot be decoded throws an `AccountError` instead. If `reason` is set, the arguments are valid, but the
   * state of the payment or its request prevents the call. `isCancelRequested` is set if `cancel` has discarded an unsent payment.
   * @remedy Follow the advice in the message. If `isCancelRequested` is set, no action is needed.
   * @retryable no
   */
  readonly InvalidPayment: ErrorData & {
    /** The state that prevents the call. It is absent if the arguments are invalid. */
    readonly reason?: "cannotRetry" | "partlyPaid" | "replaced" | "suspended" | "wrongState";
    /** Set if `cancel` has discarded a payment that was never sent. */
    readonly isCancelRequested?: true;
    /** Set if a chat's note is too long, to the number of characters that it may have. */
    readonly maxNoteLength?: number;
  };
  /**
   * The network does not support this token.
   * @remedy Use one of `network.tokens`.
   * @retryable no
   */
  readonly UnknownToken: ErrorData;
  /**
   * The account does not have enough spendable funds. `available` is the total value of the outputs available to the
   * payment, and `required` is the amount plus the fee. All amounts are in smallest units of `tokenId`. `blocksBehind` is
   * set if the wallet was behind the network, so that more funds may appear. `reserved` is the value that pending payments
   * and open offers hold, and is set if it would cover the shortfall. `offered` is set if the call needs an offer's funds.
   * @remedy If `offered` is set, cancel the offer that the message names, or wait until it expires. Otherwise, pay less, or
   * receive funds first. `maxSpendable` returns the largest possible amount.
   * @retryable no
   */
  readonly InsufficientFunds: {
    /** The token of all of these amounts. */
    readonly tokenId: bigint;
    /** The amount to pay in smallest units, without the fee. */
    readonly amount: bigint;
    /** The fee in smallest units. */
    readonly fee: bigint;
    /** The amount plus the fee, in smallest units. */
    readonly required: bigint;
    /** The total value of the outputs that the payment could use, in smallest units. */
    readonly available: bigint;
    /** The value that pending payments and open offers hold, in smallest units. It is set if it would cover the shortfall. */
    readonly reserved?: bigint;
    /** The part of `reserved` that open offers hold. It is set if the call needs those funds. */
    readonly offered?: bigint;
    /** @internal The hook action that lacks the funds. */
    readonly action?: "cancellation" | "review";
    /** The number of blocks by which the wallet was behind the network. If it is set, more funds may appear. */
    readonly blocksBehind?: bigint;
  };
  /**
   * The account has enough funds, but they are spread over more outputs than one transaction can spend. The account
   * must first merge its outputs by sending payments to itself. `merges` is the number of such payments, `mergeFee` is
   * the fee for each, and `mergeAmount` is the amount of the first payment.
   * @remedy Pass `data.goal` to `merge`, then retry the call.
   * @retryable no
   */
  readonly WouldNeedDefragmentation: ErrorData & {
    /** The argument for `merge` that prepares the payment, swap or offer that has failed. */
    readonly goal: {
      /** The amount to prepare for, in smallest units. */
      readonly amount: bigint;
      /** The token to merge. */
      readonly tokenId: bigint;
      /** The number of outputs that a swap or an offer can spend. It is absent for a payment. */
      readonly outputs?: number;
    };
    /** The number of merge transactions that the payment needs first. */
    readonly merges: number;
    /** The amount of the first merge, in smallest units. */
    readonly mergeAmount: bigint;
    /** The fee for each merge, in smallest units. */
    readonly mergeFee: bigint;
    /** The number of blocks by which the wallet was behind the network, if it was. */
    readonly blocksBehind?: bigint;
  };
  /**
   * The network's fee is higher than `maxFee`, which defaults to ten times the usual fee.
   * @remedy Confirm the fee in `data.fee` with the user, then retry with a higher `maxFee`.
   * @retryable no
   */
  readonly FeeTooHigh: ErrorData;
  /**
   * The transaction would spend an output that is reserved for an open offer, a gift or another payment. This call did
   * not send it.
   * @remedy Pay or prepare again with the same idempotency key and other inputs, plan the merge again, or cancel the
   * offer or gift.
   * @retryable no
   */
  readonly OutputReserved: ErrorData;
  /**
   * The idempotency key was used for a payment with different payees or amounts, and the outcome is `unknown`. If its
   * payment was cancelled instead, `data.by` is `cancellation`.
   * @remedy Repeat the original request, or read the key's payment. Do not refund it or use a new key until you know that
   *   no device has paid it.
   * @retryable no
   */
  readonly IdempotencyKeyReused: ErrorData;
  /**
   * The wallet cannot tell whether this idempotency key has been used. The ledger contains the key's lock (an output
   * that marks the key as used), but not the payees' outputs. Either the account created the lock, or someone with the
   * account's view key forged it. This call did not send a payment.
   * @remedy Over Fog, call `recover` and retry. If the error persists, check the account's activity, and use a new key
   * if the payment was not made.
   * @retryable no
   */
  readonly IdempotencyKeyContested: ErrorData;
  /**
   * A call without an idempotency key, or a confirmation of a review, may repeat an earlier payment that nobody has approved.
   * This call did not send a payment. The outcome is `unknown`, because the earlier payment may be the same order.
   * @remedy If this call is a retry, pass `earlierPaymentId` as the idempotency key to resume that payment, or check the
   * history if there is none. If it is another order, pass a new key to `pay`, or confirm a new review with `allowRepeat`.
   * @retryable no
   */
  readonly RepeatedPayment: ErrorData & {
    /**
     * Payments are equal if they have the same token, payees, amounts and request ids.
     *
     * - `equal`: an equal payment is undecided, or landed in the last ten minutes or since a retry's first attempt.
     * - `interrupted`: an equal payment without a key landed in the last seven days, but its caller never received the result.
     * - `request`: the request has a paid or undecided payment. Outside a review, this applies only if the request has an amount.
     * - `similar`: another payment to this recipient is undecided, or recently paid it the same amount. This applies only to a review.
     */
    readonly reason: "equal" | "interrupted" | "request" | "similar";
    /** The earlier payment's key, if this store has that payment and repeating this call with the key would resume it. */
    readonly earlierPaymentId?: string;
  };
  /**
   * The store has no payment with this id, or the payment was discarded or was interrupted while waiting for change.
   * `isCancelRequested` is set if `cancel` has stopped it.
   * @remedy Check that the wallet was opened with the store that contains the payment.
   * @retryable if the payment was discarded or interrupted and can be sent again, except for a waiting call to `pay` that `discard` cancelled, and never after `cancel`
   */
  readonly UnknownPayment: ErrorData & {
    /** Set if `cancel` has stopped the payment. */
    readonly isCancelRequested?: true;
  };
  /**
   * A node rejected the payment, but may still have forwarded it. `result` is the name of the node's result code.
   * @remedy Retry only with the same idempotency key, or call `cancel`. If `retryable` is false, check `result` first.
   * @retryable if the node may accept a rebuilt transaction
   */
  readonly Rejected: {
    /** The name of the node's result code, such as `TombstoneBlockExceeded`. */
    readonly result: string;
  };
  /**
   * Another payment, possibly from another device, spent the same inputs. This payment was not made and never will be.
   * @remedy Retry the payment.
   * @retryable yes
   */
  readonly SpentByAnotherPayment: ErrorData;
  /**
   * The payment expired before it was included in a block, and can no longer be included.
   * @remedy Retry the payment.
   * @retryable yes
   */
  readonly TombstonePassed: ErrorData;
  /**
   * The payment may or may not have been made, because the ledger was unreachable for too long, the network's
   * enclaves are not trusted (the cause is then `AttestationRefused`), or the wallet was closed. `isCancelRequested` is set if `cancel` has stopped a payment that can still land.
   * @remedy Retry only with the same idempotency key, or call `payment.confirmed()` to keep waiting.
   * @retryable no
   */
  readonly OutcomeUnknown: ErrorData & {
    /** Set if `cancel` has stopped a payment that can still land. */
    readonly isCancelRequested?: true;
  };
  /**
   * The ledger has too few outputs to fill a transaction's rings with mixins (decoys).
   * @remedy Wait until the ledger has more outputs. This happens only on new networks, or if the ledger is behind.
   * @retryable if the ledger does not include the inputs yet
   */
  readonly NotEnoughMixins: ErrorData;
  /**
   * No consensus node could be reached, or its response was lost. `taken` is `no` if the node definitely did not
   * process the request. If `blocksBehind` is set, the result depends on blocks that the wallet's ledger or archives lack.
   * @remedy Retry later.
   * @retryable unless the node denied access or may have processed the request
   */
  readonly NodeUnavailable: Outage & {
    /** The status of the failed request, such as `unavailable`. */
    readonly code: string;
    /** `no` if the node definitely did not process the request. */
    readonly taken: "no" | "unknown";
    /**
     * The number of blocks that the wallet has yet to read. They may contain the funds that a payment lacks, or the
     * payment itself.
     */
    readonly blocksBehind?: bigint;
  };
  /**
   * Fog is unreachable, is behind the network, or returned an invalid response. Quotes, payments, merges and offers
   * also throw this error instead of `InsufficientFunds` if Fog's lag may explain the shortfall.
   * @remedy Retry later, and repeat a payment only with the same idempotency key. Until then, the wallet reports its last synced state.
   * @retryable unless Fog denied access
   */
  readonly FogUnavailable: ErrorData & Outage;
  /**
   * The wallet could not get the key that it needs to encrypt a Fog hint. The recipient's or the sender's Fog service
   * has not published a valid, unexpired key. `reason` is `invalidAddress` if the recipient's address has an invalid
   * report URL, or a signature that does not match its Fog service's authority. `certificateExpiredAt` is set, as an ISO
   * 8601 time, if a report server's certificate has expired. That server's users can then neither send nor receive payments.
   * @remedy If `reason` is set, ask the recipient for a different address. If `clock` is set, ask the user to check the
   * date and time. If `certificateExpiredAt` is set, the Fog operator must renew the certificate. Otherwise, retry later.
   * @retryable if the service may publish a key later
   */
  readonly FogKeyUnavailable: ErrorData &
    ClockFailure & {
      /** Set if the recipient's address has an invalid report URL or authority signature. */
      readonly reason?: "invalidAddress";
      /** The ISO 8601 time at which the report server's certificate expired, if it has. */
      readonly certificateExpiredAt?: string;
    };
  /**
   * The wallet cannot use a service, although it is not down: its TLS certificate is not valid, it blocks this client,
   * it belongs to another network, or its ledger is empty. A closed connection, and a network description that lacks the
   * service, also throw this error. An outage throws `FogUnavailable` or `NodeUnavailable` instead.
   * @remedy Follow the advice in the message. If access is blocked, use other servers or another network connection.
   * @retryable if a certificate was rejected or the ledger is empty
   */
  readonly ServiceUnavailable: ServiceFailure & ClockFailure;
  /**
   * A service rejected the app's credentials, even after they were refreshed, or the `credentials` callback failed.
   * @remedy Sign in again, or retry if the callback failed.
   * @retryable if the `credentials` callback failed
   */
  readonly Unauthenticated: ServiceFailure;
  /**
   * A service is rate limiting the client, and accepts requests again after `retryAfterMs`.
   * @remedy Wait for `retryAfterMs` milliseconds, then retry.
   * @retryable yes
   */
  readonly RateLimited: ServiceFailure & {
    /** The time to wait before the next request, in milliseconds. */
    readonly retryAfterMs: number;
  };
  /**
   * A service does not support a method that this version of the SDK calls.
   * @remedy Update the app.
   * @retryable no
   */
  readonly OutdatedClient: ServiceFailure;
  /**
   * A service returned a malformed response.
   * @remedy Retry later.
   * @retryable yes
   */
  readonly BadAnswer: ServiceFailure;
  /**
   * A service runs an enclave that the network description does not trust. `found` and `expected` are hex-encoded
   * measurements. If `clock` is set, only the evidence's dates were rejected, and this device's clock may be `behind`
   * or `ahead`.
   * @remedy If `clock` is set, ask the user to check the date and time. Otherwise, update the network description (see
   * `updatedNetwork`) or the app.
   * @retryable no
   */
  readonly AttestationRefused: ServiceFailure &
    ClockFailure & {
      /** The measurement of the server's enclave, in hex. */
      readonly found: string;
      /** The measurement that the network description trusts, in hex. */
      readonly expected: string;
    };
  /**
   * A network description is malformed or incomplete.
   * @remedy Correct the field that the message identifies.
   * @retryable no
   */
  readonly InvalidNetwork: ErrorData;
  /**
   * A signed network update was rejected. It was not signed by a pinned key, is for a different chain, or has expired.
   * @remedy Continue with the app's current network description.
   * @retryable no
   */
  readonly NetworkNotTrusted: {
    /** The check that failed: no pinned key signed the file, it is for another chain, or it has expired. */
    readonly reason: "signature" | "chain" | "expired";
  };
  /**
   * A store cannot be opened, read or written.
   * @remedy Follow the advice in the message, which covers the common causes.
   * @retryable if the failure may be temporary
   */
  readonly StoreUnavailable: ErrorData;
  /**
   * The store has run out of space.
   * @remedy Free some space, then retry.
   * @retryable yes
   */
  readonly StoreFull: ErrorData;
  /**
   * The store was written by a newer version of the SDK. No data was overwritten.
   * @remedy Update the app.
   * @retryable no
   */
  readonly StoreTooNew: ErrorData;
  /**
   * The store is corrupt, or it contains a corrupt record that cannot be rebuilt from the network. No data was
   * overwritten.
   * @remedy Restore the store from a backup, or open the wallet with a new store.
   * @retryable no
   */
  readonly StoreDamaged: ErrorData;
  /**
   * The stored account state is corrupt, belongs to a different account, ledger or Fog, or was written by a newer version.
   * `data.reason` is `reverted` if the store has synced blocks that the network has since reverted, `otherLedger` if
   * it was synced with a different ledger, and `otherFog` if its address names a different Fog.
   * @remedy Check the network description. For `otherFog`, see `moveToFog`. Otherwise, open the wallet without the stored state.
   * @retryable no
   */
  readonly StoredState: ErrorData & {
    /**
     * `reverted` if the network has reverted synced blocks, `otherLedger` if the store was synced with a
     * different ledger, and `otherFog` if its address names a different Fog.
     */
    readonly reason?: "reverted" | "otherLedger" | "otherFog";
  };
  /**
   * The local ledger belongs to a different chain than the network, or has blocks that no node has.
   * @remedy Check the network setting, or sync the network's ledger into a new directory.
   * @retryable if the ledger is only longer than the network's chain, because the nodes may be catching up
   */
  readonly LedgerMismatch: ErrorData;
  /**
   * The key store already holds a different recovery phrase, which was not overwritten.
   * @remedy Use another key store name, or call `delete` after the user has backed up the stored phrase.
   * @retryable no
   */
  readonly RecoveryPhraseExists: ErrorData;
  /**
   * The password does not decrypt the browser key store.
   * @remedy Ask for the password again. If the user has forgotten it, call `delete`, and restore the wallet from its recovery phrase.
   * @retryable no
   */
  readonly WrongPassword: ErrorData;
  /**
   * The operation requires the spend key, but the wallet is view-only.
   * @remedy Follow the advice in the message: pass a `signer`, sign offline, or use a wallet that has the spend key.
   * @retryable no
   */
  readonly SpendKeyNeeded: ErrorData;
  /**
   * The signer's response does not match the request.
   * @remedy Send this wallet's request file to the signer that holds this account's keys.
   * @retryable no
   */
  readonly ForeignAnswer: ErrorData;
  /**
   * The file is not a signer request from a view-only wallet, or it is for a different account.
   * @remedy Open the same account as the view-only wallet, and use the latest file that it exported.
   * @retryable no
   */
  readonly ForeignRequest: ErrorData;
  /**
   * The signer that holds the spend key is not responding.
   * @remedy Connect or unlock the signer, then call `sync` again.
   * @retryable yes
   */
  readonly SignerUnavailable: ErrorData;
  /**
   * No Ledger device was found, it was unplugged, or its transport package is not installed.
   * @remedy Follow the advice in the message, then retry.
   * @retryable unless the transport package or WebHID is missing, or the signer is closed
   */
  readonly DeviceNotConnected: ErrorData;
  /**
   * The Ledger device is locked, or does not respond because its MobileCoin app has locked itself.
   * @remedy Enter the PIN on the device, then retry.
   * @retryable yes
   */
  readonly DeviceLocked: ErrorData;
  /**
   * The MobileCoin app is not open on the Ledger device.
   * @remedy Open the app on the device, then retry.
   * @retryable yes
   */
  readonly DeviceWrongApp: ErrorData;
  /**
   * The Ledger device holds the keys of a different account.
   * @remedy Connect the right device, and check its passphrase and the account index.
   * @retryable no
   */
  readonly DeviceWrongAccount: ErrorData;
  /**
   * The user rejected the request on the Ledger device, or did not respond in time.
   * @remedy Repeat the request only if the user asks for it.
   * @retryable no
   */
  readonly DeviceRejected: ErrorData;
  /**
   * The MobileCoin app on the Ledger device cannot process this request. The device did not show a prompt for it.
   * @remedy Change the request to fit the limit that the message names.
   * @retryable no
   */
  readonly DeviceUnsupported: ErrorData;
  /**
   * The Ledger device returned an error or an invalid response.
   * @remedy Close other programs that use the device, reopen the MobileCoin app, then retry.
   * @retryable no
   */
  readonly DeviceFailed: ErrorData;
  /**
   * The wallet's web worker or React Native engine failed to start, or it stopped because the wallet was closed.
   * @remedy Open the wallet again. If the worker failed to start, the message describes the Content Security Policy
   * that it needs.
   * @retryable no
   */
  readonly WorkerUnavailable: ErrorData;
  /**
   * The code is not a gift code, or it does not match the output that it refers to. `reason` is set if the call needs
   * the account that created the gift.
   * @remedy Ask the sender for the code again.
   * @retryable no
   */
  readonly InvalidGift: ErrorData & {
    /** Set if the call needs the account that created the gift. */
    readonly reason?: "otherAccount";
  };
  /**
   * The gift cannot be claimed because it is still pending, or was already claimed or cancelled.
   * @remedy If `state` is `pending`, retry in a minute.
   * @retryable while the gift is pending
   */
  readonly GiftUnavailable: {
    /** The gift's state. Only a `pending` gift can become claimable. */
    readonly state: "pending" | "claimed" | "cancelled";
  };
  /**
   * The swap offer is malformed or cannot be accepted. `reason` is set if the call needs the account that created the offer.
   * @remedy Request a new offer.
   * @retryable no
   */
  readonly InvalidOffer: ErrorData & {
    /** Set if the call needs the account that created the offer. */
    readonly reason?: "otherAccount";
  };
  /**
   * The swap offer was already accepted, was cancelled, or has expired.
   * @remedy Request a new offer. If `swaps.cancel` reports the state `expired`, the funds are already free.
   * @retryable no
   */
  readonly OfferUnavailable: {
    /** The reason why the offer is no longer open. */
    readonly state: "taken" | "cancelled" | "expired";
  };
  /**
   * The wallet has no unspent output with this public key.
   *
   * @remedy Use one of `snapshot.unspent`. If a wallet without Fog created the output, call `recover` first.
   * @retryable no
   */
  readonly UnknownOutput: ErrorData;
  /**
   * The call needs the account's whole history in memory, but the wallet was opened with `history: "paged"`.
   *
   * @remedy Use `snapshot.unspent` or `wallet.history`, or open the wallet with `history: "full"`.
   * @retryable no
   */
  readonly HistoryPaged: ErrorData;
}

export type SdkErrorCode = keyof SdkErrorData;

/**
 * An error thrown by the SDK. `message` describes the failure, `code` identifies its kind, and `retryable` is true if a
 * retry may succeed and cannot pay twice. `data` never contains an address, and contains amounts only if the caller
 * needs them. If a spending call threw the error, `readOutcome` returns whether its payment may be made nevertheless.
 *
 * @example
 * ```ts
 * import { formatAmount, type OpenWallet, parseAmount, SdkError } from "@mobilecoin-ts/client";
 *
 * declare const wallet: OpenWallet;
 * declare const recipient: string; // An address's printable code.
 * declare const idempotencyKey: string; // A result of createIdempotencyKey() that you stored.
 *
 * try {
 *   await wallet.pay({ to: recipient, amount: parseAmount("500 MOB") }, { idempotencyKey });
 * } catch (error) {
 *   if (!(error instanceof SdkError && error.is("InsufficientFunds"))) throw error;
 *   console.log(`Only ${formatAmount({ value: error.data.available, tokenId: error.data.tokenId })} is available`);
 * }
 * ```
 */
export class SdkError extends CodedError<SdkErrorCode, SdkErrorData> {
  /** Creates an error with a code and a message, for example to report a failure from a custom store. */
  constructor(code: SdkErrorCode, message: string, options?: CodedErrorOptions) {
    super("SdkError", code, message, options);
  }

  /** Makes `instanceof SdkError` also accept the errors of another copy of the SDK, such as the client package's. */
  static override [Symbol.hasInstance](value: unknown): boolean {
    // biome-ignore lint/complexity/noThisInStatic: subclasses inherit this method, and need the standard check.
    return super[Symbol.hasInstance](value) || (this === SdkError && isNamedSdkError(value));
  }
}

function isNamedSdkError(value: unknown): boolean {
  return value instanceof Error && value.name === "SdkError" && "is" in value;
}

/** Returns whether an error has a code. This includes the errors of a store or ledger from another copy of the SDK. */
export function isCodedError(error: unknown): error is CodedError<string> {
  return error instanceof CodedError || error instanceof SdkError;
}
