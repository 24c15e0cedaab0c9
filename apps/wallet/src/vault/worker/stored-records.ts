import { bytesToHex, concat } from "@mobilecoin-ts/crypto";
import type { Store } from "@mobilecoin-ts/sdk";
import { VaultError } from "../error.ts";
import { isSameVault, type VaultIdentity } from "../identity.ts";

/** The record with the vault key, encrypted with the password. A vault exists if this record does. */
export const KEYRING = "keyring";

/** The record with the vault key, encrypted with a passkey's secret. It is never part of a backup. */
export const PASSKEY = "passkey";

/**
 * The record with a random id that changes whenever a vault is created, restored or saved. It is never backed up. Its
 * first bytes are the vault's origin, which changes only when a vault is created or restored.
 */
export const GENERATION = "generation";

/** The record with a random id that changes whenever an account is added. It is never backed up. */
export const REVISION = "revision";

/** Returns the revision of the accounts in `store`, or an empty string if it has none. */
export async function readRevision(store: Store): Promise<string> {
  return bytesToHex((await store.get(REVISION)) ?? new Uint8Array(0));
}

const ID_LENGTH = 16;

function randomId(): Uint8Array {
  return crypto.getRandomValues(new Uint8Array(ID_LENGTH));
}

/** Returns the origin in a generation id, or all zeros for a vault without one. */
function originOf(generation: Uint8Array | undefined): Uint8Array {
  return generation?.subarray(0, ID_LENGTH) ?? new Uint8Array(ID_LENGTH);
}

/** Returns a new generation id with the same origin as the vault in `records`. */
export function nextGeneration(records: StoredRecords): Uint8Array {
  return concat(originOf(records.get(GENERATION)), randomId());
}

/** Returns the origin of the vault in `store`. Network records store it, so its format must not change. */
export async function readOrigin(store: Store): Promise<VaultIdentity> {
  return [`${GENERATION} ${bytesToHex(originOf(await store.get(GENERATION)))}`];
}

/** The name prefix under which `SealedStore` quarantines damaged records. */
export const QUARANTINED = "damaged-";

/** A vault's encrypted records, by name. */
export type StoredRecords = ReadonlyMap<string, Uint8Array>;

/** Returns whether a record is encrypted with the vault key. */
function isSealed(name: string): boolean {
  return name !== KEYRING && name !== PASSKEY && name !== REVISION;
}

/** Returns the identity of the vault in `records`. */
export function identityOf(records: StoredRecords): VaultIdentity {
  return identity(records.get(KEYRING), records.get(GENERATION), [...records.keys()]);
}

/** Returns the identity of the vault in `store`, which is empty if there is none. */
export async function readIdentity(store: Store): Promise<VaultIdentity> {
  const keyring = await store.get(KEYRING);
  const generation = await store.get(GENERATION);
  return identity(keyring, generation, generation === undefined ? await store.names("") : []);
}

function identity(
  keyring: Uint8Array | undefined,
  generation: Uint8Array | undefined,
  names: readonly string[],
): VaultIdentity {
  if (keyring === undefined) return [];
  if (generation !== undefined) return [`${GENERATION} ${bytesToHex(generation)}`];
  return [`${KEYRING} ${bytesToHex(keyring)}`, ...names.filter(isSealed)];
}

/** Returns all records except quarantined ones. */
export async function readRecords(store: Store): Promise<StoredRecords> {
  for (;;) {
    const records = new Map<string, Uint8Array>();
    const names = await store.names("");
    for (const name of names) {
      const bytes = name.startsWith(QUARANTINED) ? undefined : await store.get(name);
      if (bytes !== undefined) records.set(name, bytes);
    }
    // Large records are split into parts that are renamed on each write, so retry if another tab changed one.
    if (String(await store.names("")) === String(names)) return records;
  }
}

/** Writes a vault to a store that has none, as a new generation, and returns its records. Throws `VaultExists`. */
export function writeRecords(
  store: Store,
  source: StoredRecords,
  generation = randomId(),
): Promise<StoredRecords> {
  const records = new Map(source).set(GENERATION, generation);
  return exclusively(async () => {
    if ((await store.get(KEYRING)) !== undefined) throw vaultExists();
    await removeRecords(store);
    for (const [name, bytes] of records) {
      if (name !== KEYRING) await store.update(name, () => bytes);
    }
    // Write the keyring last, so that an interruption does not leave a partial vault.
    await store.update(KEYRING, (current) => {
      // Another tab created a vault first.
      if (current !== undefined) throw vaultExists();
      return records.get(KEYRING);
    });
    return records;
  });
}

/** Erases the vault `target` from a store. Returns false, and changes nothing, if the store has a different vault. */
export function eraseRecords(store: Store, target: VaultIdentity): Promise<boolean> {
  return exclusively(async () => {
    const stored = await readIdentity(store);
    if (stored.length > 0 && !isSameVault(stored, target)) return false;
    await store.update(KEYRING, () => undefined);
    await removeRecords(store);
    return true;
  });
}

/** Runs `work` while no other tab is creating or erasing a vault, since both remove records in several steps. */
async function exclusively<T>(work: () => Promise<T>): Promise<T> {
  const locks = globalThis.navigator?.locks;
  return locks === undefined ? work() : await locks.request("mobilecoin-vault-records", work);
}

/** Removes all records except the keyring, including leftovers from an interrupted erase or restore. */
async function removeRecords(store: Store): Promise<void> {
  for (const name of await store.names("")) {
    if (name !== KEYRING) await store.update(name, () => undefined);
  }
}

export function vaultExists(): VaultError {
  return new VaultError("VaultExists", "a wallet already exists in this browser: unlock it");
}
