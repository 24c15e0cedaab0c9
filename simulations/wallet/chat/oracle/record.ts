/** Everything that the users did and saw in one run. The oracle judges it afterwards, against the ledger. */
import type { Conversation } from "@mobilecoin-ts/client";
import type { ChatAccount } from "../../world/parties.ts";

export type Property =
  /** `received` lacks a member's payment, or lists one wrongly. */
  | "wrongBooks"
  | "wrongPayees"
  | "paidTwice"
  /** A payment landed that no user confirmed, or that the loaded messages forbade. */
  | "unconfirmed"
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
}

/** A store, and the account that it holds. */
export interface Origin {
  readonly account: ChatAccount;
  readonly store: string;
}

/** A message as a chat wrote it. */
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
  /** The messages that the tab had loaded. */
  readonly messages: readonly Message[];
  readonly startedAt: number;
  /** The tick at which the call settled or its tab crashed. */
  endedAt: number;
}

/** A result of `read`. */
export interface View extends Origin {
  readonly by: string;
  readonly messages: readonly Message[];
  readonly conversation: Pick<Conversation, "bubbles" | "received" | "payees" | "isAddressShared">;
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
  readonly views: View[] = [];
  /** Groups of views with the same account and the same set of messages, after every payment has ended. */
  readonly comparisons: (readonly View[])[] = [];
  /** Each transaction that left a store. */
  readonly releases: { readonly store: string; readonly fingerprint: string; readonly at: number }[] = [];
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
    requests: 0,
    declines: 0,
    withdrawals: 0,
    cancellations: 0,
    retries: 0,
    repeatedKeys: 0,
    edited: 0,
    forwarded: 0,
    dropped: 0,
  };
  #ticks = 0;

  /** Returns a number that orders events, even within one instant of virtual time. */
  tick(): number {
    return ++this.#ticks;
  }
}
