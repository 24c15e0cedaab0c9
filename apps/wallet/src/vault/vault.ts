import type { Network, RestorableOutputs, ScanPlan } from "@mobilecoin-ts/sdk";
import type { DeviceAddress } from "@mobilecoin-ts/sdk/ledger-device";
import type { PageWallet, PageWalletOptions } from "@mobilecoin-ts/sdk/worker";
import type { DeviceGate } from "./device-gate.ts";
import type { VaultIdentity } from "./identity.ts";

/** The block at which an account's scans start. On any other chain, they start at the default block. */
export interface ScanStart {
  readonly chainId: string;
  readonly firstBlock: bigint;
}

export interface VaultAccount {
  readonly id: string;
  readonly name: string;
  /** The creation time, in Unix milliseconds. */
  readonly createdAt: number;
  /** The time at which the user last verified the recovery phrase, in Unix milliseconds. */
  readonly provenAt?: number;
  /**
   * Whether the vault has only the account's view keys. The spend key and phrase stay with an offline signer, which
   * signs payments via files, or on a Ledger device.
   */
  readonly isWatched?: boolean;
  /** Whether a Ledger device signs the account's payments. Implies `isWatched`. */
  readonly isLedgerDevice?: boolean;
  /** The account's index on its Ledger device. */
  readonly deviceAccountIndex?: number;
  /** The number of words in the phrase. Legacy root entropy accounts have 16 groups of four digits instead. */
  readonly wordCount: number;
  readonly scanStart?: ScanStart;
}

export interface NewAccount {
  readonly name: string;
  readonly scanStart?: ScanStart | undefined;
  /**
   * A recovery phrase in any common format, 64 hex digits of root entropy, or a view key file for a view-only account.
   * Defaults to a new phrase.
   */
  readonly words?: string;
  /** Whether to reject anything other than a view key file. */
  readonly isViewOnly?: boolean;
  /** Whether `words` is the result of `readDeviceKeys`. */
  readonly isLedgerDevice?: boolean;
  /** The account index that was passed to `readDeviceKeys`. Defaults to 0. */
  readonly deviceAccountIndex?: number;
}

/** The keys and settings of a new account. */
export type AccountSource = Omit<NewAccount, "name">;

/** Selects an account on a Ledger device. */
export interface DeviceKeysRequest {
  /** Defaults to 0. */
  readonly accountIndex?: number;
  /** The Fog service of the account's address. Signing it briefly exposes the spend key to this browser. */
  readonly fog?: Network["fog"];
}

/** The mistake in an invalid recovery phrase. Positions are 1-based. */
export type PhraseMistake =
  /** `near` lists the words that the user may have meant, most likely first. */
  | { readonly type: "unknownWord"; readonly position: number; readonly near: readonly string[] }
  /** Phrases have 12, 15, 18, 21 or 24 words. */
  | { readonly type: "length"; readonly count: number }
  /** The input resembles root entropy, but is not 64 hex digits. `count` is its number of characters. */
  | { readonly type: "rootEntropy"; readonly count: number }
  /** All words are valid, but the checksum does not match. Any one of these corrections would fix it. */
  | {
      readonly type: "checksum";
      /** The positions of words that may have been swapped with the next word. */
      readonly swapped: readonly number[];
      readonly mistaken: readonly { readonly position: number; readonly near: string }[];
    };

export type PhraseReading =
  /** Root entropy has no checksum, so it is valid even if it contains a typo. */
  | { readonly isValid: true; readonly words: readonly string[]; readonly isRootEntropy?: true }
  | { readonly isValid: false; readonly words: readonly string[]; readonly mistake: PhraseMistake };

/** The public part of a passkey that unlocks the vault. */
export interface Passkey {
  readonly credentialId: Uint8Array;
  /** The PRF input, from which the authenticator derives the secret. */
  readonly salt: Uint8Array;
}

