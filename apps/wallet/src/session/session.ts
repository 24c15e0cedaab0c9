import type {
  Balance,
  Counterparty,
  EnclaveCheck,
  Network,
  Payment,
  SwapOffer,
  Token,
} from "@mobilecoin-ts/sdk";
import { findToken } from "@mobilecoin-ts/sdk/internal/values";
import type { FromWorker, PageWallet } from "@mobilecoin-ts/sdk/worker";
import type { ReadonlySignal } from "@preact/signals";
import type { Rate, RateSource } from "../network/rates/rate.ts";
import type { Contact } from "../vault/records/contact-records.ts";
import type { Vault, VaultAccount } from "../vault/vault.ts";

/** The state of an unlocked wallet. Screens read its signals and call its methods. It does no rendering. */
export interface Session {
  readonly vault: Vault;
  /** The current network. `chooseNetwork` selects a different one for the next reload. */
  readonly network: Network;
  readonly accounts: ReadonlySignal<readonly VaultAccount[]>;
  /** Reloads the list after the vault's accounts change. */
  readonly refreshAccounts: () => Promise<void>;
  /** The selected account, shown in every section of the app. */
  readonly account: ReadonlySignal<OpenAccount>;
  /** The accounts that are being synced, by id. Unselected accounts open in the background. For names, use `accounts`. */
  readonly openAccounts: ReadonlySignal<ReadonlyMap<string, OpenAccount>>;
  /** Opens the accounts that are not open yet, and returns all that could be opened. */
  readonly openAll: () => Promise<readonly OpenAccount[]>;
  readonly chooseAccount: (id: string) => Promise<void>;
  /** Syncs an account from the start after its chain was replaced or reverted. Throws the vault's and the store's errors. */
  readonly resync: (id: string) => Promise<void>;
  readonly people: Contacts;
  readonly notes: Notes;
  readonly settings: Settings;
  readonly disclosures: Disclosures;
  /** The latest attestation check of each enclave that the wallet uses, newest first. */
  readonly enclaves: ReadonlySignal<readonly EnclaveCheck[]>;
  /** The exchange rate, or undefined unless the user has set a source and it responds. */
  readonly rate: ReadonlySignal<Rate | undefined>;
  readonly lock: () => Promise<void>;
}

/** An account and its wallet, kept in sync while the session is open. */
export interface OpenAccount extends VaultAccount {
  /** The full SDK wallet: quotes, payments, gifts, merging and requests. */
  readonly wallet: PageWallet;
  /** The receiving address, as a printable code. */
  readonly code: string;
  readonly view: ReadonlySignal<AccountView>;
  /** Returns whether any tab has resynced the account since `wallet` was opened. */
  readonly isSuperseded: () => boolean;
  /** Syncs immediately, and resumes a stopped scan. */
  readonly refresh: () => Promise<void>;
  /** Pauses a long scan until `refresh` is called or the account is reopened. Progress is preserved. */
  readonly pauseScan: () => void;
  /** Acknowledges all payments sent by other devices so far, so that they are not reported again. */
  readonly acceptElsewhere: () => Promise<void>;
  /** Extends the view's history to the account's first entry. `historyState` reports the result. */
  readonly loadHistory: () => Promise<void>;
  readonly payments: Payments;
  readonly offers: {
    /** Returns the user's open swap offers, oldest first. Throws the same errors as `wallet.sync`. */
    list(): Promise<readonly SwapOffer[]>;
    /** Returns the offers that were open at the last sync, without using the network. */
    listSynced(): Promise<readonly SwapOffer[]>;
  };
}

/** Actions on an account's payments. Their status is in `AccountView.payments`. */
export interface Payments {
  /** The attempt to send each payment that is running in any tab, or else this tab's latest one, by payment id. */
  readonly attempts: ReadonlySignal<ReadonlyMap<string, SendAttempt>>;
  /** Adds a payment to the view, if the journal has it. */
  read(id: string): Promise<void>;
  /** Runs a call that sends the payment `id`, and updates the view before returning its result or throwing its error. */
  track<T>(id: string, send: () => Promise<T>): Promise<T>;
  /** Works like `track` for a prepared payment, but leaves it unsent if the network is unreachable. */
  send<T>(id: string, submit: () => Promise<T>): Promise<T>;
  /** Hides an unsent payment from the outbox of every tab while a device signs it. Returns a release function. */
  hold(id: string): Promise<() => Promise<void>>;
  /** Cancels a payment that has not been sent, without a fee. Throws the same errors as `wallet.discard`. */
  discard(id: string): Promise<void>;
  /** Stops every tab from sending a payment, without the network, a signer or a fee. Throws if the stop was not stored. */
  stop(id: string): Promise<void>;
  /**
   * Sends the cancellation of a payment that may still be confirmed, and resolves once a node has accepted it or the ledger
   * has decided. Throws the same errors as `wallet.cancel`, and the vault's errors.
   */
  cancel(id: string, maxFee: bigint): Promise<void>;
  /** Removes a payment from the outbox if the wallet has stopped sending it. Does nothing for other payments. */
  dismiss(id: string): Promise<void>;
}

