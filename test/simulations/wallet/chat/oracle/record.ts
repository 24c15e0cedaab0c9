/** Everything that the users did and saw in one run. The oracle judges it afterwards, against the ledger. */
import type { Conversation } from "@mobilecoin-ts/client";
import type { CodedError } from "@mobilecoin-ts/runtime";
import type { Leg } from "../../oracle/read-ledger.ts";
import type { ChatAccount } from "../../world/parties.ts";

export type Review = Awaited<ReturnType<Conversation["review"]>>;

export type Property =
  /** `received` or `unattributed` lacks a payment, or lists one wrongly. */
  | "wrongBooks"
  /** Books that credit each id once have credited a payment twice, or to a user without the payer's keys. */
  | "wrongCredit"
  | "wrongPayees"
  | "paidTwice"
  /** A payment landed that no user confirmed, or that the loaded messages forbade. */
  | "unconfirmed"
  /** A payout's key can no longer pay its member, although it has neither paid nor been cancelled. */
  | "stuck"
  /** A closed chat reported that a payment continues, but that payment neither landed nor had a bubble. */
  | "droppedSilently"
  /** A review offered to pay a request again without a warning. */
  | "unwarned"
  | "falsePaid"
  | "falseFailed"
  /** A bubble contradicts the messages and the ledger in another way. */
  | "wrongBubble"
  | "forgeryAccepted"
  | "unequalBubbles"
  | "announcedEarly"
  | "unannounced"
  | "unequalTraffic"
  | "neverEnds"
  | "unexpectedError";

export interface Violation {
  readonly property: Property;
  readonly message: string;
}

export interface Message {
  readonly id: string;
  readonly author: string;
  readonly text: string;
  /** The address that the server reports for the author of an unsigned message. */
  readonly address?: string | undefined;
}

/** A store, the account that it holds, and the user id under which it chats. */
export interface Origin {
  readonly user: string;
  readonly account: ChatAccount;
  readonly store: string;
}

/** A message as an app sent it. */
interface Original extends Origin {
  readonly room: string;
  readonly text: string;
  /** The ledger's block count when the message left the chat. */
  readonly blockCount: bigint;
}

/** A call of `confirm`. */
export interface Confirmation extends Origin {
  readonly room: string;
  readonly to: string;
  readonly value: bigint;
  readonly tokenId: bigint;
  /** The room's messages when the call started, and at each later read during the call. */
  readonly loaded: (readonly Message[])[];
  readonly startedAt: number;
  /** The tick at which the call settled or its tab crashed. */
  endedAt: number;
}

/** A call that returns a review. */
export interface ReviewCall extends Origin {
  readonly value: bigint;
  readonly startedAt: number;
  /** The ledger's block count when the call started. */
  readonly startBlocks: bigint;
  /** The ledger's block count when the call settled. */
  readonly endBlocks: bigint;
  readonly result: Pick<Review, "isPaid" | "warning"> | CodedError<string>;
}

/** A chat that was closed while `confirm` was running. */
export interface Closing extends Origin {
  readonly value: bigint;
  /** The error with which `confirm` rejected. */
  readonly error: CodedError<string>;
  /** The tab's process. If it crashes, a payment that was not stored yet is lost with it. */
  readonly process: { readonly isDead: boolean };
}

/** A call of `read`. */
interface Read {
  readonly store: string;
  readonly messages: readonly Message[];
  readonly startedAt: number;
  /** The tick at which the call resolved, or infinity if it never did. */
  endedAt: number;
}

/** A result of `read`. */
export interface View extends Origin {
  readonly by: string;
  readonly messages: readonly Message[];
  readonly conversation: Pick<
    Conversation,
    "bubbles" | "received" | "unattributed" | "payees" | "isAddressShared"
  >;
  readonly startedAt: number;
  /** The wallet's block count before the read. */
  readonly syncedBlocks: bigint;
  /** The ledger's block count after the read. */
  readonly ledgerBlocks: bigint;
}

export class ChatRecord {
  readonly violations: Violation[] = [];
  readonly originals: Original[] = [];
  readonly confirmations: Confirmation[] = [];
  readonly reviews: ReviewCall[] = [];
  readonly closings: Closing[] = [];
  /** The last attempt of each payout, after every payment had ended, with the error that stopped it. */
  readonly lastRetries: (Origin & {
    readonly value: bigint;
    readonly error: CodedError<string> | undefined;
  })[] = [];
  /** The store of each tab that was opened. It shows which users have which keys. */
  readonly origins: Origin[] = [];
  readonly reads: Read[] = [];
  readonly views: View[] = [];
  /** Groups of views with the same account and the same set of messages, after every payment has ended. */
  readonly comparisons: (readonly View[])[] = [];
  /** Each transaction that left a store. */
  readonly releases: {
    readonly store: string;
    readonly fingerprint: string;
    readonly outputs: readonly Leg[];
    readonly at: number;
  }[] = [];
  /** The app's idempotency key for each amount that has one. Every order has its own amount, which identifies it. */
  readonly appKeys = new Map<bigint, string>();
  readonly lostStores = new Set<string>();
  /** The network calls of two devices that differ only in whether they receive messages. */
  readonly traffic: { readonly informed: string[]; readonly uninformed: string[] } = {
    informed: [],
    uninformed: [],
  };
  readonly counts = {
    crashes: 0,
    lostStores: 0,
    replacedWallets: 0,
    restoredPhrases: 0,
    workerTabs: 0,
    unsignedMessages: 0,
    copiedAddresses: 0,
    requests: 0,
    declines: 0,
    withdrawals: 0,
    cancellations: 0,
    retries: 0,
    repeatedKeys: 0,
    edited: 0,
    deletedWithdrawals: 0,
    forwarded: 0,
    dropped: 0,
  };
  #ticks = 0;

  /** Returns a number that orders events, even within one instant of virtual time. */
  tick(): number {
    return ++this.#ticks;
  }
}