/** A change made by this tab or another tab in this browser. */
export type VaultChange =
  | { readonly type: "accounts" }
  /** User data of the given kind changed, or of any kind if `kind` is omitted. */
  | { readonly type: "data"; readonly kind?: string }
  /** The password or passkey changed. */
  | { readonly type: "keys" }
  /**
   * Locking the vault in one tab locks it in all tabs. Tabs discard their copies of the `erased` vault, and the wallet
   * stores too if `removesStores` is set.
   */
  | { readonly type: "locked"; readonly erased?: VaultIdentity; readonly removesStores?: true }
  /** `isStorageCleared` changed, or a vault that exists only in memory was unlocked. */
  | { readonly type: "storage" };

/** The options for opening a wallet. The vault supplies the account, store and worker. */
export interface VaultWalletOptions extends Omit<PageWalletOptions, "account" | "store" | "worker"> {
  /** Provides the device for a Ledger account. Without it, the wallet is view-only. */
  readonly deviceGate?: DeviceGate;
  /** The number of times that the account was resynced on this network. Each resync starts a new store. */
  readonly resyncCount?: bigint | undefined;
}

/**
 * The accounts and user data in this browser, encrypted with a password. Keys never leave the vault's worker. Methods
 * throw `VaultError`, and those that need keys throw `Locked` until the vault is unlocked.
 */
export interface Vault {
  /** Whether the vault is unlocked in this tab. */
  readonly isOpen: boolean;
  exists(): Promise<boolean>;
  /** Creates an unlocked vault with no accounts. Throws `VaultExists` if there already is one. */
  create(password: string): Promise<void>;
  /** Unlocks the vault. Throws `WrongPassphrase` or `NoVault`. */
  unlock(password: string): Promise<void>;
  /** Verifies the password while the vault is unlocked. Throws `WrongPassphrase`. */
  confirm(password: string): Promise<void>;
  /** Clears the keys from memory and closes all wallets, in every tab of this browser. */
  lock(): Promise<void>;
  /**
   * Removes the unlocked vault's accounts and user data from storage and from every tab. Other generations are kept.
   * Unless another vault has replaced this one, it also deletes all wallet stores, including those that `makeRoom` left.
   */
  erase(): Promise<void>;
  /** Identifies the vault that `unlock` would open. Works while the vault is locked. */
  identity(): Promise<VaultIdentity>;
  /** Identifies the creation or restore that the vault comes from. Unlike `identity`, it survives cleared storage. */
  origin(): Promise<VaultIdentity>;
  /** Returns a value that changes whenever an account is added. Works while the vault is locked. */
  revision(): Promise<string>;
  /**
   * Erases the vault `target` so that another can be created. It needs no password, so users who forgot theirs can
   * restore from their recovery phrases. The accounts' wallet stores remain and are reused after a restore. Throws
   * `VaultExists`, and changes nothing, if this browser now has a different vault, or `AccountsChanged` if an
   * account was added since `revision` was read.
   */
  makeRoom(target: VaultIdentity, revision: string): Promise<void>;

  /** Returns the passkey that unlocks the vault, if any. Works while the vault is locked. */
  passkey(): Promise<Passkey | undefined>;
  /** Lets a passkey unlock the vault, replacing any previous one. `secret` is its PRF output. Throws `WrongPassphrase`. */
  addPasskey(password: string, passkey: Passkey, secret: Uint8Array): Promise<void>;
  removePasskey(): Promise<void>;
  /** Unlocks the vault. Methods that take a password still require it. Throws `WrongPasskey`. */
  unlockWithPasskey(secret: Uint8Array): Promise<void>;

  /**
   * Whether the browser deleted the vault while it was unlocked. The vault then works from an encrypted copy in this
   * tab's memory, which survives locking but not a reload.
   */
  readonly isStorageCleared: boolean;
  /** Updates `isStorageCleared`, since browsers do not notify a page when they delete its data. */
  checkStorage(): Promise<void>;
  /**
   * Writes the in-memory copy and the wallet's `localStorage` values back to storage. Throws `VaultExists` if any vault
   * was stored meanwhile, even another copy of this one.
   */
  saveToStorage(): Promise<void>;

