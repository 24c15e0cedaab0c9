/**
 * The ledger's Merkle tree, arranged so that a proof can be read obliviously. The lower levels are cut into tiles of eight
 * nodes. A complete tile never changes, so the caller stores it in an oblivious map. The one incomplete tile of each tier,
 * and the narrow levels above the tiles, stay here and are scanned for every proof.
 */
import { treeHeight } from "@mobilecoin-ts/ledger";
import { MEMBERSHIP_HASH_LENGTH as HASH, MEMBERSHIP_NIL_HASH } from "@mobilecoin-ts/transaction";
import { writeNodeHash } from "@mobilecoin-ts/transaction/internal/bulk-hashing";
import { TILE_LEVELS, TILE_SIZE, TILE_WIDTH } from "../calls/index.ts";
import { selectItem, viewWords } from "./masked-scan.ts";

/** Receives a complete tile. Its hashes are valid only during the call. */
export type TileListener = (tier: number, position: number, hashes: Uint8Array) => void;

/** Consecutive nodes of one level, which are kept outside the map. Nodes without a leaf have the nil hash. */
class Row {
  first = 0;
  readonly width: number;
  readonly bytes: Uint8Array;
  readonly view: DataView;
  readonly words: Int32Array;

  constructor(width: number) {
    this.width = width;
    this.bytes = new Uint8Array(width * HASH);
    this.view = new DataView(this.bytes.buffer);
    this.words = viewWords(this.bytes, 0, this.bytes.length);
    this.clear();
  }

  clear(): void {
    for (let at = 0; at < this.bytes.length; at += HASH) this.bytes.set(MEMBERSHIP_NIL_HASH, at);
  }

  /** Returns the offset of a node in this row. */
  locate(position: number): number {
    return (position - this.first) * HASH;
  }
}

export class TiledTree {
  readonly #tiers: number;
  /** For each level, the nodes of the incomplete tile, or all nodes if the level is above the tiles. */
  readonly #rows: readonly Row[];
  /** The stored nodes of one level on the path that is being proved. */
  readonly #stored = new Row(TILE_WIDTH);
  #leafCount = 0;

  constructor(capacity: number, tiers: number) {
    this.#tiers = tiers;
    const levels = Math.max(treeHeight(BigInt(capacity)), tiers * TILE_LEVELS) + 1;
    this.#rows = Array.from(
      { length: levels },
      // A full level also needs the nil sibling of its last node.
      (_, level) =>
        new Row(level < tiers * TILE_LEVELS ? TILE_WIDTH >> (level % TILE_LEVELS) : (capacity >> level) + 2),
    );
  }

  get height(): number {
    return treeHeight(BigInt(this.#leafCount));
  }

  /** The number of tiles that a proof needs, which depends only on the tree's size. */
  get tilesPerProof(): number {
    return Math.min(this.#tiers, Math.ceil(this.height / TILE_LEVELS));
  }

  /** Appends concatenated leaves, and reports each tile that they complete. */
  append(leaves: Uint8Array, onTile: TileListener): void {
    const lowest = this.#rows[0]!;
    for (let read = 0; read < leaves.length;) {
      const first = this.#leafCount;
      const count = Math.min(TILE_WIDTH - (first % TILE_WIDTH), (leaves.length - read) / HASH);
      lowest.bytes.set(leaves.subarray(read, read + count * HASH), lowest.locate(first));
      read += count * HASH;
      this.#leafCount += count;
      for (let index = first; index < this.#leafCount; index++) this.#completeAncestors(index, onTile);
    }

    // The incomplete nodes are the last leaf's remaining ancestors.
    for (let level = 1, { height } = this; level <= height; level++) {
      if (this.#leafCount % 2 ** level !== 0) this.#hashNode(level, this.#leafCount >> level);
    }
  }

  /**
   * Returns a leaf's hash and then its sibling on each level. The execution does not depend on the arguments' contents.
   *
   * @param tiles For each tier, bytes that start with the tile above the leaf. If that tile is incomplete, its contents are ignored.
   */
  prove(index: number, tiles: readonly Uint8Array[]): Uint8Array {
    const { height } = this;
    const proof = new Uint8Array((height + 1) * HASH);
    const stored = this.#stored;
    let width = 0;
    const read = (element: number, level: number, position: number) => {
      const target = viewWords(proof, element * HASH, HASH);
      const { words, first } = this.#rows[level]!;
      selectItem(target, viewWords(stored.bytes, 0, width * HASH), 0, position & (width - 1));
      selectItem(target, words, first, position);
    };
    const load = (tile: Uint8Array | undefined) => {
      width = tile === undefined ? 0 : TILE_WIDTH;
      if (tile !== undefined) stored.bytes.set(tile.subarray(0, TILE_SIZE));
    };

    load(tiles[0]);
    read(0, 0, index);
    for (let level = 0; level < height; level++) {
      if (level % TILE_LEVELS === 0) load(tiles[level / TILE_LEVELS]);
      else {
        width /= 2;
        for (let i = 0; i < width; i++) writeNodeHash(stored.view, 2 * i * HASH, stored.view, i * HASH);
      }
      read(level + 1, level, (index >> level) ^ 1);
    }
    return proof;
  }

  /** Hashes the nodes whose last leaf is `index`. */
  #completeAncestors(index: number, onTile: TileListener): void {
    for (let level = 1; ((index >> (level - 1)) & 1) === 1; level++) {
      this.#hashNode(level, index >> level);
      const tier = level / TILE_LEVELS - 1;
      if (level % TILE_LEVELS === 0 && tier < this.#tiers) this.#takeTile(tier, index >> level, onTile);
    }
  }

  #hashNode(level: number, position: number): void {
    const children = this.#rows[level - 1]!;
    const row = this.#rows[level]!;
    writeNodeHash(children.view, children.locate(2 * position), row.view, row.locate(position));
  }

  /** Reports a tier's tile, which is now complete, and starts the next one. */
  #takeTile(tier: number, position: number, onTile: TileListener): void {
    const lowest = tier * TILE_LEVELS;
    onTile(tier, position, this.#rows[lowest]!.bytes);
    for (let level = lowest; level < lowest + TILE_LEVELS; level++) {
      const row = this.#rows[level]!;
      row.first += row.width;
      row.clear();
    }
  }
}
