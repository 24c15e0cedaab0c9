import { formatJson, mapped, readJson, type Shape, u64 } from "@mobilecoin-ts/documents";
import { type ReadonlySignal, type Signal, signal } from "@preact/signals";
import type { Vault } from "../vault.ts";

/** The vault methods that a record needs. */
export type VaultData = Pick<Vault, "read" | "update"> & Partial<Pick<Vault, "watch">>;

/** The schema for a timestamp, stored as Unix milliseconds. */
export const moment: Shape<Date> = mapped(
  u64,
  (ms) => new Date(Number(ms)),
  (date) => BigInt(date.getTime()),
);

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
  static async open<T>(vault: VaultData, kind: string, shape: Shape<T>, initial: T): Promise<VaultRecord<T>> {
    const record = new VaultRecord(vault, kind, shape, initial);
    record.#value.value = record.#parse(await vault.read(kind));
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

  /** Updates the record atomically across all tabs. */
  async change(change: (current: T) => T): Promise<void> {
    const stored = await this.#vault.update(this.#kind, (current) =>
      formatJson(this.#shape.write(change(this.#parse(current)))),
    );
    this.#value.value = this.#parse(stored);
  }

  #parse(stored: unknown): T {
    return typeof stored === "string" ? readJson(stored, this.#shape, { name: this.#kind }) : this.#initial;
  }
}
