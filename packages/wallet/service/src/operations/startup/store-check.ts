/**
 * Checks that a service could start on a store, without changing that store. The previous release can therefore still
 * open it after a rejected start, and a standby does not first notice a wrong setting during a failover.
 */
import { equalBytes } from "@mobilecoin-ts/crypto";
import type { Store } from "@mobilecoin-ts/sdk";
import { PostgresError } from "@mobilecoin-ts/service/postgres";
import { readApiKeys } from "../../guard/api-keys.ts";
import { type ApiKeyOptions, needsStoredKey, requireApiKey } from "../../guard/startup-key.ts";
import { WalletServiceError } from "../../model/error.ts";
import { WalletDatabase } from "../../storage/database/wallet-database.ts";
import { KEYRING_NAME, unlockKeyring } from "../../storage/keyring.ts";
import { StrictRecords } from "../../storage/strict-records.ts";
import { type StoreLocation, useStore, walletServiceExists } from "../backup/maintenance.ts";

export interface StoreCheckOptions extends ApiKeyOptions {
  readonly passphrase: string;
}

export class StoreCheck {
  readonly #options: StoreCheckOptions;
  /** The last keyring that was unlocked, because deriving its key takes half a second. */
  #unlocked: { readonly keyring: Uint8Array; readonly secret: Uint8Array } | undefined;

  constructor(options: StoreCheckOptions) {
    this.#options = options;
  }

  /**
   * Checks the passphrase and the API keys.
   *
   * @throws WalletServiceError `ApiKeyRequired`, `WrongPassphrase`, `StoreTooNew`, `StoreDamaged`; the store's errors
   */
  async run(store: Pick<Store, "get">): Promise<void> {
    const keyring = await store.get(KEYRING_NAME);
    if (keyring === undefined) return requireApiKey(this.#options);
    if (this.#unlocked === undefined || !equalBytes(keyring, this.#unlocked.keyring))
      this.#unlocked = { keyring, secret: await unlockKeyring(keyring, this.#options.passphrase) };
    if (!needsStoredKey(this.#options)) return;
    const records = new StrictRecords(openReadOnly(store), this.#unlocked.secret);
    requireApiKey(this.#options, await readApiKeys(records));
  }

  /**
   * Runs the check on a directory or database, unless the options already decide that the service may start. It
   * creates nothing, and another service may be using the store. Throws the same errors as `run`.
   *
   * @param isStandby Whether to skip a database that is unusable. A standby repeats the check before it takes the lease.
   */
  async requireApiKey(location: StoreLocation, isStandby = false): Promise<void> {
    if (!needsStoredKey(this.#options)) return;
    try {
      if (!(await walletServiceExists(location))) return requireApiKey(this.#options);
      if (typeof location === "string") return await useStore(location, (store) => this.run(store));
      await using database = new WalletDatabase(location.databaseUrl);
      await this.run(database);
    } catch (error) {
      if (!(isStandby && error instanceof PostgresError)) throw error;
    }
  }
}

function openReadOnly(store: Pick<Store, "get">): Store {
  // Reading a record writes only to quarantine a damaged one.
  const reject = () =>
    Promise.reject(
      new WalletServiceError(
        "StoreDamaged",
        "the stored API keys are damaged: restore the store from a backup",
      ),
    );
  return { get: (name) => store.get(name), update: reject, names: reject, close: async () => {} };
}