export interface SendAttempt {
  /** The start time, in Unix milliseconds. */
  readonly startedAt: number;
  readonly isRunning: boolean;
  /** The error that ended the attempt, if any. It says nothing about whether funds moved. */
  readonly error: unknown;
}

/** The sync status of the displayed data. */
export type SyncStatus =
  /** The network has not responded since the account was opened. Any data shown is cached. */
  | { readonly state: "loading" }
  /** The scan has covered `blocks` out of `of` blocks. View-only accounts can only be synced by scanning. */
  | { readonly state: "reading" | "stopped"; readonly blocks: bigint; readonly of: bigint }
  | { readonly state: "current" }
  /** The services are `behind` blocks behind the network. */
  | { readonly state: "lagging"; readonly behind: bigint }
  /** The network is unreachable. The data shown is cached. */
  | { readonly state: "offline"; readonly since: Date; readonly error: unknown };

export interface AccountView {
  readonly syncStatus: SyncStatus;
  /** The block that the view reflects, or undefined if no data is available yet. */
  readonly blockIndex: bigint | undefined;
  /** The time of the last successful sync. */
  readonly asOf: Date | undefined;
  /** The balances by token id, excluding unclaimed gifts. The map keeps its identity until the account changes. */
  readonly balances: ReadonlyMap<bigint, Balance>;
  /** The loaded part of the history, newest first. Screens that need all of it call `useWholeHistory`. */
  readonly history: readonly HistoryEntry[];
  /** Whether `history` has all entries, has only the newest ones, or could not be read. */
  readonly historyState: "complete" | "partial" | "failed";
  /** Whether the last attempt to update the account's records in the vault failed. */
  readonly hasUnsavedRecords: boolean;
  /** The payments in the SDK's journal, by id, without their cancellations. Older confirmed payments may be missing. */
  readonly payments: ReadonlyMap<string, PagePayment>;
  /** The unsent and pending payments, and until the user dismisses them, those that failed or had a cancellation. */
  readonly outbox: readonly PagePayment[];
  /**
   * The payments sent by another device with the same recovery phrase since this device started tracking, newest first.
   */
  readonly madeElsewhere: readonly HistoryEntry[];
}

/** A wallet payment as seen from the page. */
export type PagePayment = FromWorker<Payment> & {
  /** Whether the user asked to cancel the payment. Unlike the SDK's field, it stays true if the payment is then paid. */
  readonly isCancelRequested: boolean;
  /** Whether that request was a discard. Unlike a stopped payment, a discarded one leaves the outbox when it expires. */
  readonly wasDiscarded?: boolean;
  /** The status of the transaction that cancels the payment. It may be missing once that is confirmed. */
  readonly cancellation?: Payment["status"] | undefined;
};

/** The user-facing kind of a history entry. */
export type EntryCategory =
  | "received"
  | "sent"
  | "selfTransfer"
  | "incomplete"
  | "merged"
  | "giftCreated"
  | "giftClaimed"
  | "giftCanceled"
  | "giftReceived"
  | "swapped"
  | "offerCanceled"
  | "paymentCanceled"
  | "fee";

