import { concat } from "@mobilecoin-ts/crypto";
import { getOutputsResponseCodec } from "@mobilecoin-ts/fog";
import { ShardError } from "@mobilecoin-ts/fog-shards/trusted";
import { ObliviousError, ObliviousMap } from "@mobilecoin-ts/oblivious";
import { MAX_BLOCK_VERSION } from "@mobilecoin-ts/transaction";
import {
  countTiers,
  MAX_OUTPUT_CAPACITY,
  type NewOutputs,
  OUTPUT_KEY_SIZE,
  PAGE_SIZE,
  planOutputMaps,
  TILE_LEVELS,
  TILE_SIZE,
  TILE_WIDTH,
} from "../calls/index.ts";
import { countValidRecords, OUTPUT_RECORD_LENGTH } from "../calls/output-record.ts";
import { LeafHasher } from "./leaf-hashes.ts";
import { selectItem, viewWords } from "./masked-scan.ts";
import { locate, NewEntries, writeKey } from "./output-keys.ts";
import { INDEX_LENGTH, ResultWriter, readIndexes } from "./output-results.ts";
import { TiledTree } from "./tiled-tree.ts";

const NO_TILE = new Uint8Array(TILE_SIZE);

/**
 * Every output and its membership proof, in oblivious memory (ADR 0019). A request's execution and the length of its
 * response depend only on the number of indexes and on the ledger's size.
 *
 * The store computes the tree itself. A host that supplied the hashes could spoil one output's proof, and watch who fails.
 */
export class OutputStore {
  readonly #capacity: number;
  readonly #tiers: number;
  readonly #pages: ObliviousMap;
  readonly #tiles: ObliviousMap;
  /** The page that the next output joins. Its hashes, and its records from that output on, are those of the previous page. */
  readonly #openPage = new Uint8Array(PAGE_SIZE);
  readonly #leaves = new LeafHasher();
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
    const { pages, tiles } = planOutputMaps(capacity);
    this.#pages = new ObliviousMap(pages);
    this.#tiles = new ObliviousMap(tiles);
    this.#tree = new TiledTree(capacity, tiers);
  }

  get txOutCount(): number {
    return this.#txOutCount;
  }

  /** Adds the next outputs, all or none. @throws ShardError `InvalidState`; ObliviousError `Full`, `StashFull` */
  add({ firstIndex, records, blockCount, latestBlockVersion }: NewOutputs): void {
    if (firstIndex !== this.#txOutCount) {
      throw new ShardError("InvalidState", `expected outputs from ${this.#txOutCount}, got ${firstIndex}`);
    }
    const added = countValidRecords(records);
    const count = firstIndex + added;
    if (count > this.#capacity) {
      throw new ObliviousError(
        "Full",
        `the ledger has ${count} outputs, but --oblivious-outputs is ${this.#capacity}`,
      );
    }

    const maxPages = Math.ceil(added / TILE_WIDTH);
    const pages = new NewEntries(maxPages, PAGE_SIZE);
    // Each tier has at most one more tile than its share of the pages.
    const tiles = new NewEntries(Math.ceil(maxPages / (TILE_WIDTH - 1)) + this.#tiers, TILE_SIZE);
    let next = firstIndex;
    const fillPage = (end: number) => {
      const part = records.subarray(
        (next - firstIndex) * OUTPUT_RECORD_LENGTH,
        (end - firstIndex) * OUTPUT_RECORD_LENGTH,
      );
      this.#openPage.set(part, TILE_SIZE + (next % TILE_WIDTH) * OUTPUT_RECORD_LENGTH);
      next = end;
    };
    this.#tree.append(this.#leaves.hash(records), (tier, position, hashes) => {
      if (tier > 0) return tiles.add(tier, position, hashes);
      this.#openPage.set(hashes);
      fillPage((position + 1) * TILE_WIDTH);
      pages.add(tier, position, this.#openPage);
    });
    fillPage(count);

    pages.loadInto(this.#pages);
    tiles.loadInto(this.#tiles);
    this.#txOutCount = count;
    this.#standing = { blockCount, latestBlockVersion };
  }

  /** @throws ObliviousError `StashFull` */
  finishLoading(): void {
    this.#pages.finishLoading();
    this.#tiles.finishLoading();
  }

  /** Returns the encoded response to an encoded request. @throws ShardError `InvalidQuery`; ObliviousError `StashFull` */
  answer(request: Uint8Array): Uint8Array {
    const indexes = readIndexes(request);
    const members = Array.from({ length: indexes.length / INDEX_LENGTH }, (_, i) => {
      const requested = indexes.subarray(i * INDEX_LENGTH, (i + 1) * INDEX_LENGTH);
      return { requested, ...locate(requested, this.#txOutCount) };
    });
    const { tilesPerProof, height } = this.#tree;
    const upperTiers = Math.max(tilesPerProof - 1, 0);
    const pageKeys = new Uint8Array(members.length * OUTPUT_KEY_SIZE);
    const tileKeys = new Uint8Array(members.length * upperTiers * OUTPUT_KEY_SIZE);
    for (const [i, { index }] of members.entries()) {
      writeKey(pageKeys, i, 0, index >> TILE_LEVELS);
      for (let tier = 1; tier <= upperTiers; tier++)
        writeKey(tileKeys, i * upperTiers + tier - 1, tier, index >> (TILE_LEVELS * (tier + 1)));
    }
    // The only page that an index can miss is the incomplete one.
    const pages = this.#pages.lookUp(pageKeys, this.#openPage).values;
    const tiles = this.#tiles.lookUp(tileKeys, NO_TILE).values;

    const writer = new ResultWriter(members.length, this.#txOutCount, height);
    const record = new Uint8Array(OUTPUT_RECORD_LENGTH);
    const recordWords = viewWords(record, 0, OUTPUT_RECORD_LENGTH);
    for (const [i, member] of members.entries()) {
      const page = pages.subarray(i * PAGE_SIZE, (i + 1) * PAGE_SIZE);
      selectItem(
        recordWords,
        viewWords(page, TILE_SIZE, PAGE_SIZE - TILE_SIZE),
        0,
        member.index & (TILE_WIDTH - 1),
      );
      const upper = Array.from({ length: upperTiers }, (_, j) =>
        tiles.subarray((i * upperTiers + j) * TILE_SIZE),
      );
      writer.write({ ...member, record, hashes: this.#tree.prove(member.index, [page, ...upper]) });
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
