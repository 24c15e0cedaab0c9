/**
 * The deposits that other wallet software reported before a migration. The feed omits them, because their customers have
 * been credited. They are stored by account keys, so that they also apply to an account that is removed and imported again.
 */

import { type Codec, f, message } from "@mobilecoin-ts/wire";
import type { SourceScope } from "../../model/engine.ts";
import type { AccountKeys } from "../../model/records/account-record.ts";
import { hashInvoiceOwner } from "../../model/records/invoice-record.ts";
import type { PlacedTxo } from "../../model/records/own-txo.ts";
import type { EngineRecords } from "../../storage/stored-value.ts";
import type { Tables } from "../../storage/tables.ts";

const RECORD = ["earlier-deposits", "all"] as const;

type OwnedScope = SourceScope & { readonly owner: string };

const recordCodec: Codec<{ readonly scopes: readonly OwnedScope[] }> = message("EarlierDeposits", {
  scopes: f.repeated(
    1,
    message("Scope", {
      owner: f.string(1),
      firstBlock: f.uint64(2),
      blockCount: f.uint64(3),
      firstSubaddress: f.uint64(4),
      lastSubaddress: f.uint64(5),
    }),
  ),
});

export class EarlierDeposits {
  readonly #records: EngineRecords;
  readonly #tables: Tables;
  #byOwner = new Map<string, OwnedScope[]>();

  constructor({ records, tables }: { readonly records: EngineRecords; readonly tables: Tables }) {
    this.#records = records;
    this.#tables = tables;
  }

  async load(): Promise<void> {
    this.#remember(await this.#records.get(...RECORD));
  }

  async add(scopes: readonly (SourceScope & { readonly keys: AccountKeys })[]): Promise<void> {
    const added = scopes.map(({ keys, ...scope }) => ({
      ...scope,
      owner: hashInvoiceOwner(this.#tables, keys),
    }));
    const stored = await this.#records.update(...RECORD, (bytes) =>
      recordCodec.encode({ scopes: [...readScopes(bytes), ...added] }),
    );
    this.#remember(stored);
  }

  has(keys: AccountKeys, { blockIndex, subaddressIndex }: PlacedTxo): boolean {
    if (this.#byOwner.size === 0) return false;
    return (this.#byOwner.get(hashInvoiceOwner(this.#tables, keys)) ?? []).some(
      ({ firstBlock, blockCount, firstSubaddress, lastSubaddress }) =>
        firstBlock <= blockIndex &&
        blockIndex < blockCount &&
        firstSubaddress <= subaddressIndex &&
        subaddressIndex <= lastSubaddress,
    );
  }

  #remember(bytes: Uint8Array | undefined): void {
    this.#byOwner = Map.groupBy(readScopes(bytes), ({ owner }) => owner);
  }
}

function readScopes(bytes: Uint8Array | undefined): readonly OwnedScope[] {
  return bytes === undefined ? [] : recordCodec.decode(bytes).scopes;
}
