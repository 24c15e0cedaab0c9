import { bytesToHex } from "@mobilecoin-ts/crypto";
import {
  keyImagesOf,
  type Tx,
  type TxOut,
  type TxPrefix,
  type TxSummaryReport,
} from "@mobilecoin-ts/transaction";
import type { Intent } from "./intent.ts";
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
  | "maskReuse"
  | "keystreamReuse"
  | "wrongBalance"
  | "hiddenFunds"
  | "wrongSummary"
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
  /** The key images, in hex. Empty if the transaction is unsigned. */
  readonly keyImages: readonly string[];
}

/** A status that a wallet reported. A lookup by key can refer to any of the intents that were requested under that key. */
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
  /** The transactions that had left the wallet's store before the call that returned the report. */
  readonly exposed: readonly Exposure[];
}

/** An `IdempotencyKeyReused` or `IdempotencyKeyContested` error, or the status "undecided". */
export interface KeyErrorReport {
  readonly by: string;
  readonly key: string;
  readonly code: string;
  /**
   * Whether the key had been requested with other terms. `sameStore` means through the same store, and `anywhere` means
   * on any device.
   */
  readonly otherTerms: "none" | "anywhere" | "sameStore";
  /** The intent of the call that failed, or undefined for a status. */
  readonly intent: Intent | undefined;
  readonly isViewOnly: boolean;
  readonly usesFog: boolean;
  /** The number of blocks that the wallet had fully scanned when the call started, or 0 for a stored status. */
  readonly fullyScanned: bigint;
}

export interface BalanceReport {
  readonly by: string;
  readonly blockCount: bigint;
  /** The balances, keyed by token ID. */
  readonly totals: ReadonlyMap<bigint, bigint>;
  /** Global indices of the outputs that the totals are based on, spent or not. */
  readonly verified: ReadonlySet<bigint>;
  readonly unverified: ReadonlySet<bigint>;
  /** The number of blocks for which the wallet claims to know all outputs, including outputs that Fog cannot find. */
  readonly fullyScanned: bigint;
}

export interface SummaryReport {
  readonly prefix: TxPrefix;
  readonly report: TxSummaryReport;
}

/** A transaction that the view-key holder created to interfere with an idempotency key. */
export interface Forgery {
  readonly key: string;
  readonly tx: Tx;
  /** The output that imitates the payment's lock. */
  readonly lock: TxOut;
  /** Whether it copies outputs that the account really built. */
  readonly isReplay: boolean;
}

/** The requests of a run and the wallets' reports, which the oracle compares with the ledger afterwards. */
export class History {
  readonly requests: { readonly store: string; readonly intent: Intent }[] = [];
  readonly exposures: Exposure[] = [];
  readonly paid: PaidReport[] = [];
  readonly voids: VoidReport[] = [];
  readonly keyErrors: KeyErrorReport[] = [];
  readonly balances: BalanceReport[] = [];
  readonly summaries: SummaryReport[] = [];
  readonly forgeries: Forgery[] = [];
  /** The intent keys of payments whose IDs the wallet chose. */
  readonly keysByPaymentId = new Map<string, string>();
  /** Violations that are evident without reading the ledger. */
  readonly violations: Violation[] = [];
  crashes = 0;

  /** Returns the distinct intents that were requested under `key`, optionally through one store only. */
  intentsOf(key: string, store?: string): Intent[] {
    const matching = this.requests.filter(
      (one) => one.intent.key === key && (store ?? one.store) === one.store,
    );
    return [...new Set(matching.map(({ intent }) => intent))];
  }

  /** Records an exposure. Returns false if it was already recorded. */
  addExposure(store: string, prefix: TxPrefix, signed: Tx | undefined): boolean {
    const isSigned = signed !== undefined;
    const keyImages = isSigned ? keyImagesOf(signed.signature).map((keyImage) => bytesToHex(keyImage)) : [];
    const fingerprint = fingerprintOf(prefix);
    const isKnown = this.exposures.some(
      (one) => one.fingerprint === fingerprint && one.store === store && one.isSigned === isSigned,
    );
    if (!isKnown) this.exposures.push({ store, prefix, fingerprint, isSigned, keyImages });
    return !isKnown;
  }
}
