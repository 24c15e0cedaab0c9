import { systemRandom } from "@mobilecoin-ts/curve";
import { SealedStore, type Store } from "@mobilecoin-ts/sdk";
import { VaultError } from "../error.ts";
import { GUESS_COST, type GuessCost, openKey, sealKey } from "./keyring.ts";

/** The name of the only record that is not itself sealed. A vault exists if this record does. */
const KEYRING = "keyring";

/** The name prefix under which `SealedStore` quarantines damaged records. */
const PUT_ASIDE = "damaged-";

/** The sealed records of an unlocked vault. */
export interface VaultRecords {
  /**
   * A store that leaves damaged records in place and throws `Damaged` when they are needed, because accounts cannot be
   * recreated.
   */
  readonly strict: SealedStore;
  /** A store that overwrites damaged records. */
  readonly lenient: SealedStore;
}

/** A vault's store and its lock. Methods throw `VaultError`, or `SdkError` from the store. */
export class VaultLock {
  readonly #store: Store;
  readonly #cost: GuessCost;
  #records: VaultRecords | undefined;

  constructor(store: Store, cost: GuessCost = GUESS_COST) {
    this.#store = store;
    this.#cost = cost;
  }

  async exists(): Promise<boolean> {
    return (await this.#store.get(KEYRING)) !== undefined;
  }

  /** Creates and unlocks the vault. Throws `VaultExists`. */
  async create(passphrase: string): Promise<void> {
    await this.#requireNone();
    await this.#clear();
    const key = systemRandom(32);
    await this.#place(await sealKey(key, passphrase, this.#cost));
    this.#records = recordsIn(this.#store, key);
  }

  /** Unlocks the vault. Throws `NoVault` or `WrongPassphrase`. */
  async unlock(passphrase: string): Promise<void> {
    const key = await openKey(await this.#keyring(), passphrase);
    this.#records ??= recordsIn(this.#store, key);
  }

  /** Verifies the password. Throws `WrongPassphrase`. */
  async confirm(passphrase: string): Promise<void> {
    await openKey(await this.#keyring(), passphrase);
  }

  /** Changes the password, rewriting only the keyring. Throws `WrongPassphrase` if `current` is incorrect. */
  async changePassphrase(current: string, next: string): Promise<void> {
    const seen = await this.#keyring();
    const keyring = await sealKey(await openKey(seen, current), next, this.#cost);
    await this.#store.update(KEYRING, () => keyring);
  }

  /** The vault's records. Throws `Locked` if the vault is locked. */
  get records(): VaultRecords {
    if (this.#records === undefined) throw new VaultError("Locked", "the wallet is locked");
    return this.#records;
  }

  get isOpen(): boolean {
    return this.#records !== undefined;
  }

  /** Returns all stored records, still encrypted. */
  async copy(): Promise<ReadonlyMap<string, Uint8Array>> {
    await this.#keyring();
    for (;;) {
      const copied = new Map<string, Uint8Array>();
      const names = await this.#store.names("");
      for (const name of names) {
        const bytes = name.startsWith(PUT_ASIDE) ? undefined : await this.#store.get(name);
        if (bytes !== undefined) copied.set(name, bytes);
      }
      // Large records are split into parts that are renamed on each write, so retry if another tab changed one.
      if (String(await this.#store.names("")) === String(names)) return copied;
    }
  }

  /** Creates and unlocks the vault from the result of `copy`. Throws `VaultExists` or `WrongPassphrase`. */
  async paste(copied: ReadonlyMap<string, Uint8Array>, passphrase: string): Promise<void> {
    await this.#requireNone();
    const keyring = copied.get(KEYRING) ?? new Uint8Array(0);
    const key = await openKey(keyring, passphrase);
    await this.#clear();
    for (const [name, bytes] of copied) {
      if (name !== KEYRING) await this.#store.update(name, () => bytes);
    }
    // Write the keyring last, so that an interrupted restore does not leave a partial vault.
    await this.#place(keyring);
    this.#records = recordsIn(this.#store, key);
  }

  /** Removes all stored data. No password is required. */
  async erase(): Promise<void> {
    this.#records = undefined;
    await this.#store.update(KEYRING, () => undefined);
    await this.#clear();
  }

  async #requireNone(): Promise<void> {
    if (await this.exists()) throw vaultExists();
  }

  async #keyring(): Promise<Uint8Array> {
    const keyring = await this.#store.get(KEYRING);
    if (keyring === undefined) throw new VaultError("NoVault", "no wallet exists in this browser yet");
    return keyring;
  }

  async #place(keyring: Uint8Array): Promise<void> {
    await this.#store.update(KEYRING, (current) => {
      // Another tab created a vault first.
      if (current !== undefined) throw vaultExists();
      return keyring;
    });
  }

  /** Removes all records except the keyring, including leftovers from an interrupted `erase` or `paste`. */
  async #clear(): Promise<void> {
    for (const name of await this.#store.names("")) {
      if (name !== KEYRING) await this.#store.update(name, () => undefined);
    }
  }
}

function recordsIn(store: Store, secret: Uint8Array): VaultRecords {
  const update: Store["update"] = async (name, change) => {
    if (name.startsWith(PUT_ASIDE)) {
      throw new VaultError(
        "Damaged",
        "the browser lost part of the wallet's data: restore from a backup or the recovery phrase",
      );
    }
    return store.update(name, change);
  };
  const strict: Store = {
    get: (name) => store.get(name),
    names: (prefix) => store.names(prefix),
    close: () => store.close(),
    update,
  };
  return { strict: new SealedStore({ store: strict, secret }), lenient: new SealedStore({ store, secret }) };
}

function vaultExists(): VaultError {
  return new VaultError("VaultExists", "a wallet already exists in this browser: unlock it");
}
