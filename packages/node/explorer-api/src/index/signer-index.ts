import { blake2b256, concat, readU64be, u64be, utf8 } from "@mobilecoin-ts/crypto";
import { type Codec, f, message } from "@mobilecoin-ts/wire";
import type { Database } from "lmdb";

type Table = Database<Uint8Array, Uint8Array>;

/** A block-signing key as seen by one source. */
export interface SignerRow {
  /** Ed25519 public key, 32 bytes. */
  readonly signer: Uint8Array;
  /** The id of the source. */
  readonly source: string;
  readonly firstBlock: bigint;
  readonly lastBlock: bigint;
  readonly blockCount: bigint;
}

const rowCodec: Codec<SignerRow> = message<SignerRow>("Signer", {
  signer: f.bytes(1),
  source: f.string(2),
  firstBlock: f.uint64(3),
  lastBlock: f.uint64(4),
  blockCount: f.uint64(5),
});

const ID_LENGTH = 16;
const MAX_U64 = 2n ** 64n - 1n;

/**
 * Tracks the range of blocks that each key signed. It is updated incrementally, so queries need not scan all blocks.
 */
export class SignerIndex {
  /** The index of the next block to read, keyed by source. */
  readonly #next: Table;
  /** The first block that each signer signed, keyed by the combined id of the signer and source. */
  readonly #firstBlocks: Table;
  /** The signer rows, sorted by the first block that each signer signed, newest first. */
  readonly #rows: Table;

  /** Opens the tables. The caller must wrap writes in a transaction. */
  constructor(table: (name: string) => Table) {
    this.#next = table("explorer:signed_until");
    this.#firstBlocks = table("explorer:signer_first_blocks");
    this.#rows = table("explorer:signers");
  }

  /** Returns the first block of a source that is not yet indexed. */
  nextBlock(source: string): bigint {
    const next = this.#next.get(idOf(source));
    return next === undefined ? 0n : readU64be(next);
  }

  /** Returns up to `limit` signers, starting with the one that began signing most recently. */
  newest(limit: number): SignerRow[] {
    return [...this.#rows.getRange({ limit })].map(({ value }) => rowCodec.decode(Uint8Array.from(value)));
  }

  /** Records a source's signers for the blocks before index `next`. Unsigned blocks have no entry in `signed`. */
  add(source: string, signed: readonly Pick<SignerRow, "signer" | "lastBlock">[], next: bigint): void {
    for (const { signer, lastBlock } of signed) {
      const id = idOf(source, signer);
      const first = this.#firstBlocks.get(id);
      const firstBlock = first === undefined ? lastBlock : readU64be(first);
      if (first === undefined) this.#firstBlocks.putSync(id, u64be(firstBlock));
      const key = concat(u64be(MAX_U64 - firstBlock), id);
      const stored = this.#rows.get(key);
      const blockCount = stored === undefined ? 0n : rowCodec.decode(stored).blockCount;
      const row = { signer, source, firstBlock, lastBlock, blockCount: blockCount + 1n };
      this.#rows.putSync(key, rowCodec.encode(row));
    }
    this.#next.putSync(idOf(source), u64be(next));
  }
}

function idOf(source: string, signer: Uint8Array = new Uint8Array(0)): Uint8Array {
  return blake2b256("explorer signer", signer, utf8(source)).slice(0, ID_LENGTH);
}
