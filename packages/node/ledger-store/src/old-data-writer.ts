import { closeSync, fsyncSync, openSync, writeFileSync } from "node:fs";
import { compareBytes, utf8 } from "@mobilecoin-ts/crypto";
import {
  DATA_FORMAT,
  MAGIC,
  META,
  NO_PAGE,
  NODE,
  NODE_FLAGS,
  PAGE,
  PAGE_FLAGS,
  TABLE,
} from "./old-data-format.ts";

const PAGE_SIZE = 4_096;
const META_PAGES = 2;
/** The space that a node's offset takes in its page. */
const SLOT = 2;
/** The largest node that LMDB stores in a leaf page, such that any two nodes fit. Larger data uses overflow pages. */
const MAX_NODE = (PAGE_SIZE - PAGE.end) / 2 - SLOT;
/** The table flag `MDB_INTEGERKEY`, which LMDB sets on its table of free pages. */
const INTEGER_KEYS = 0x08;

/** Appends whole pages to the file, filling in the page number of the first one. Returns that number. */
type AppendPages = (pages: Buffer) => number;

/**
 * Writes a new LMDB format 1 file, which the LMDB library cannot create. Each table is built from its sorted entries in
 * one pass, so memory use does not depend on the size of the table.
 */
export class OldDataWriter implements Disposable {
  readonly #path: string;
  readonly #file: number;
  readonly #tables = new Map<string, TreeBuilder>();
  #pageCount = META_PAGES;

