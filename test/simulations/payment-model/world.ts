/** The state of the model. All of it is immutable data, so the search can compare and fork it. */
import type { BlockIndex, Tx, TxOut } from "@mobilecoin-ts/transaction";
import type { PaymentRecord } from "../../../packages/wallet/sdk/src/payments/journal/state.ts";
import type { DraftRequest } from "../../../packages/wallet/sdk/src/payments/plan/drafter.ts";
import type { Intent } from "../../../packages/wallet/sdk/src/payments/plan/intent.ts";
import type { LockChoice } from "../../../packages/wallet/sdk/src/payments/plan/lock-layout.ts";
import type { Effect } from "../../../packages/wallet/sdk/src/payments/submit/effects.ts";
import type { SubmissionState } from "../../../packages/wallet/sdk/src/payments/submit/submission-state.ts";
import type { Request } from "./requests.ts";

export interface World {
  readonly blocks: readonly Block[];
  /** Every transaction that a wallet has stored. They are numbered in the order of building. */
  readonly transactions: readonly Transaction[];
  /** The store of each device. */
  readonly stores: readonly Store[];
  /** The contents with which the first device's store can be replaced, once. An empty backup is a lost store. */
  readonly backup: Store | undefined;
  readonly processes: readonly Process[];
  /** The requests that a wallet has reported as paid, and those that it has reported as cancelled. */
  readonly reported: { readonly paid: readonly Request[]; readonly cancelled: readonly Request[] };
}

export interface Block {
  readonly index: BlockIndex;
  readonly author: "wallet" | "otherPayment" | "observer" | "viewKeyHolder" | "stranger";
  /** The number of the transaction, if the author is a wallet. */
  readonly transaction?: number;
  /** The device that built the transaction, if the author is a wallet. */
  readonly device?: number;
  readonly outputs: readonly TxOut[];
  readonly keyImages: readonly Uint8Array[];
}

export interface Transaction {
  readonly request: Request;
  readonly device: number;
  readonly tx: Tx;
  /** The public keys that a third party can take from it: its locks and its payee's output. */
  readonly targets: Readonly<Record<string, Uint8Array>>;
  /** The position of its lock in the key's sequence of locks. */
  readonly generation: number;
  /** The transactions of its series that its wallet had found in the ledger. */
  readonly predecessors: readonly number[];
  /** Whether a node or the caller has a copy. From then on, it may land at any time, or never. */
  readonly isReleased: boolean;
}

export interface Store {
  /** The journal, by payment id. */
  readonly records: Readonly<Record<string, PaymentRecord>>;
  /** The oracle's notes about this store. A backup includes them, and the product never reads them. */
  readonly audit: Audit;
}

export interface Audit {
  /** The transactions that were stored in this store. */
  readonly stored: readonly number[];
  /** The transactions that were released through this store. */
  readonly released: readonly number[];
  /** The requests that a caller has made since the store last reported them as unpaid. */
  readonly requested: readonly Request[];
  /**
   * The keys that a caller has stopped or barred. A stop is lifted when a call that started after it reopens the payment,
   * provided that no transaction from this store can still land.
   */
  readonly stops: Readonly<Record<string, "stopped" | "barred" | undefined>>;
  /** A transaction that was proposed although its key was in `stops`. */
  readonly proposedAfterStop?: number;
}

export interface Command {
  readonly method:
    | "pay"
    | "prepare"
    | "submit"
    | "discard"
    | "export"
    | "stop"
    | "cancel"
    | "cancelKey"
    | "resumeCancel";
  readonly request: Request;
}

export interface Process {
  readonly device: number;
  /** The calls that the application has yet to make, one after another. A crash does not affect them. */
  readonly script: readonly Command[];
  readonly call?: Call | undefined;
  /** The running submissions, by payment id. */
  readonly submissions: Readonly<Record<string, Submission | undefined>>;
  /** The last attempt that this process built for each open payment. */
  readonly built: Readonly<Record<string, string | undefined>>;
  /** The memory of `SeriesLocks`. */
  readonly positions?: ReadonlyMap<string, number> | undefined;
}

export interface Call extends Command {
  /** The payment that the call sends. For `cancel` and `cancelKey`, that is the cancellation. */
  readonly intent: Intent;
  /** The call's next step, or `submission` while it waits for one. */
  readonly next: "read" | "submission" | "discard" | "examine" | Build;
  /** Whether the call has stored its own transaction or wait. After that, it is no longer a new request. */
  readonly isSpent?: boolean;
  /** The oracle's note that the key was stopped during this call. */
  readonly isStopped?: boolean;
}

export interface Submission {
  readonly state: SubmissionState;
  /** The effect in progress, or undefined between steps. */
  readonly effect?: Effect | undefined;
  /** The journal write that completes the effect. Other processes can act between the effect's reads and this write. */
  readonly write?: "submit" | "queue" | Build | undefined;
  readonly isAborted?: boolean | undefined;
}

/** A transaction whose lock has been selected, but that is not stored yet. */
export interface Build {
  readonly intent: Intent;
  readonly request: DraftRequest;
  readonly choice: LockChoice;
  readonly input: number;
  readonly predecessors: readonly number[];
}

export const EMPTY_STORE: Store = {
  records: {},
  audit: { stored: [], released: [], requested: [], stops: {} },
};

/** Returns a process that has just started, and has only its script. */
export function startProcess({ device, script }: Pick<Process, "device" | "script">): Process {
  return { device, script, submissions: {}, built: {} };
}

/** Adds an item to a set that is stored as a sorted list. */
export function include<Item>(set: readonly Item[], item: Item): readonly Item[] {
  return set.includes(item) ? set : [...set, item].sort();
}
