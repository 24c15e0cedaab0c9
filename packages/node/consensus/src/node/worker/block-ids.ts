import type { LedgerStore } from "@mobilecoin-ts/ledger-store";

/** The number of block ids to cache. Messages refer only to the last few blocks. */
const MAX_CACHED = 8;

/** A cache of block ids. Every message refers to a block id, and block ids never change. */
export class BlockIds {
  readonly #store: Pick<LedgerStore, "block">;
  readonly #ids = new Map<bigint, Uint8Array>();

  constructor(store: Pick<LedgerStore, "block">) {
    this.#store = store;
  }

  /** Returns a block's id (32 bytes). Errors from `LedgerStore.block` propagate. */
  of(blockIndex: bigint): Uint8Array {
    let id = this.#ids.get(blockIndex);
    if (id === undefined) {
      id = this.#store.block(blockIndex).id;
      if (this.#ids.size >= MAX_CACHED) this.#ids.clear();
      this.#ids.set(blockIndex, id);
    }
    return id;
  }
}
