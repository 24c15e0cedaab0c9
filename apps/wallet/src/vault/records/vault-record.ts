/**
 * Every record is parsed before it is saved, so the vault never stores what its reader rejects. A change with an invalid
 * value fails, and leaves the record as it was.
 */
import { formatJson, mapped, readJson, type Shape, u64 } from "@mobilecoin-ts/documents";
import { type ReadonlySignal, type Signal, signal } from "@preact/signals";
import type { Vault } from "../vault.ts";
import { repairRecord } from "./repair-record.ts";

/** The vault methods that a record needs. */
export type VaultData = Pick<Vault, "read" | "update"> & Partial<Pick<Vault, "watch">>;

/** The record types that exist once in a vault. */
type SharedType =
  "settings" | "people" | "notes" | "disclosures" | "offer-disclosures" | "dismissed recovery scans";
/** The record types that exist once for each account or network. */
type ScopedType = "tracking" | "gifts" | "requests" | "intents" | "archive" | "network";

/** Every record type. `vault-record.test.ts` compiles only if it has random values for each one. */
export type RecordType = SharedType | ScopedType;

/** The name under which a record is stored. */
export type RecordKind = SharedType | `${ScopedType} ${string}`;

/** The schema for a timestamp, stored as Unix milliseconds. */
export const moment: Shape<Date> = mapped(
  u64,
  (ms) => new Date(Number(ms)),
  (date) => BigInt(date.getTime()),
);

/** Returns the string to store for a record. Throws `DocumentError` if the reader would reject that string. */
export function formatRecord<T>(kind: string, shape: Shape<T>, value: T): string {
  const json = formatJson(shape.write(value));
  readJson(json, shape, { name: kind });
  return json;
}

/** Returns the value of a stored record, or `initial` if there is none. Throws `DocumentError`. */
export function parseRecord<T>(kind: string, shape: Shape<T>, stored: unknown, initial: T): T {
  return typeof stored === "string" ? readJson(repairRecord(kind, stored), shape, { name: kind }) : initial;
}

/** One kind of user data, stored in the vault and shared by all tabs in this browser. */
export class VaultRecord<T> {
  readonly #vault: VaultData;
  readonly #kind: string;
  readonly #shape: Shape<T>;
  readonly #initial: T;
  readonly #value: Signal<T>;

  private constructor(vault: VaultData, kind: string, shape: Shape<T>, initial: T) {
    this.#vault = vault;
    this.#kind = kind;
    this.#shape = shape;
    this.#initial = initial;
    this.#value = signal(initial);
  }

  /**
   * Opens a record, using `initial` if it does not exist yet.
   *
   * @throws VaultError, or DocumentError if the stored data does not match the schema
   */
  static async open<T>(
    vault: VaultData,
    kind: RecordKind,
    shape: Shape<T>,
    initial: T,
  ): Promise<VaultRecord<T>> {
    const record = new VaultRecord(vault, kind, shape, initial);
    const stored = await vault.read(kind);
    record.#value.value = record.#parse(stored);
    if (typeof stored === "string" && repairRecord(kind, stored) !== stored) {
      // Every read repeats the repair, so the record still opens if it cannot be saved now.
      await record.change((value) => value).catch(() => {});
    }

    const stop = vault.watch?.((change) => {
      if (change.type === "locked") stop?.();
      // A merge can change any record. Refreshing fails only if the record can no longer be displayed.
      else if (change.type === "data" && change.kind === undefined) record.refresh().catch(() => {});
    });
    return record;
  }

  get value(): ReadonlySignal<T> {
    return this.#value;
  }

  /** Reloads changes made by other tabs. Reads nothing if `changedKind` names another record. */
  async refresh(changedKind = this.#kind): Promise<void> {
    if (changedKind !== this.#kind) return;
    this.#value.value = this.#parse(await this.#vault.read(this.#kind));
  }

  /**
   * Updates the record atomically across all tabs.
   *
   * @throws VaultError, DocumentError if the new value does not match the schema, or RangeError for an invalid date
   */
  async change(change: (current: T) => T): Promise<void> {
    const stored = await this.#vault.update(this.#kind, (current) =>
      formatRecord(this.#kind, this.#shape, change(this.#parse(current))),
    );
    this.#value.value = this.#parse(stored);
  }

  #parse(stored: unknown): T {
    return parseRecord(this.#kind, this.#shape, stored, this.#initial);
  }
}
