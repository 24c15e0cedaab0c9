import { bytesToHex } from "@mobilecoin-ts/crypto";
import type { HistoryEntry, PaymentAttempt, PaymentView } from "@mobilecoin-ts/sdk";
import {
  keyImagesOf,
  type Tx,
  type TxOut,
  type TxPrefix,
  type TxSummaryReport,
  txHash,
  txPrefixHash,
} from "@mobilecoin-ts/transaction";
import type { Intent, TransferIntent } from "./intent.ts";
import { fingerprintOf } from "./read-ledger.ts";

export type Property =
  | "falsePaid"
  | "paidTwice"
  | "falseVoid"
  | "keyReuseAccepted"
  | "emptyKeyAccepted"
  | "blocked"
  | "neverEnds"
  | "staleStatus"
  | "unauthorizedSpend"
  | "extraOutput"
  | "wrongHint"
  | "maskReuse"
  | "keystreamReuse"
  | "wrongBalance"
  | "hiddenFunds"
  | "hiddenLag"
  | "lostOutput"
  | "inventedBlocks"
  | "wrongSummary"
  | "wrongEntry"
  | "wrongLookup"
  | "wrongView"
  | "wrongAttempt"
  | "brokenSeries"
  | "invalidTransaction"
  | "unexpectedError";

export interface Violation {
  readonly property: Property;
  readonly message: string;
}

/** A transaction that left a wallet: it was proposed, exported or sent to a signer. */
export interface Exposure {
  readonly store: string;
  readonly prefix: TxPrefix;
  readonly fingerprint: string;
  readonly isSigned: boolean;
  readonly signed: Tx | undefined;
  /** The key images, in hex. Empty if the transaction is unsigned. */
  readonly keyImages: readonly string[];
}

/**
 * A payment status that a wallet reported. If the status was looked up by idempotency key, it can refer to any intent
 * that was requested with that key.
 */
interface Report {
  readonly by: string;
  readonly intents: readonly Intent[];
}

export interface PaidReport extends Report {
  readonly blockIndex: bigint;
}

export interface VoidReport extends Report {
  /** The hash of the payment's last transaction, in hex, if the report included it. */
  readonly txHash: string | undefined;
  /**
   * The transactions that had already left the wallet's store when the program made the call that returned this report.
   */
  readonly exposed: readonly Exposure[];
}

/** A record of an `IdempotencyKeyReused` or `IdempotencyKeyContested` error, or of the status "undecided". */
export interface KeyErrorReport {
  readonly by: string;
  readonly key: string;
  readonly code: string;
  /**
   * Whether the same key had already been used with different terms. The value is `sameStore` if the earlier request
   * went through the same store, `anywhere` if it went through another store, and `none` if there was no such request.
   */
  readonly otherTerms: "none" | "anywhere" | "sameStore";
  /** The intent of the call that failed, or undefined if this report records a status instead of an error. */
  readonly intent: Intent | undefined;
  readonly isViewOnly: boolean;
  readonly usesFog: boolean;
  /**
   * The number of blocks that the wallet had fully scanned when the call started. It is 0 if this report records a
   * stored status.
   */
  readonly fullyScanned: bigint;
}

export interface BalanceReport {
  readonly by: string;
  /** An identity that is shared by reports whose states derive from each other, even across restarts. */
  readonly lineage: object;
  readonly store: string;
  /** The process that made the report, with the number of all processes' reports before it started. */
  readonly process: { readonly earlierReports: number };
  /** Whether the report is the result of a sync. Until then, a wallet cannot know which of its store's outputs are unspent. */
  readonly isSynced: boolean;
  readonly blockCount: bigint;
  /** The ledger's real block count at the time of the report. */
  readonly ledgerBlockCount: bigint;
  /** The balances, keyed by token ID. */
  readonly totals: ReadonlyMap<bigint, bigint>;
  /** The global indices of the outputs that the totals are based on. */
  readonly verified: ReadonlySet<bigint>;
  readonly unverified: ReadonlySet<bigint>;
  /** The number of blocks for which the wallet claims to know all outputs, including outputs that Fog cannot find. */
  readonly fullyScanned: bigint;
  readonly isViewOnly: boolean;
  /** Whether the wallet must know the payments to the Fog address of `UNTRACKED`. */
  readonly hasSearchedNewSubaddress: boolean;
}

/** A wallet's snapshot after a read of verified blocks has succeeded or stalled. */
export interface ReadReport {
  readonly by: string;
  readonly label: string;
  /** The ledger's block count when the read started. */
  readonly target: bigint;
  readonly hasSucceeded: boolean;
  readonly blockCount: bigint;
  readonly behind: bigint;
}

/** All entries of `wallet.history`, with the balance at the time. */
export interface Listing {
  readonly store: string;
  readonly balance: BalanceReport;
  readonly entries: readonly HistoryEntry[];
  /** Whether every payment in the store had a final status. */
  readonly isSettled: boolean;
}

/** A result of `wallet.findPayment`, after every payment in the store has ended. */
export interface LookupReport {
  readonly by: string;
  readonly store: string;
  /** The transaction's name in the trace. */
  readonly name: string;
  readonly exposure: Exposure;
  readonly kind: "hash" | "key image" | "output";
  /** The key image or the output's public key, in hex. */
  readonly key: string;
  readonly found:
    | { readonly id: string; readonly state: string; readonly attempt: PaymentAttempt | undefined }
    | undefined;
}

export interface SummaryReport {
  readonly prefix: TxPrefix;
  readonly report: TxSummaryReport;
}

/** A call of the `authorize` callback for a payment of the series. */
interface Authorization {
  readonly by: string;
  readonly prefix: TxPrefix;
  /** The public keys of the outputs that the wallet had reported by then, in hex. */
  readonly found: ReadonlySet<string>;
}

