import { CodedError, type CodedErrorOptions, type ErrorData } from "@mobilecoin-ts/runtime";

/** The server that a failure is about. It cannot have acted on a proposal. */
export interface ServiceFailure extends ErrorData {
  readonly service: string;
  /** Without credentials. */
  readonly uri: string;
  readonly taken: "no";
}

/**
 * Why the SDK fails, with what `data` holds. `@remedy` says what to do, `@retryable` when the error's `retryable` is true; the reference of
 * errors is made from these.
 */
export interface SdkErrorData {
  /**
   * A text is no amount of the token.
   * @remedy Show the message, which says how to write it.
   * @retryable no
   */
  readonly AmountFormat: ErrorData;
  /**
   * An amount exceeds what an output can hold.
   * @remedy Ask for less.
   * @retryable no
   */
  readonly AmountTooLarge: ErrorData;
  /**
   * What is to be paid, or to whom, makes no sense.
   * @remedy Show the message.
   * @retryable no
   */
  readonly InvalidPayment: ErrorData;
  /**
   * The network has no such token.
   * @remedy Take one of `network.tokens`.
   * @retryable no
   */
  readonly UnknownToken: ErrorData;
  /**
   * The outputs that the payment may spend are worth `available`, which does not cover `required`, the amount plus the fee. All
   * amounts are in smallest units of `tokenId`.
   * @remedy Pay less, or receive funds first. `maxSpendable` returns the largest possible amount.
   * @retryable no
   */
  readonly InsufficientFunds: {
    readonly tokenId: bigint;
    readonly amount: bigint;
    readonly fee: bigint;
    readonly required: bigint;
    readonly available: bigint;
  };
  /**
   * The account holds enough, in more outputs than one payment can spend: `merges` payments to oneself have to come first, the
   * first of `mergeAmount`, each for `mergeFee`.
   * @remedy Call `merge`, then pay again.
   * @retryable no
   */
  readonly WouldNeedDefragmentation: {
    readonly merges: number;
    readonly mergeAmount: bigint;
    readonly mergeFee: bigint;
  };
  /**
   * The network asks for more than `maxFee`.
   * @remedy Ask the user, and pay with a higher `maxFee` or without.
   * @retryable no
   */
  readonly FeeTooHigh: ErrorData;
  /**
   * The idempotency key was used for a payment with different payees or amounts.
   * @remedy Use a new key for each payment. If the stored payment is not `paid`, first make sure that no other device has paid the requested terms with this key.
   * @retryable no
   */
  readonly IdempotencyKeyReused: ErrorData;
  /**
   * The ledger contains the lock output of this idempotency key but not the payees' outputs, and the wallet cannot determine whether
   * the account created it or a holder of its view key forged it. Nothing was paid by this call.
   * @remedy Over Fog, call `recover` and retry. If the error persists, check the account's activity, and use a new key if the payment was not made.
   * @retryable no
   */
  readonly IdempotencyKeyContested: ErrorData;
  /**
   * No payment is stored under this id, or it was discarded.
   * @remedy Look whether the wallet has the store that it had.
   * @retryable where it was discarded, and can be made again
   */
  readonly UnknownPayment: ErrorData;
  /**
   * A node refused the payment by the name in `result`.
   * @remedy Pay again where `retryable` is true; otherwise show the message.
   * @retryable where a payment that is built anew may be taken
   */
  readonly Rejected: { readonly result: string };
  /**
   * Another payment used this money, from another device perhaps. This one was not made and never will be.
   * @remedy Pay again.
   * @retryable yes
   */
  readonly SpentByAnotherPayment: ErrorData;
  /**
   * The payment expired without entering the ledger, and never will.
   * @remedy Pay again.
   * @retryable yes
   */
  readonly TombstonePassed: ErrorData;
  /**
   * The ledger could not be read for long, or the wallet was closed, so the payment may have been made.
   * @remedy Pay again only with the same idempotency key; `payment.confirmed()` goes on asking.
   * @retryable no
   */
  readonly OutcomeUnknown: ErrorData;
  /**
   * The ledger has too few outputs to hide a payment among.
   * @remedy Wait until it has more: only new networks are so small.
   * @retryable no
   */
  readonly NotEnoughMixins: ErrorData;
  /**
   * No consensus node was reached, or its answer was lost. `taken` is `no` where it cannot have acted on the request.
   * @remedy Try again later.
   * @retryable unless the node turned the wallet away, or may have acted
   */
  readonly NodeUnavailable: { readonly code: string; readonly taken: "no" | "unknown" };
  /**
   * Fog does not answer, or what it says makes no sense.
   * @remedy Try again later; the wallet goes on telling what it knew.
   * @retryable unless it turned the wallet away
   */
  readonly FogUnavailable: ErrorData;
  /**
   * The recipient's Fog, or one's own, tells no key that hints can be encrypted to, or none that lasts.
   * @remedy Try again later, or ask the recipient for another address.
   * @retryable where it may tell one later
   */
  readonly FogKeyUnavailable: ErrorData;
  /**
   * No server of a service responds, the servers belong to another network, or they block this client's address or country.
   * @remedy Check the internet connection and retry later. If access is blocked, use other servers or another network connection.
   * @retryable unless the servers turned the wallet away
   */
  readonly ServiceUnavailable: ServiceFailure;
  /**
   * A service does not take the app's credentials, new ones neither.
   * @remedy Sign in anew.
   * @retryable no
   */
  readonly Unauthenticated: ServiceFailure;
  /**
   * A service has had too many requests, and is to be left alone for `retryAfterMs`.
   * @remedy Wait so long.
   * @retryable yes
   */
  readonly RateLimited: ServiceFailure & { readonly retryAfterMs: number };
  /**
   * A service does not know a call of this version.
   * @remedy Update the app.
   * @retryable no
   */
  readonly OutdatedClient: ServiceFailure;
  /**
   * What a service answers cannot be read.
   * @remedy Try again later.
   * @retryable yes
   */
  readonly BadAnswer: ServiceFailure;
  /**
   * A service does not run a program that the network's description trusts. `found` and `expected` are measurements in hex.
   * @remedy Update the network's description (`updatedNetwork`) or the app.
   * @retryable no
   */
  readonly AttestationRefused: ServiceFailure & { readonly found: string; readonly expected: string };
  /**
   * A file that describes a network does not say what it must.
   * @remedy The message names the place.
   * @retryable no
   */
  readonly InvalidNetwork: ErrorData;
  /**
   * A signed replacement of a network is not to be taken: no pinned key has signed it, it is of another chain, or its time is
   * over.
   * @remedy Go on with the network that the app has.
   * @retryable no
   */
  readonly NetworkNotTrusted: { readonly reason: "signature" | "chain" | "expired" };
  /**
   * A store cannot be opened, read or written.
   * @remedy Do what the message says: it knows the usual reasons.
   * @retryable where it may work later
   */
  readonly StoreUnavailable: ErrorData;
  /**
   * There is no room left for what a wallet has to keep.
   * @remedy Free space, and try again.
   * @retryable yes
   */
  readonly StoreFull: ErrorData;
  /**
   * A later version of the program wrote the store. Nothing was written over.
   * @remedy Update the app.
   * @retryable no
   */
  readonly StoreTooNew: ErrorData;
  /**
   * A store, or what it keeps of something that the network cannot give back, is damaged. Nothing was written over.
   * @remedy Bring back a copy of the store, or open the wallet with a new one.
   * @retryable no
   */
  readonly StoreDamaged: ErrorData;
  /**
   * What was stored of an account cannot be used: it is damaged, or of another account, ledger or later program.
   * @remedy Open the wallet without it.
   * @retryable no
   */
  readonly StoredState: ErrorData;
  /**
   * The wallet has view keys only, and what was asked of it takes the spend key.
   * @remedy Do what the message says: give a signer, take a file to it, or open the wallet where the spend key is.
   * @retryable no
   */
  readonly SpendKeyNeeded: ErrorData;
  /**
   * What a signer answered does not belong to what it was asked.
   * @remedy Ask the account's own signer, with the file that this wallet made.
   * @retryable no
   */
  readonly ForeignAnswer: ErrorData;
  /**
   * A file is no request of a watching wallet to its signer, or is one to the signer of another account.
   * @remedy Open the account that the watching wallet shows, and take the file that it has written last.
   * @retryable no
   */
  readonly ForeignRequest: ErrorData;
  /**
   * The signer that has the spend key does not answer.
   * @remedy Connect or unlock it, and `sync` again.
   * @retryable yes
   */
  readonly SignerUnavailable: ErrorData;
  /**
   * The worker of a page's wallet does not start, or has ended with the wallet.
   * @remedy Open the wallet again; the message names what a page has to allow.
   * @retryable no
   */
  readonly WorkerUnavailable: ErrorData;
  /**
   * A code is no gift code, or does not open the output that it names.
   * @remedy Ask for the code again.
   * @retryable no
   */
  readonly InvalidGift: ErrorData;
  /**
   * Nobody can take the gift, or not yet.
   * @remedy Where `state` is `pending`, try again in a minute.
   * @retryable while it is pending
   */
  readonly GiftUnavailable: { readonly state: "pending" | "claimed" | "cancelled" };
  /**
   * What is said to be an offer to swap is none that can be taken.
   * @remedy Ask for another offer.
   * @retryable no
   */
  readonly InvalidOffer: ErrorData;
  /**
   * Nobody can take the offer any more.
   * @remedy Ask for another offer.
   * @retryable no
   */
  readonly OfferUnavailable: { readonly state: "taken" | "cancelled" | "expired" };
  /**
   * The wallet does not know an unspent output that has this public key.
   *
   * @remedy Use one of `snapshot.outputs`. If a wallet without Fog created the output, call `recover` first.
   * @retryable no
   */
  readonly UnknownOutput: ErrorData;
}

export type SdkErrorCode = keyof SdkErrorData;

/**
 * A failure of the wallet: what happened (`message`), which kind (`code`), and whether trying again can help
 * (`retryable`: a retry cannot pay twice). `data` never contains an address, and contains amounts only if the caller needs them.
 */
export class SdkError extends CodedError<SdkErrorCode, SdkErrorData> {
  constructor(code: SdkErrorCode, message: string, options?: CodedErrorOptions) {
    super("SdkError", code, message, options);
  }
}
