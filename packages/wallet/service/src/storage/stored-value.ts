import { utf8 } from "@mobilecoin-ts/crypto";
import { readJson, record, type Shape } from "@mobilecoin-ts/documents";
import type { WalletEngine } from "../model/engine.ts";
import { decimal, jsonLine } from "../model/shapes.ts";

export type EngineRecords = WalletEngine["records"];

/** A single value that is stored in one record of the engine's store. */
export class StoredValue<T> {
  readonly #records: EngineRecords;
  readonly #name: readonly [kind: string, id: string];
  readonly #shape: Shape<T>;

  constructor(records: EngineRecords, name: readonly [kind: string, id: string], shape: Shape<T>) {
    this.#records = records;
    this.#name = name;
    this.#shape = shape;
  }

  async get(): Promise<T | undefined> {
    return this.#read(await this.#records.get(...this.#name));
  }

  /** Updates the value atomically, and resolves once it is durable. If `change` throws, nothing is changed. */
  async update(change: (current: T | undefined) => T): Promise<T> {
    let next: T | undefined;
    await this.#records.update(...this.#name, (current) => {
      next = change(this.#read(current));
      return utf8(jsonLine(this.#shape.write(next)));
    });
    // The cast is safe because `update` has run the callback.
    return next as T;
  }

  async remove(): Promise<void> {
    await this.#records.update(...this.#name, () => undefined);
  }

  #read(bytes: Uint8Array | undefined): T | undefined {
    return bytes === undefined ? undefined : readJson(new TextDecoder().decode(bytes), this.#shape);
  }
}

/** Returns the only record of a kind, which holds named numbers. */
export function openNumbers(records: EngineRecords, kind: string): StoredValue<ReadonlyMap<string, bigint>> {
  return new StoredValue<ReadonlyMap<string, bigint>>(records, [kind, ""], record(decimal));
}