/** A transaction that the view-key holder created to interfere with an idempotency key. */
export interface Forgery {
  readonly key: string;
  readonly tx: Tx;
  /** The output that imitates the payment's lock. */
  readonly lock: TxOut;
  /** Whether the forgery copies outputs that the account really built. */
  readonly isReplay: boolean;
}

/** A call of a review's `confirm`. */
export interface Confirmation {
  readonly id: string;
  readonly store: string;
  /** The fee that the review showed. */
  readonly fee: bigint;
  /** The time at which the call ended, or its process crashed. */
  endedAt?: number;
  /** Whether the call threw `RepeatedPayment`. */
  isRepeat?: boolean;
}

export interface ViewReport extends Pick<PaymentView, "id" | "status" | "amount" | "recipients"> {
  readonly by: string;
  readonly store: string;
  readonly actions: readonly string[];
  /** The same watcher's previous view. */
  readonly previous: Pick<PaymentView, "status" | "amount"> | undefined;
  /** A time that is not later than the start of the view's read. */
  readonly readAfter: number;
  /** The transactions that had left the store by that time. */
  readonly exposed: readonly Exposure[];
  /** The ledger's real block count when the view was shown. */
  readonly blockCount: bigint;
}

/** An order that a user sends with `wallet.review`. Without an app's key, each new entry of it has another id. */
export interface ReviewedOrder {
  readonly intent: TransferIntent;
  /** The payee's address code. */
  readonly to: string;
  readonly hasAppKey: boolean;
  readonly confirmations: Confirmation[];
  /** The ids for which the user has called `actions.cancel`. */
  readonly cancelledIds: Set<string>;
  readonly views: ViewReport[];
  /** Each wallet's statuses by id, and its history's `unfinished`, after every payment has ended. */
  readonly lists: {
    readonly by: string;
    readonly store: string;
    readonly statuses: ReadonlyMap<string, PaymentView["status"]>;
    readonly unfinished: readonly string[];
  }[];
}

/** A record of a run's requests and of the wallets' reports. The oracle compares it with the ledger after the run. */
export class History {
  /** The second orders that equal a keyless order, whose label is `key`. */
  readonly repeats: { readonly key: string; isConfirmed: boolean }[] = [];
  readonly requests: { readonly store: string; readonly intent: Intent }[] = [];
  readonly exposures: Exposure[] = [];
  readonly paid: PaidReport[] = [];
  readonly voids: VoidReport[] = [];
  readonly keyErrors: KeyErrorReport[] = [];
  readonly balances: BalanceReport[] = [];
  readonly reads: ReadReport[] = [];
  readonly summaries: SummaryReport[] = [];
  readonly forgeries: Forgery[] = [];
  readonly listings: Listing[] = [];
  readonly lookups: LookupReport[] = [];
  readonly reviewed: ReviewedOrder[] = [];
  /** The payments that form the run's series. */
  readonly series: TransferIntent[] = [];
  readonly authorizations: Authorization[] = [];
  /** The payments that were discarded while they waited for change, and were not requested again. */
  readonly discarded: TransferIntent[] = [];
  /** The idempotency keys that a wallet reported as cancelled. */
  readonly cancelled = new Set<string>();
  /** Maps each wallet-generated payment ID to the key of its intent. */
  readonly keysByPaymentId = new Map<string, string>();
  /** Violations that are evident without reading the ledger. */
  readonly violations: Violation[] = [];
  crashes = 0;
  readonly #attemptIds = new Map<Exposure, string>();

  /**
   * Returns the distinct intents that were requested with `key`. If `store` is set, only requests through that store
   * are included.
   */
  intentsOf(key: string, store?: string): Intent[] {
    const matching = this.requests.filter(
      (one) => one.intent.key === key && (store ?? one.store) === one.store,
    );
    return [...new Set(matching.map(({ intent }) => intent))];
  }

  /** Returns the intents that were requested through `store` for the payment with this ID. */
  intentsOfPayment(id: string | undefined, store: string): Intent[] {
    return id === undefined ? [] : this.intentsOf(this.keysByPaymentId.get(id) ?? id, store);
  }

  /** Returns whether a program has tried to cancel the payment with this key. */
  isCancelRequested(key: string): boolean {
    return this.requests.some(({ intent: { terms } }) => terms.kind === "cancellation" && terms.of === key);
  }

  /** Returns whether a transaction went to an offline signer. Its hash changes when the wallet adds the fee map digest. */
  isSignedOffline(fingerprint: string): boolean {
    return this.exposures.some((one) => one.fingerprint === fingerprint && !one.isSigned);
  }

  /** Returns the transaction with this attempt ID, if it has left a wallet. */
  findExposure(attemptId: string | undefined): Exposure | undefined {
    return this.exposures.find((one) => {
      const id =
        this.#attemptIds.get(one) ?? bytesToHex(one.signed ? txHash(one.signed) : txPrefixHash(one.prefix));
      this.#attemptIds.set(one, id);
      return id === attemptId;
    });
  }

  /** Records an exposure. Returns false if it was already recorded. */
  addExposure(store: string, prefix: TxPrefix, signed: Tx | undefined): boolean {
    const isSigned = signed !== undefined;
    const keyImages = isSigned ? keyImagesOf(signed.signature).map((keyImage) => bytesToHex(keyImage)) : [];
    const fingerprint = fingerprintOf(prefix);
    const isKnown = this.exposures.some(
      (one) => one.fingerprint === fingerprint && one.store === store && one.isSigned === isSigned,
    );
    if (!isKnown) this.exposures.push({ store, prefix, fingerprint, isSigned, signed, keyImages });
    return !isKnown;
  }
}
