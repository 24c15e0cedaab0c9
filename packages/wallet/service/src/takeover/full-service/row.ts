import type { SQLOutputValue } from "node:sqlite";
import { decodePrintable, type PublicAddress } from "@mobilecoin-ts/account";
import { WalletServiceError } from "../../engine/error.ts";

/** A row of full-service's database. Each accessor throws `SourceDamaged` if the value has the wrong type. */
export class Row {
  readonly #values: Readonly<Record<string, SQLOutputValue>>;

  constructor(values: Readonly<Record<string, SQLOutputValue>>) {
    this.#values = values;
  }

  text(name: string): string {
    const value = this.#values[name];
    if (typeof value !== "string") throw unexpected(name, "a string");
    return value;
  }

  bytes(name: string): Uint8Array {
    const value = this.#values[name];
    if (!(value instanceof Uint8Array)) throw unexpected(name, "bytes");
    return value;
  }

  /** Reads an unsigned 64-bit integer, which SQLite stores as a signed integer. */
  u64(name: string): bigint {
    const value = this.#values[name];
    if (typeof value !== "bigint") throw unexpected(name, "a number");
    return BigInt.asUintN(64, value);
  }

  optionalU64(name: string): bigint | undefined {
    return this.has(name) ? this.u64(name) : undefined;
  }

  /** Reads an address that is stored as a printable code. */
  address(name: string): PublicAddress {
    const content = decodePrintable(this.text(name));
    if (content.kind !== "publicAddress") throw unexpected(name, "an address");
    return content.address;
  }

  /** Reads a boolean. Returns false if the column is null, or missing because the database is from an older version. */
  flag(name: string): boolean {
    return this.has(name) && this.u64(name) !== 0n;
  }

  has(name: string): boolean {
    return (this.#values[name] ?? null) !== null;
  }
}

function unexpected(column: string, wanted: string): WalletServiceError {
  return new WalletServiceError(
    "SourceDamaged",
    `column ${column} of full-service's database is not ${wanted}`,
  );
}
