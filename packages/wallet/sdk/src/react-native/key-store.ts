import { AccountError } from "@mobilecoin-ts/account/internal/error";
import { reasonOf, TaskQueue } from "@mobilecoin-ts/runtime";
import { checkOptions } from "../check-options.ts";
import { SdkError } from "../error.ts";
import { rejectExtraArguments } from "../known-fields.ts";
import type { SecureStoreLibrary } from "./peer-types.ts";
import { peers } from "./peers.ts";

export interface KeyStoreOptions {
  /** The name of the entry, which consists of letters, digits, `.`, `-` and `_`. Defaults to `wallet`. */
  readonly name?: string;
  /**
   * Whether reading the phrase requires biometric authentication. If it does, the system destroys the entry when the
   * user's enrolled biometrics change. The option applies when a phrase is first saved. To turn it on later, save the
   * phrase under a new `name`, and then delete the old entry. Defaults to false.
   */
  readonly requireAuthentication?: boolean;
  /** The module that accesses the Keychain or Keystore. Defaults to expo-secure-store. */
  readonly library?: SecureStoreLibrary;
}

/** Stores one recovery phrase. All methods throw SdkError `StoreUnavailable` if the device is locked or access is denied. */
export interface KeyStore {
  /**
   * Reads the recovery phrase.
   *
   * @returns The phrase, or undefined if none was saved or Android has lost all of the app's keys, as after a reinstall.
   * @throws `StoreDamaged` if a phrase was saved but the system can no longer decrypt it.
   * @example
   * ```ts
   * import { secureKeyStore } from "@mobilecoin-ts/client/react-native";
   *
   * const phrase = await secureKeyStore().load();
   * ```
   */
  load(): Promise<string | undefined>;
  /**
   * Saves a phrase, and verifies that it can be read back.
   *
   * Saving the same phrase again has no effect.
   *
   * @param phrase The recovery phrase.
   * @throws `AccountError` with the code `InvalidMnemonic` if the phrase is invalid. Its message names the mistake.
   * @throws `RecoveryPhraseExists` if a different phrase is stored.
   * @throws Any error from `load`.
   * @example
   * ```ts
   * import { secureKeyStore } from "@mobilecoin-ts/client/react-native";
   *
   * declare const mnemonic: string; // The recovery phrase.
   *
   * await secureKeyStore().save(mnemonic);
   * ```
   */
  save(phrase: string): Promise<void>;
  /**
   * Deletes the phrase.
   *
   * Without a backup, the account's funds are lost.
   *
   * @example
   * ```ts
   * import { secureKeyStore } from "@mobilecoin-ts/client/react-native";
   *
   * declare const hasConfirmedBackup: boolean;
   *
   * if (hasConfirmedBackup) await secureKeyStore().delete();
   * ```
   */
  delete(): Promise<void>;
}

/** Serializes all key stores, so that two concurrent calls to `save` cannot both find the entry empty. */
const queue = new TaskQueue();

/**
 * Returns a store for a recovery phrase in the iOS Keychain or under an Android Keystore key.
 *
 * The phrase does not move to other devices, so users must still write it down.
 *
 * There is no insecure fallback. On the web, every method throws `StoreUnavailable`, so use `browserKeyStore` there.
 *
 * @param options The entry's name, and whether reading it requires biometric authentication.
 * @returns The key store.
 * @example
 * ```ts
 * import { secureKeyStore } from "@mobilecoin-ts/client/react-native";
 *
 * const phrase = await secureKeyStore().load();
 * if (phrase === undefined) console.log("Offer to restore or create a wallet");
 * ```
 */
export function secureKeyStore(options?: KeyStoreOptions): KeyStore;
export function secureKeyStore(options: KeyStoreOptions = {}, ...extra: unknown[]): KeyStore {
  rejectExtraArguments("secureKeyStore(options)", extra, "put all options in one object");
  const { name = "wallet", requireAuthentication = false } = checkOptions("secureKeyStore", options, {
    name: "string",
    requireAuthentication: "boolean",
    library: "custom",
  });
  const withEntries = <T>(work: (phrase: Entry, marker: Entry) => Promise<T>) =>
    queue.run(async () => {
      const library = options.library ?? peers["expo-secure-store"]?.();
      if (library === undefined)
        throw new SdkError(
          "StoreUnavailable",
          "expo-secure-store is not available: install it, and run on iOS or Android; on the web, use browserKeyStore",
        );
      try {
        // The library returns null for an entry whose key was invalidated. The marker shows that it existed.
        return await work(
          entryOf(library, "mobilecoin-ts.phrase", name, requireAuthentication),
          entryOf(library, "mobilecoin-ts.marker", name, false),
        );
      } catch (cause) {
        if (cause instanceof SdkError || cause instanceof AccountError) throw cause;
        const message = `cannot access the key store (${reasonOf(cause)}): unlock the device, then retry`;
        throw new SdkError("StoreUnavailable", message, { cause, retryable: true });
      }
    });
  return {
    load: () => withEntries(load),
    save: async (value, ...extra: unknown[]) => {
      rejectExtraArguments(
        "save(phrase)",
        extra,
        "this key store has no password, so use `requireAuthentication`",
      );
      if (typeof value !== "string")
        throw new TypeError(`expected the recovery phrase to be a string, got ${typeof value}`);
      await withEntries(async (phrase, marker) => {
        const { requirePhrase } = await import("../key-store/require-phrase.ts");
        requirePhrase(value);
        const stored = await load(phrase, marker);
        if (stored === undefined) {
          await phrase.set(value);
          if ((await phrase.get()) !== value) throw new Error("the saved phrase cannot be read back");
        } else if (stored !== value) {
          const advice = "use another name, or delete the stored phrase after the user has backed it up";
          throw new SdkError(
            "RecoveryPhraseExists",
            `the key store holds a different recovery phrase: ${advice}`,
          );
        }
        await marker.set("1");
      });
    },
    delete: () =>
      withEntries(async (phrase, marker) => {
        await marker.delete();
        await phrase.delete();
      }),
  };
}

type Entry = ReturnType<typeof entryOf>;

function entryOf(
  library: SecureStoreLibrary,
  keychainService: string,
  name: string,
  requireAuthentication: boolean,
) {
  const options = {
    keychainService,
    requireAuthentication,
    keychainAccessible: library.WHEN_UNLOCKED_THIS_DEVICE_ONLY,
  };
  // Android also looks entries up by key alone, so the key must be unique across services.
  const key = `${keychainService}.${name}`;
  return {
    get: () => library.getItemAsync(key, options),
    set: (value: string) => library.setItemAsync(key, value, options),
    delete: () => library.deleteItemAsync(key, options),
  };
}

async function load(phrase: Entry, marker: Entry): Promise<string | undefined> {
  const value = await phrase.get();
  if (value !== null) return value;
  if ((await marker.get()) === null) return undefined;
  throw new SdkError(
    "StoreDamaged",
    "the system can no longer decrypt the saved recovery phrase, for example because the enrolled biometrics changed: delete it, and restore the wallet from its backup",
  );
}
