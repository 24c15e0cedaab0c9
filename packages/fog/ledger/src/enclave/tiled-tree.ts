/**
 * The ledger's Merkle tree, arranged so that a proof can be read obliviously. The lower levels are cut into tiles of eight
 * nodes. A complete tile never changes, so the caller stores it in an oblivious map. The one incomplete tile of each tier,
 * and the narrow levels above the tiles, stay here and are scanned for every proof.
 */
import { MerkleFrontier, treeHeight } from "@mobilecoin-ts/ledger";
import {
  MEMBERSHIP_HASH_LENGTH as HASH,
  MEMBERSHIP_NIL_HASH,
  membershipNodeHash,
} from "@mobilecoin-ts/transaction";
import { TILE_LEVELS } from "../calls/index.ts";

const TILE_WIDTH = 2 ** TILE_LEVELS;
export const TILE_LENGTH: number = TILE_WIDTH * HASH;

export interface Tile {
  readonly tier: number;
  readonly position: number;
  /** The hashes of the tile's lowest level. */
  readonly hashes: Uint8Array;
}

/** Consecutive nodes of one level, which are kept outside the map. Nodes without a leaf have the nil hash. */
interface Row {
  first: number;
  readonly hashes: Uint8Array;
}

/** Returns all ones if two non-negative integers are equal, and zero otherwise. */
const maskIfSame = (a: number, b: number): number => ((a ^ b) - 1) >> 31;

/** Overwrites a hash with the one at `position` in a row, if the row includes it. Reads the whole row. */
function select(target: Uint8Array, at: number, { first, hashes }: Row, position: number): void {
  for (let start = 0; start < hashes.length; start += HASH) {
    const mask = maskIfSame(first + start / HASH, position);
    for (let i = 0; i < HASH; i++) target[at + i] = (target[at + i]! & ~mask) | (hashes[start + i]! & mask);
  }
}

function hashPairs(hashes: Uint8Array): Uint8Array {
  const parents = new Uint8Array(hashes.length / 2);
  for (let at = 0; at < hashes.length; at += 2 * HASH) {
    parents.set(
      membershipNodeHash(hashes.subarray(at, at + HASH), hashes.subarray(at + HASH, at + 2 * HASH)),
      at / 2,
    );
  }
  return parents;
}

function clear(hashes: Uint8Array): Uint8Array {
  for (let at = 0; at < hashes.length; at += HASH) hashes.set(MEMBERSHIP_NIL_HASH, at);
  return hashes;
}

export class TiledTree {
  readonly #tiers: number;
  readonly #frontier = new MerkleFrontier();
  /** For each level, the nodes of the incomplete tile, or all nodes if the level is above the tiles. */
  readonly #rows: readonly Row[];

  constructor(capacity: number, tiers: number) {
    this.#tiers = tiers;
    const levels = Math.max(treeHeight(BigInt(capacity)), tiers * TILE_LEVELS) + 1;
    this.#rows = Array.from({ length: levels }, (_, level) => {
      // A full level also needs the nil sibling of its last node.
      const width =
        level < tiers * TILE_LEVELS ? TILE_WIDTH >> (level % TILE_LEVELS) : (capacity >> level) + 2;
      return { first: 0, hashes: clear(new Uint8Array(width * HASH)) };
    });
  }

  get height(): number {
    return treeHeight(this.#frontier.leafCount);
  }

  /** The number of tiles that a proof needs, which depends only on the tree's size. */
  get tilesPerProof(): number {
    return Math.min(this.#tiers, Math.ceil(this.height / TILE_LEVELS));
  }

  /** Appends leaves, and returns the tiles that they complete. */
  append(leaves: readonly Uint8Array[]): Tile[] {
    const tiles: Tile[] = [];
    for (const leaf of leaves) {
      for (const { level, position, hash } of this.#frontier.push(leaf)) {
        this.#set(level, Number(position), hash);
        const tier = level / TILE_LEVELS - 1;
        if (Number.isInteger(tier) && tier >= 0 && tier < this.#tiers)
          tiles.push(this.#takeTile(tier, Number(position)));
      }
    }
    for (const { level, position, hash } of this.#frontier.growingNodes())
      this.#set(level, Number(position), hash);
    return tiles;
  }

  /**
   * Returns a leaf's hash and then its sibling on each level. The execution does not depend on the arguments' contents.
   *
   * @param tiles The tile above the leaf in each tier. If that tile is incomplete, its contents are ignored.
   */
  prove(index: number, tiles: readonly Uint8Array[]): Uint8Array {
    const { height } = this;
    const proof = new Uint8Array((height + 1) * HASH);
    let stored: Uint8Array | undefined;
    const read = (at: number, level: number, position: number) => {
      if (stored !== undefined)
        select(proof, at, { first: 0, hashes: stored }, position & (stored.length / HASH - 1));
      select(proof, at, this.#rows[level]!, position);
    };
    stored = tiles[0];
    read(0, 0, index);
    for (let level = 0; level < height; level++) {
      stored = level % TILE_LEVELS === 0 ? tiles[level / TILE_LEVELS] : stored && hashPairs(stored);
      read((level + 1) * HASH, level, (index >> level) ^ 1);
    }
    return proof;
  }

  #set(level: number, position: number, hash: Uint8Array): void {
    const { first, hashes } = this.#rows[level]!;
    hashes.set(hash, (position - first) * HASH);
  }

  /** Returns a tier's tile, which is now complete, and starts the next one. */
  #takeTile(tier: number, position: number): Tile {
    const rows = this.#rows.slice(tier * TILE_LEVELS, (tier + 1) * TILE_LEVELS);
    const hashes = rows[0]!.hashes.slice();
    for (const row of rows) {
      row.first += row.hashes.length / HASH;
      clear(row.hashes);
    }
    return { tier, position, hashes };
  }
}