/** One history entry. */
export type HistoryEntry = {
  readonly blockIndex: bigint;
  /** The block's timestamp in Unix seconds, if known. */
  readonly time: bigint | undefined;
  readonly tokenId: bigint;
  /** The amount in smallest units, without the fee. */
  readonly amount: bigint;
  readonly counterparty: Counterparty | undefined;
  readonly paymentRequestId?: bigint;
  /** The id of the entry in the SDK's history. */
  readonly id: string;
  /** The entry's ids in exports. See `listPositions`. */
  readonly positions: readonly string[];
  /** The signed effect on the balance of a second token, such as the amount that a swap returned after the fee. */
  readonly proceeds: { readonly value: bigint; readonly tokenId: bigint } | undefined;
  /** Whether the wallet has yet to verify that the payees received this payment. */
  readonly isPending: boolean;
  /** Whether the counterparty is one of the user's accounts. `name` is then that account's name. */
  readonly isTransfer: boolean;
  /** The counterparty's address as a code, if this device paid it or it is a contact's. A memo has only its hash. */
  readonly address: string | undefined;
  readonly category: EntryCategory;
  /** The signed effect on the displayed balance, excluding the fee. A gift leaves the balance when it is created. */
  readonly change: bigint;
  /** The network fee that the account paid, or that a claim deducted from its gift. It is 0 if it is unknown. */
  readonly fee: bigint;
  /** The contact, identified by a signed memo or by the address that was paid. */
  readonly person: Contact | undefined;
  /** The user's name for the counterparty. Without a `person`, it rests on an unverified claim in the memo. */
  readonly name: string | undefined;
  /** The key of the entry's note. Unlike `id`, it is unique across accounts and networks. */
  readonly noteKey: string;
  /** The other keys under which the entry has a note, such as its payment's id. Editing the note clears them. */
  readonly otherNoteKeys: readonly string[];
  /** The user's note, stored on this device and in its backups. */
  readonly note: string | undefined;
  /** The note of the user's own gift, which is stored in the ledger. */
  readonly giftNote?: string | undefined;
  /** The wallet's id for the payment, if this device sent it. */
  readonly paymentId: string | undefined;
} & (
  | { readonly kind: "received"; readonly subaddressIndex?: bigint | undefined }
  | { readonly kind: "sent"; readonly recipients: number }
);

export interface Contacts {
  /** The contacts, sorted by name. */
  readonly all: ReadonlySignal<readonly Contact[]>;
  /**
   * Adds a contact. Throws `SdkError`, `AccountError` or `RangeError` if the code does not yield an address, and
   * `PersonKnownError` if the address is already saved.
   */
  readonly add: (person: Pick<Contact, "name" | "code"> & Partial<Contact>) => Promise<Contact>;
  readonly change: (
    id: string,
    change: Partial<Pick<Contact, "name" | "isVerified" | "note">>,
  ) => Promise<void>;
  readonly remove: (id: string) => Promise<void>;
  /** Looks up a contact by short address hash, in hex. */
  readonly byAddressHash: (hash: string) => Contact | undefined;
}

/** The user's notes, keyed by `HistoryEntry.noteKey` or payment id, and address names, keyed by `noteOfAddress`. */
export interface Notes {
  readonly all: ReadonlySignal<ReadonlyMap<string, string>>;
  readonly set: (id: string, note: string) => Promise<void>;
}

export interface SettingValues {
  /** The minutes of inactivity before the wallet locks, or 0 to never lock. */
  readonly lockAfterMinutes: number;
  /**
   * The amount at or above which a payment requires the password, in token 0's smallest unit. Undefined disables the
   * prompt.
   */
  readonly passwordThreshold: bigint | undefined;
  /** Whether balances are masked with dots until tapped. */
  readonly hidesBalances: boolean;
  /** The exchange rate source. No rates are requested unless it is set. */
  readonly rates: RateSource | undefined;
}

export interface Settings {
  readonly values: ReadonlySignal<SettingValues>;
  readonly change: (change: Partial<SettingValues>) => Promise<void>;
}

/** A record that another party learned something from an action by the user or the wallet. */
export interface Disclosure {
  readonly at: Date;
  readonly action:
    | "sync"
    | "pay"
    | "createGift"
    | "inspectGift"
    | "claimGift"
    | "cancelGift"
    | "createOffer"
    | "takeOffer"
    | "cancelOffer"
    | "merge"
    | "rates";
  /** The party: a server's host, `recipient`, or `ledger` for public information. */
  readonly who: string;
  /** The number of occurrences since `at`, for repeated actions. */
  readonly times: number;
}

/** The disclosure log. The action and party of an entry determine what was disclosed. */
export interface Disclosures {
  /** The entries, newest first. Repeated actions have one entry per day. */
  readonly all: ReadonlySignal<readonly Disclosure[]>;
  readonly note: (action: Disclosure["action"], who: string) => void;
  readonly clear: () => Promise<void>;
}

/** Returns a token's symbol and decimals. A network cannot redefine MOB or eUSD. Unknown tokens are displayed in smallest units. */
export function tokenOf(network: Network, id: bigint): Token {
  return findToken(id, network) ?? { id, symbol: `T${id}`, decimals: 0 };
}