  /** Returns the mnemonic word list. */
  wordList(): Promise<readonly string[]>;
  /** Parses a recovery phrase in any common format, or locates the mistake in it. */
  readPhrase(text: string): Promise<PhraseReading>;

  /** Returns the accounts in the order they were added. */
  accounts(): Promise<readonly VaultAccount[]>;
  /** Returns an account's default address on a network as a printable code, without opening its wallet. */
  addressOf(id: string, network: Pick<Network, "fog">): Promise<string>;
  /** Returns the view key file of a Ledger device's account. Works while the vault is locked. Throws `SdkError`. */
  readDeviceKeys(gate: DeviceGate, request?: DeviceKeysRequest): Promise<string>;
  /** Returns how a Ledger device displays the address that `addressOf` returns. */
  describeDeviceAddress(id: string, network: Pick<Network, "fog">): Promise<DeviceAddress>;
  /** Runs the SDK's `planScan`. Works while the vault is locked. */
  planScan(network: Network, since: string, signal: AbortSignal): Promise<ScanPlan>;
  /** Stores an account's scan start, which applies to wallets that are opened afterwards. */
  setScanStart(id: string, start: ScanStart): Promise<void>;
  /** Runs the SDK's `listRestorableOutputs` for an account. */
  listRestorableOutputs(id: string, network: Network): Promise<RestorableOutputs>;
  /** Adds an account. Throws `AccountExists`, `NameTaken`, `InvalidPhrase` or `UnsupportedAccountIndex`. */
  addAccount(account: NewAccount): Promise<VaultAccount>;
  /** Renames an account. Throws `NameTaken` or `UnknownAccount`. */
  renameAccount(id: string, name: string): Promise<void>;
  /** Removes an account, and its wallet stores unless the vault exists only in memory. Throws `WrongPassphrase`. */
  removeAccount(id: string, password: string): Promise<void>;
  /** Returns the recovery phrase for display. Throws `WrongPassphrase`. */
  words(id: string, password: string): Promise<string>;
  /**
   * Returns whether the given words match the recovery phrase, and records the time if they do.
   *
   * @param words at least three words, keyed by 1-based position
   */
  checkWords(id: string, words: ReadonlyMap<number, string>): Promise<boolean>;
  /** Changes the password and removes the passkey. Throws `WrongPassphrase` if `old` is incorrect. */
  changePassword(old: string, next: string): Promise<void>;

  /** Reads user data such as contacts: JSON values, `bigint` and `Uint8Array`. Returns undefined if there is none. */
  read(kind: string): Promise<unknown>;
  /**
   * Replaces the stored value, or removes it if `value` is undefined. Use `update` if the new value depends on the old
   * one.
   */
  write(kind: string, value: unknown): Promise<void>;
  /**
   * Updates user data atomically across all tabs in this browser.
   *
   * @param change returns the new value. It may be called more than once.
   * @returns the stored value after the update
   */
  update(kind: string, change: (current: unknown) => unknown): Promise<unknown>;
  /** Subscribes to changes. Returns an unsubscribe function. */
  watch(listener: (change: VaultChange) => void): () => void;

  /**
   * Exports all accounts and user data as one file, encrypted with the current password. Works while the vault is
   * locked.
   */
  backup(): Promise<Uint8Array>;
  /**
   * Creates the vault from a backup, whose password becomes the vault's password. If the vault is already unlocked,
   * merges in the missing accounts and items instead, except for settings. Throws `WrongPassphrase` or `InvalidBackup`.
   */
  restore(file: Uint8Array, password: string): Promise<void>;

  /** Opens an account's wallet. Call `close` on it as with any other wallet. */
  openWallet(id: string, options: VaultWalletOptions): Promise<PageWallet>;
  /** Returns the id of an open wallet's store. It changes whenever the store, and with it the journal, is lost or replaced. */
  readStoreId(wallet: PageWallet): Promise<string>;
}
