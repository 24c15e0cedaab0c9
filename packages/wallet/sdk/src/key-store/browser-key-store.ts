/**
 * The phrase is a single record, and each write checks the current record in the same transaction. Tabs therefore cannot
 * overwrite each other's phrase, and an interrupted write leaves either the old record or the new one.
 */

import { checkOptions } from "../check-options.ts";
import { SdkError } from "../error.ts";
import { rejectExtraArguments } from "../known-fields.ts";
import { indexedDbStore } from "../store/indexed-db-store.ts";
import type { Store } from "../store/store.ts";
import { MIN_PASSWORD_LENGTH } from "./password-problem.ts";

/**
 * Stores one recovery phrase, encrypted with a password. All methods throw SdkError `StoreUnavailable` if the browser
 * blocks storage.
 */
export interface BrowserKeyStore {
  /**
   * Checks whether a phrase is stored, without requiring the password.
   *
   * @returns True if a phrase is stored, even if it is damaged.
   * @example
   * ```ts
   * import { browserKeyStore } from "@mobilecoin-ts/client/worker";
   *
   * console.log((await browserKeyStore().exists()) ? "Unlock" : "Restore or create a wallet");
   * ```
   */
  exists(): Promise<boolean>;
  /**
   * Decrypts the recovery phrase.
   *
   * @param password The password with which the phrase was saved.
   * @returns The phrase, or undefined if none was saved.
   * @throws `WrongPassword` if the password does not decrypt the phrase.
   * @throws `StoreDamaged` if the stored record is corrupt.
   * @throws `StoreTooNew` if a newer version of the SDK wrote the record.
   * @example
   * ```ts
   * import { browserKeyStore } from "@mobilecoin-ts/client/worker";
   *
   * declare const password: string;
   *
   * const phrase = await browserKeyStore().load(password);
   * ```
   */
  load(password: string): Promise<string | undefined>;
  /**
   * Saves a phrase under a password.
   *
   * It never overwrites a phrase, even if two tabs save concurrently. Saving the same phrase with the same password
   * again has no effect. It accepts weak passwords, so check a new one with `findPasswordProblem` first.
   *
   * @param phrase The recovery phrase.
   * @param password A password of at least 8 characters. It cannot be reset.
   * @throws `AccountError` with the code `InvalidMnemonic` if the phrase is invalid. Its message names the mistake.
   * @throws `RecoveryPhraseExists` if the stored phrase or its password differs.
   * @throws `StoreDamaged` if the stored record is corrupt.
   * @throws `StoreTooNew` if a newer version of the SDK wrote the record.
   * @throws `RangeError` if the text is longer than 512 bytes, or the password has fewer than 8 characters.
   * @example
   * ```ts
   * import { browserKeyStore } from "@mobilecoin-ts/client/worker";
   *
   * declare const mnemonic: string; // The recovery phrase.
   * declare const password: string;
   *
   * await browserKeyStore().save(mnemonic, password);
   * ```
   */
  save(phrase: string, password: string): Promise<void>;
  /**
   * Encrypts the stored phrase with a new password.
   *
   * @param current The password with which the phrase is stored.
   * @param next The new password, of at least 8 characters.
   * @throws `StoreUnavailable` if no phrase is stored, or if another tab changes it during the call.
   * @throws `RangeError` if the new password has fewer than 8 characters.
   * @throws Any error from `load`.
   * @example
   * ```ts
   * import { browserKeyStore } from "@mobilecoin-ts/client/worker";
   *
   * declare const password: string;
   * declare const newPassword: string;
   *
   * await browserKeyStore().changePassword(password, newPassword);
   * ```
   */
  changePassword(current: string, next: string): Promise<void>;
  /**
   * Deletes the phrase, without requiring the password.
   *
   * Without a backup, the account's funds are lost, so ask the user to confirm.
   *
   * @example
   * ```ts
   * import { browserKeyStore } from "@mobilecoin-ts/client/worker";
   *
   * if (confirm("Have you written down your recovery phrase?")) await browserKeyStore().delete();
   * ```
   */
  delete(): Promise<void>;
}

const RECORD = "keyring";
/** Phrases are padded with zeros to this number of bytes, because their length reveals information about their words. */
const PADDED_LENGTH = 512;