  constructor(path: string) {
    this.#path = path;
    this.#file = openSync(path, "wx");
    writeFileSync(this.#file, Buffer.alloc(META_PAGES * PAGE_SIZE));
  }

  /** Creates a table, and returns a function that adds an entry to it. Keys must be added in ascending order. */
  createTable(name: string): (key: Uint8Array, value: Uint8Array) => void {
    const table = new TreeBuilder(this.#append);
    this.#tables.set(name, table);
    return (key, value) => table.add(key, value);
  }

  /** Completes the file and flushes it to disk. */
  finish(): void {
    const main = new TreeBuilder(this.#append);
    for (const [name, table] of [...this.#tables].sort(([a], [b]) => compareBytes(utf8(a), utf8(b)))) {
      main.add(utf8(name), table.finish(), NODE_FLAGS.table);
    }
    const mainTable = main.finish();
    const metaPages = [0, 1].map((number) => metaPage(number, mainTable, this.#pageCount));
    writeFileSync(this.#path, Buffer.concat(metaPages), { flag: "r+" });
    fsyncSync(this.#file);
  }

  [Symbol.dispose](): void {
    closeSync(this.#file);
  }

  readonly #append: AppendPages = (pages) => {
    const number = this.#pageCount;
    pages.writeBigUInt64LE(BigInt(number), PAGE.number);
    writeFileSync(this.#file, pages);
    this.#pageCount += pages.length / PAGE_SIZE;
    return number;
  };
}

/** The nodes of one tree level that have not been written yet, and the space that they take in a page. */
interface Level {
  readonly nodes: Buffer[];
  size: number;
}

/** Builds one B+tree from the bottom up. Level 0 holds the leaves. */
class TreeBuilder {
  readonly #append: AppendPages;
  readonly #levels: Level[] = [];
  readonly #counts = { branchPages: 0, leafPages: 0, overflowPages: 0, entries: 0 };
  #lastKey: Uint8Array | undefined;

  constructor(append: AppendPages) {
    this.#append = append;
  }

  add(key: Uint8Array, value: Uint8Array, flags = 0): void {
    if (this.#lastKey !== undefined && compareBytes(this.#lastKey, key) >= 0) {
      throw new Error("the keys of an LMDB table must be added in ascending order");
    }
    this.#lastKey = key;
    this.#counts.entries += 1;
    const isBig = NODE.end + key.length + value.length > MAX_NODE;
    const node = nodeOf(key, isBig ? this.#writeOverflow(value) : value);
    node.writeUInt32LE(value.length, NODE.dataLength);
    node.writeUInt16LE(isBig ? flags | NODE_FLAGS.big : flags, NODE.flags);
    this.#push(0, node);
  }

  /** Writes the remaining pages and returns the table descriptor. */
  finish(): Buffer {
    let root = NO_PAGE;
    // Writing a page can add a level, which this loop then visits.
    for (const [height, { nodes }] of this.#levels.entries()) {
      if (height < this.#levels.length - 1) this.#writeChild(height, nodes);
      else root = BigInt(this.#writePage(height, nodes));
    }
    const descriptor = Buffer.alloc(TABLE.end);
    descriptor.writeUInt16LE(this.#levels.length, TABLE.depth);
    for (const count of ["branchPages", "leafPages", "overflowPages", "entries"] as const) {
      descriptor.writeBigUInt64LE(BigInt(this.#counts[count]), TABLE[count]);
    }
    descriptor.writeBigUInt64LE(root, TABLE.root);
    return descriptor;
  }

  #push(height: number, node: Buffer): void {
    const level = this.#levels[height] ?? { nodes: [], size: 0 };
    this.#levels[height] = level;
    level.nodes.push(node);
    level.size += SLOT + node.length;
    if (level.size <= PAGE_SIZE - PAGE.end) return;
    // LMDB requires at least two nodes in a branch page, so two are held back in case the next page is the last.
    const full = level.nodes.splice(0, level.nodes.length - (height === 0 ? 1 : 2));
    for (const { length } of full) level.size -= SLOT + length;
    this.#writeChild(height, full);
  }

  /** Writes a page and adds a node that points to it to the level above. */
  #writeChild(height: number, nodes: readonly Buffer[]): void {
    const first = nodes[0]!;
    const pointer = nodeOf(first.subarray(NODE.end, NODE.end + first.readUInt16LE(NODE.keyLength)));
    pointer.writeUIntLE(this.#writePage(height, nodes), 0, NODE.keyLength);
    this.#push(height + 1, pointer);
  }

  #writePage(height: number, nodes: readonly Buffer[]): number {
    const page = Buffer.alloc(PAGE_SIZE);
    let upper = PAGE_SIZE;
    for (const [i, node] of nodes.entries()) {
      // LMDB omits the first key of a branch page, because it is implied by the parent.
      const stored =
        height > 0 && i === 0 ? Buffer.from(node.subarray(0, NODE.end)).fill(0, NODE.keyLength) : node;
      upper -= stored.length;
      page.set(stored, upper);
      page.writeUInt16LE(upper, PAGE.end + SLOT * i);
    }
    page.writeUInt16LE(height === 0 ? PAGE_FLAGS.leaf : PAGE_FLAGS.branch, PAGE.flags);
    page.writeUInt16LE(PAGE.end + SLOT * nodes.length, PAGE.lower);
    page.writeUInt16LE(upper, PAGE.upper);
    this.#counts[height === 0 ? "leafPages" : "branchPages"] += 1;
    return this.#append(page);
  }

  /** Writes a value to overflow pages, and returns the encoded number of the first page. */
  #writeOverflow(value: Uint8Array): Buffer {
    const count = Math.ceil((PAGE.end + value.length) / PAGE_SIZE);
    const pages = Buffer.alloc(count * PAGE_SIZE);
    pages.writeUInt16LE(PAGE_FLAGS.overflow, PAGE.flags);
    pages.writeUInt32LE(count, PAGE.overflowCount);
    pages.set(value, PAGE.end);
    this.#counts.overflowPages += count;
    const number = Buffer.alloc(8);
    number.writeBigUInt64LE(BigInt(this.#append(pages)));
    return number;
  }
}

/** Returns a node with its key and data, padded to an even length. The caller fills in the rest of the header. */
function nodeOf(key: Uint8Array, data: Uint8Array = new Uint8Array(0)): Buffer {
  const length = NODE.end + key.length + data.length;
  const node = Buffer.allocUnsafe(length + (length % 2)).fill(0);
  node.writeUInt16LE(key.length, NODE.keyLength);
  node.set(key, NODE.end);
  node.set(data, NODE.end + key.length);
  return node;
}

/** Returns meta page 0 or 1. LMDB expects the parity of a transaction id to match the number of its meta page. */
function metaPage(number: number, mainTable: Uint8Array, pageCount: number): Buffer {
  const page = Buffer.alloc(PAGE_SIZE);
  page.writeBigUInt64LE(BigInt(number), PAGE.number);
  page.writeUInt16LE(PAGE_FLAGS.meta, PAGE.flags);
  page.writeUInt32LE(MAGIC, META.magic);
  page.writeUInt32LE(DATA_FORMAT, META.version);
  page.writeBigUInt64LE(BigInt(pageCount * PAGE_SIZE), META.mapSize);
  page.writeUInt32LE(PAGE_SIZE, META.pageSize);
  page.writeUInt16LE(INTEGER_KEYS, META.freeTable + TABLE.flags);
  page.writeBigUInt64LE(NO_PAGE, META.freeTable + TABLE.root);
  page.set(mainTable, META.mainTable);
  page.writeBigUInt64LE(BigInt(pageCount - 1), META.lastPage);
  page.writeBigUInt64LE(BigInt(number), META.transaction);
  return page;
}
