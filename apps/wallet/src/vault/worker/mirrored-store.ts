import { TaskQueue } from "@mobilecoin-ts/runtime";
import type { Store } from "@mobilecoin-ts/sdk";
import { isSameVault, type VaultIdentity } from "../identity.ts";
import {
  eraseRecords,
  GENERATION,
  identityOf,
  nextGeneration,
  readIdentity,
  readRecords,
  type StoredRecords,
  vaultExists,
  writeRecords,
} from "./stored-records.ts";
import { withTimeout } from "./with-timeout.ts";

/** An in-memory copy of a vault's encrypted records. */
export interface VaultCopy {
  readonly records: StoredRecords;
  /** Whether the browser no longer stores this vault. */
  readonly isCleared: boolean;
}

/**
 * The browser's store, plus an in-memory copy of the vault's encrypted records.
 *
 * Invariant: a running tab never loses an account, and never accepts an older password or weaker security settings,
 * without the user's explicit decision. The copy therefore follows only the generation that it was read from. Once that
 * is gone, all reads and writes use the copy, and nothing passes between it and the store except through `save`.
 */
export class MirroredStore implements Store {
  readonly #store: Store;
  readonly #queue = new TaskQueue();
  #copy: Map<string, Uint8Array> | undefined;
  #isCleared = false;
  #onChange: (copy: VaultCopy | undefined) => void = () => {};

  constructor(store: Store) {
    this.#store = withTimeout(store);
  }

  get(name: string): Promise<Uint8Array | undefined> {
    return this.#read(
      () => this.#store.get(name),
      (copy) => copy.get(name)?.slice(),
    );
  }

  names(prefix: string): Promise<readonly string[]> {
    return this.#read(
      () => this.#store.names(prefix),
      (copy) => [...copy.keys()].filter((name) => name.startsWith(prefix)).sort(),
    );
  }

  update(name: string, change: Parameters<Store["update"]>[1]): Promise<Uint8Array | undefined> {
    return this.#queue.run(async () => {
      const copy = await this.#copyIfCleared();
      const next = copy ? change(copy.get(name)?.slice()) : await this.#store.update(name, change);
      // The copy now differs from those in other tabs, so erasing one of them must not discard it.
      copy?.set(GENERATION, nextGeneration(copy));
      if (next === undefined) this.#copy?.delete(name);
      else this.#copy?.set(name, next.slice());
      this.#report();
      return next;
    });
  }

  close(): Promise<void> {
    return this.#store.close();
  }

  /** Starts mirroring, or updates the copy with the changes that other tabs have made. */
  mirror(): Promise<void> {
    return this.#queue.run(async () => {
      if (this.#isCleared) return;
      const records = await readRecords(this.#store);
      if ((await this.#copyIfCleared()) === undefined) this.#useStore(records);
    });
  }

  /** Erases the vault `target` from memory and from the browser's store. A different stored vault is left alone. */
  erase(target: VaultIdentity): Promise<void> {
    return this.#queue.run(async () => {
      await eraseRecords(this.#store, target);
      this.#useStore(undefined);
    });
  }

  /** Erases the vault `target` to make room for a new one. Throws `VaultExists` if a different vault is in the way. */
  makeRoom(target: VaultIdentity): Promise<void> {
    return this.#queue.run(async () => {
      if (this.#copy !== undefined && !isSameVault(identityOf(this.#copy), target)) throw vaultExists();
      if (!(await eraseRecords(this.#store, target))) throw vaultExists();
      this.#useStore(undefined);
    });
  }

  /** Waits for earlier requests, checks the browser's store, and returns whether the vault exists only in memory. */
  async isCleared(): Promise<boolean> {
    const copy = await this.#queue.run(async () => (this.#isCleared ? undefined : this.#copy));
    // This check runs every few seconds, so it reads outside the queue, where it cannot delay a payment.
    if (copy === undefined || isSameVault(identityOf(copy), await this.#readIdentity()))
      return this.#isCleared;
    return this.#queue.run(async () => (await this.#copyIfCleared()) !== undefined);
  }

  /** Passes the copy to `onChange` whenever it changes, before the call that changed it returns. */
  watch(onChange: (copy: VaultCopy | undefined) => void): void {
    this.#onChange = onChange;
  }

  /** Takes over the copy of a previous worker. Discards it only if the browser's store is confirmed to have the vault. */
  adopt({ records, isCleared }: VaultCopy): Promise<void> {
    return this.#queue.run(async () => {
      // An unreadable store counts as cleared, so the copy is kept and the user is warned.
      const stored = isCleared ? [] : await readIdentity(this.#store).catch(() => []);
      this.#isCleared = !isSameVault(identityOf(records), stored);
      this.#copy = this.#isCleared ? new Map(records) : undefined;
      this.#report();
    });
  }

  /** Writes the copy back to the browser's store. Throws `VaultExists` if that now contains any vault. */
  save(): Promise<void> {
    return this.#queue.run(async () => {
      const copy = await this.#copyIfCleared();
      if (copy !== undefined) this.#useStore(await writeRecords(this.#store, copy, nextGeneration(copy)));
    });
  }

  #useStore(records: StoredRecords | undefined): void {
    this.#copy = records && new Map(records);
    this.#isCleared = false;
    this.#report();
  }

  #report(): void {
    this.#onChange(this.#copy && { records: this.#copy, isCleared: this.#isCleared });
  }

  #read<T>(fromStore: () => Promise<T>, fromCopy: (copy: StoredRecords) => T): Promise<T> {
    return this.#queue.run(async () => {
      if (this.#copy !== undefined && this.#isCleared) return fromCopy(this.#copy);
      // Check after reading, so that a result from a store that was just cleared is never returned.
      const stored = fromStore();
      await Promise.allSettled([stored]);
      const copy = await this.#copyIfCleared();
      return copy === undefined ? stored : fromCopy(copy);
    });
  }

  #readIdentity(): Promise<VaultIdentity> {
    // Clearing the storage fails the request that is in progress, so retry once.
    return readIdentity(this.#store).catch(() => readIdentity(this.#store));
  }

  async #copyIfCleared(): Promise<Map<string, Uint8Array> | undefined> {
    if (this.#copy === undefined) return undefined;
    if (!this.#isCleared) {
      const stored = await this.#readIdentity();
      this.#isCleared = !isSameVault(identityOf(this.#copy), stored);
      if (this.#isCleared) this.#report();
    }
    return this.#isCleared ? this.#copy : undefined;
  }
}
