import { concat } from "@mobilecoin-ts/crypto";
import { getOutputsResponseCodec } from "@mobilecoin-ts/fog";
import { ShardError } from "@mobilecoin-ts/fog-shards/trusted";
import { ObliviousError, ObliviousMap } from "@mobilecoin-ts/oblivious";
import { MAX_BLOCK_VERSION, txOutCodec, txOutMerkleLeaf } from "@mobilecoin-ts/transaction";
import {
  countTiers,
  MAX_OUTPUT_CAPACITY,
  type NewOutputs,
  OUTPUT_KEY_SIZE,
  OUTPUT_VALUE_SIZE,
  planOutputMap,
  TILE_LEVELS,
} from "../calls/index.ts";
import { INDEX_LENGTH, ResultWriter, readIndexes, writeRecord } from "./output-records.ts";
import { TILE_LENGTH, TiledTree } from "./tiled-tree.ts";

const MISSING = new Uint8Array(OUTPUT_VALUE_SIZE);

/** Writes the key of an output (depth 0) or of a tile (its tier plus one). No key is all zeros, which the map reserves. */
function writeKey(keys: Uint8Array, i: number, depth: number, position: number): void {
  const at = i * OUTPUT_KEY_SIZE;
  for (let byte = 0; byte < 4; byte++) keys[at + byte] = position >> (8 * byte);
  keys[at + 4] = depth + 1;
}

/** Returns all ones if a little-endian 64-bit index is below `count`, and the index if so. Both are otherwise zero. */
function locate(bytes: Uint8Array, count: number): { exists: number; index: number } {
  const low = bytes[0]! | (bytes[1]! << 8) | (bytes[2]! << 16) | ((bytes[3]! & 0x3f) << 24);
  const high = (bytes[3]! >> 6) | bytes[4]! | bytes[5]! | bytes[6]! | bytes[7]!;
  const exists = ((high - 1) & (low - count)) >> 31;
  return { exists, index: low & exists };
}

/**
 * Every output and its membership proof, in oblivious memory (ADR 0019). A request's execution and the length of its
 * response depend only on the number of indexes and on the ledger's size.
 *
 * The store computes the tree itself. A host that supplied the hashes could spoil one output's proof, and watch who fails.
 */
export class OutputStore {
  readonly #capacity: number;
  readonly #tiers: number;
  readonly #map: ObliviousMap;
  readonly #tree: TiledTree;
  #txOutCount = 0;
  #standing = { blockCount: 0n, latestBlockVersion: 0 };

  /** @throws ObliviousError `Argument`, `Memory` */
  constructor(capacity: number, tiers: number = countTiers(capacity)) {
    if (capacity < 1 || capacity > MAX_OUTPUT_CAPACITY) {
      throw new ObliviousError(
        "Argument",
        `expected a capacity of 1 to ${MAX_OUTPUT_CAPACITY} outputs, got ${capacity}`,
      );
    }
    this.#capacity = capacity;
    this.#tiers = tiers;
    this.#map = new ObliviousMap(planOutputMap(capacity));
    this.#tree = new TiledTree(capacity, tiers);
  }

  get txOutCount(): number {
    return this.#txOutCount;
  }

  /** Adds the next outputs, all or none. @throws ShardError `InvalidState`; ObliviousError `Full`, `StashFull`; WireError */
  add({ firstIndex, txOuts, blockCount, latestBlockVersion }: NewOutputs): void {
    if (firstIndex !== this.#txOutCount) {
      throw new ShardError("InvalidState", `expected outputs from ${this.#txOutCount}, got ${firstIndex}`);
    }
    const count = firstIndex + txOuts.length;
    if (count > this.#capacity) {
      throw new ObliviousError(
        "Full",
        `the ledger has ${count} outputs, but --oblivious-outputs is ${this.#capacity}`,
      );
    }
    // Each tier has at most one more tile than its share of the outputs.
    const maxEntries = txOuts.length + Math.ceil(txOuts.length / (2 ** TILE_LEVELS - 1)) + this.#tiers;
    const keys = new Uint8Array(maxEntries * OUTPUT_KEY_SIZE);
    const values = new Uint8Array(maxEntries * OUTPUT_VALUE_SIZE);
    let entries = 0;
    const addEntry = (depth: number, position: number): Uint8Array => {
      writeKey(keys, entries, depth, position);
      return values.subarray(entries * OUTPUT_VALUE_SIZE, ++entries * OUTPUT_VALUE_SIZE);
    };
    const leaves = txOuts.map((bytes, i) => {
      const txOut = txOutCodec.decode(bytes);
      writeRecord(addEntry(0, firstIndex + i), txOut);
      return txOutMerkleLeaf(txOut);
    });
    for (const { tier, position, hashes } of this.#tree.append(leaves))
      addEntry(tier + 1, position).set(hashes);
    this.#map.load(
      keys.subarray(0, entries * OUTPUT_KEY_SIZE),
      values.subarray(0, entries * OUTPUT_VALUE_SIZE),
    );
    this.#txOutCount = count;
    this.#standing = { blockCount, latestBlockVersion };
  }

  /** @throws ObliviousError `StashFull` */
  finishLoading(): void {
    this.#map.finishLoading();
  }

  /** Returns the encoded response to an encoded request. @throws ShardError `InvalidQuery`; ObliviousError `StashFull` */
  answer(request: Uint8Array): Uint8Array {
    const indexes = readIndexes(request);
    const members = Array.from({ length: indexes.length / INDEX_LENGTH }, (_, i) => {
      const requested = indexes.subarray(i * INDEX_LENGTH, (i + 1) * INDEX_LENGTH);
      return { requested, ...locate(requested, this.#txOutCount) };
    });
    const { tilesPerProof, height } = this.#tree;
    const lookups = 1 + tilesPerProof;
    const keys = new Uint8Array(members.length * lookups * OUTPUT_KEY_SIZE);
    for (const [i, { index }] of members.entries()) {
      for (let depth = 0; depth < lookups; depth++)
        writeKey(keys, i * lookups + depth, depth, index >> (TILE_LEVELS * depth));
    }
    const { values } = this.#map.lookUp(keys, MISSING);
    const writer = new ResultWriter(members.length, this.#txOutCount, height);
    for (const [i, member] of members.entries()) {
      const read = (depth: number, length: number) => {
        const start = (i * lookups + depth) * OUTPUT_VALUE_SIZE;
        return values.subarray(start, start + length);
      };
      const tiles = Array.from({ length: tilesPerProof }, (_, tier) => read(tier + 1, TILE_LENGTH));
      writer.write({
        ...member,
        record: read(0, OUTPUT_VALUE_SIZE),
        hashes: this.#tree.prove(member.index, tiles),
      });
    }
    const standing = getOutputsResponseCodec.encode({
      ...this.#standing,
      results: [],
      txOutCount: BigInt(this.#txOutCount),
      maxBlockVersion: Math.max(this.#standing.latestBlockVersion, MAX_BLOCK_VERSION),
    });
    return concat(writer.bytes, standing);
  }
}
