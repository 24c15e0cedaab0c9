/** The messages between a submission's reducer and its driver. Each effect results in one event. */
import type { Tx } from "@mobilecoin-ts/transaction";
import type { PaymentEvent, PaymentRecord } from "../journal/state.ts";
import type { Draft } from "../plan/drafter.ts";
import type { Intent } from "../plan/intent.ts";
import type { Response } from "./proposal.ts";
import type { Failure } from "./submission-state.ts";

/** A reason to stop sending a payment. */
export interface Setback extends Failure {
  /** The attempt that a node rejected, if that is the reason. */
  readonly rejectedId?: string | undefined;
}

export type Effect =
  /** Obtain the first transaction, by building it or from the journal. Results in `drafted` or `draftFailed`. */
  | { readonly type: "start" }
  /** Replace a transaction that can no longer land. Results in `drafted` or `draftFailed`. */
  | { readonly type: "rebuild"; readonly intent: Intent; readonly hasCollided: boolean }
  /** Replace a rejected transaction if the network's rules have changed. Results in `repaired` or `repairFailed`. */
  | { readonly type: "repair"; readonly intent: Intent; readonly setback: Setback }
  /** Results in `proposed`, or `aborted` if the journal has a stop. `count` is the number of earlier proposals of this transaction. */
  | { readonly type: "propose"; readonly tx: Tx; readonly count: number }
  /** Sync, and update the payment from the ledger. Results in `checked` or `checkFailed`. */
  | { readonly type: "check"; readonly setback?: Setback }
  /** Record that this submission also proposes the payment. Results in `joined`. */
  | { readonly type: "join" }
  /** Apply a journal event that may end the payment. Results in `stopped` or `stopFailed`. */
  | { readonly type: "stop"; readonly event: PaymentEvent; readonly setback: Setback }
  /** Read the payment's record again. Results in `reloaded`. */
  | { readonly type: "reload"; readonly setback: Setback };

export type SubmissionEvent =
  /** It is time to make progress. `stored` is the journal's record, if the payment is open. */
  | { readonly type: "stepped"; readonly stored: PaymentRecord | undefined }
  /** The last waiting caller has aborted. */
  | { readonly type: "cancelled"; readonly error: unknown }
  /** The journal has a new revision of the record. This event and `retried` can arrive during any effect. */
  | { readonly type: "recorded"; readonly record: PaymentRecord }
  /** A caller's retry supplies the options for later builds. */
  | { readonly type: "retried"; readonly intent: Intent }
  /** A caller's retry has replaced the pending transaction. */
  | { readonly type: "replaced"; readonly intent: Intent; readonly draft: Draft }
  /** `ticket` is set if the payment is now waiting. `hasCollided` means that an output key collision caused the build. */
  | {
      readonly type: "drafted";
      readonly draft: Draft;
      readonly ticket?: string;
      readonly hasCollided?: boolean;
    }
  | { readonly type: "draftFailed"; readonly error: unknown }
  | { readonly type: "repaired"; readonly draft: Draft | undefined; readonly setback: Setback }
  /** `isBlocked` means that another payment's change may provide the missing funds. */
  | { readonly type: "repairFailed"; readonly setback: Setback; readonly isBlocked: boolean }
  | { readonly type: "proposed"; readonly response: Response }
  /** `before` is the revision that was checked against the ledger. */
  | {
      readonly type: "checked";
      readonly before: PaymentRecord;
      readonly record: PaymentRecord;
      readonly setback?: Setback | undefined;
    }
  | { readonly type: "checkFailed"; readonly error: unknown; readonly setback?: Setback | undefined }
  | { readonly type: "joined"; readonly failure?: Failure }
  | {
      readonly type: "stopped";
      readonly event: PaymentEvent;
      readonly record: PaymentRecord;
      readonly setback: Setback;
    }
  | { readonly type: "stopFailed"; readonly event: PaymentEvent; readonly error: unknown }
  | { readonly type: "reloaded"; readonly setback: Setback }
  /** The caller's signal or the end of the payment interrupted the effect. */
  | { readonly type: "aborted" };
