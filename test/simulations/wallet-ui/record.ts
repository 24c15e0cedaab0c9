/** The record of one walk: what the users did and what the wallet showed. The oracle compares it with the ledger. */

export type AccountName = "alice" | "savings" | "bob";

/** A browser profile. The laptop has two tabs and two accounts, and shares the `alice` account with the phone. After the walk, a spare device restores every account. */
export type DeviceName = "laptop" | "phone" | "bob" | "spare";

export type TokenSymbol = "MOB" | "eUSD";

/** An account as one device holds it. */
export interface Actor {
  readonly device: DeviceName;
  readonly account: AccountName;
}

/**
 * A transaction that a user started to enter. `amount` is a decimal that identifies it in the ledger. Only the
 * operations on one gift or offer, and payments to different accounts, share an amount.
 * An offer gives `amount` eUSD in exchange for `amount` MOB.
 */
export type Intent = Actor & { readonly amount: string } & (
    | { readonly kind: "pay"; readonly to: AccountName }
    | { readonly kind: "takeOffer"; readonly maker: Actor }
    | { readonly kind: "createGift" | "claimGift" | "cancelGift" | "cancelOffer" }
  );

/** Something that appeared on a screen. Amounts are decimals. */
export type Sighting =
  | { readonly type: "status"; readonly id: string; readonly status: string; readonly amount: string }
  | {
      readonly type: "balance";
      readonly account: AccountName;
      readonly token: string;
      readonly amount: string;
    }
  | { readonly type: "alarm"; readonly account: AccountName };

export type WalkEvent = { readonly device: DeviceName; readonly tab: string } & (
  | Sighting
  /** The user started to enter a transaction, or confirmed it. */
  | {
      readonly type: "start" | "confirm";
      readonly intent: Intent;
      /** The payment's id, if the review has one. */
      readonly id?: string | undefined;
      /** The fee in MOB that the review showed, if the network's fee has changed. */
      readonly fee?: string | undefined;
    }
  /** The user sent or canceled a payment that was shown as not sent. */
  | { readonly type: "sendNow" | "cancel"; readonly id: string }
  /** Any other action. It appears only in the trace. */
  | { readonly type: "action"; readonly text: string }
);

interface ActivityRow {
  readonly blockIndex: number;
  /** The kind of entry, according to its label. */
  readonly category: string | undefined;
  readonly token: string;
  /** The amount, which starts with a sign if the row shows one. */
  readonly amount: string;
}

/** An account's exported statement after the walk. Amounts and fees are decimals. */
export interface Statement extends Actor {
  readonly rows: readonly { readonly token: string; readonly amount: string; readonly fee: string }[];
}

/** An account's screens after the walk, when the device is online and no payment is pending. */
export interface FinalView extends Actor {
  readonly balances: Readonly<Record<string, string>>;
  readonly activity: readonly ActivityRow[];
  /** The ids of the payments that Home lists as needing attention. */
  readonly outbox: readonly string[];
}

/** Formats an event as a line of the trace. */
export function describeEvent(event: WalkEvent): string {
  return `${event.tab.padEnd(9)} ${detailsOf(event)}`;
}

export function describeIntent(intent: Intent): string {
  const recipient = intent.kind === "pay" ? ` to ${intent.to}` : "";
  return `${intent.kind} ${intent.amount} by ${intent.account} on ${intent.device}${recipient}`;
}

function detailsOf(event: WalkEvent): string {
  switch (event.type) {
    case "status":
      return `  shows ${event.status} for ${event.id} (${event.amount})`;
    case "balance":
      return `  shows ${event.amount} ${event.token} in ${event.account}`;
    case "alarm":
      return `  shows the theft alarm for ${event.account}`;
    case "start":
    case "confirm":
      return `${event.type} ${describeIntent(event.intent)}`;
    case "sendNow":
    case "cancel":
      return `${event.type} ${event.id}`;
    case "action":
      return event.text;
  }
}