/**
 * Returns a password-protected store for a recovery phrase in IndexedDB.
 *
 * Browsers can clear their storage, so users must still write the phrase down.
 *
 * It encrypts the phrase with Argon2id and AES-256-GCM, as the web wallet does, and loads that code on first use.
 *
 * @param options The phrase's name.
 * @returns The key store.
 * @example
 * ```ts
 * import { browserKeyStore } from "@mobilecoin-ts/client/worker";
 *
 * async function unlock(password: string, askToRestoreOrCreate: () => Promise<string>) {
 *   // The browser may have evicted a wallet, so let the user choose instead of creating one.
 *   return (await browserKeyStore().load(password)) ?? askToRestoreOrCreate();
 * }
 * ```
 */
export function browserKeyStore(options?: {
  /** The name that distinguishes this phrase from the origin's others. Defaults to `wallet`. */
  readonly name?: string;
}): BrowserKeyStore;
export function browserKeyStore(
  options: Parameters<typeof browserKeyStore>[0] = {},
  ...extra: unknown[]
): BrowserKeyStore {
  rejectExtraArguments("browserKeyStore(options)", extra, "put all options in one object");
  const { name = "wallet" } = checkOptions("browserKeyStore", options, { name: "string" });
  return createKeyStore(indexedDbStore(`mobilecoin-ts.phrase.${name}`));
}

/** Returns a key store whose record is in `store`. */
export function createKeyStore(store: Store): BrowserKeyStore {
  return {
    exists: async () => (await store.get(RECORD)) !== undefined,
    async load(password) {
      const stored = await store.get(RECORD);
      return stored && decrypt(stored, password);
    },
    async save(phrase, password) {
      requireString("recovery phrase", phrase);
      const { requirePhrase } = await import("./require-phrase.ts");
      requirePhrase(phrase);
      const sealed = await encrypt(phrase, password);
      const stored = await store.update(RECORD, (existing) => existing ?? sealed);
      try {
        if (stored !== undefined && (await decrypt(stored, password)) === phrase) return;
      } catch (error) {
        if (!(error instanceof SdkError && error.code === "WrongPassword")) throw error;
      }
      throw new SdkError(
        "RecoveryPhraseExists",
        "the key store already holds a recovery phrase: unlock it, or delete it after the user has backed it up",
      );
    },
    async changePassword(current, next) {
      const stored = await store.get(RECORD);
      if (stored === undefined)
        throw new SdkError("StoreUnavailable", "the key store is empty: save a recovery phrase first");
      const sealed = await encrypt(await decrypt(stored, current), next);
      await store.update(RECORD, (latest) => {
        if (latest?.join() === stored.join()) return sealed;
        throw new SdkError("StoreUnavailable", "another tab has changed the key store: unlock it again");
      });
    },
    async delete() {
      await store.update(RECORD, () => undefined);
    },
  };
}

async function encrypt(phrase: string, password: string): Promise<Uint8Array> {
  requireString("password", password);
  if ([...password].length < MIN_PASSWORD_LENGTH) {
    throw new RangeError(`the password is too short: use at least ${MIN_PASSWORD_LENGTH} characters`);
  }
  const bytes = new TextEncoder().encode(phrase);
  if (bytes.length > PADDED_LENGTH || bytes.includes(0)) {
    throw new RangeError(`invalid recovery phrase: expected at most ${PADDED_LENGTH} bytes of text`);
  }
  const padded = new Uint8Array(PADDED_LENGTH);
  padded.set(bytes);
  const { HASH_COST, sealSecret } = await import("./keyring.ts");
  return sealSecret(padded, password, HASH_COST);
}

async function decrypt(record: Uint8Array, password: string): Promise<string> {
  requireString("password", password);
  const { openSecret } = await import("./keyring.ts");
  const padded = await openSecret(record, password, PADDED_LENGTH);
  return new TextDecoder("utf-8", { ignoreBOM: true }).decode(padded.filter((byte) => byte !== 0));
}

function requireString(name: string, value: unknown): void {
  if (typeof value !== "string")
    throw new TypeError(`expected the ${name} to be a string, got ${typeof value}`);
}
