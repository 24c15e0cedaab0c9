import { type Block, MerkleTree } from "@mobilecoin-ts/ledger";
import { txOutMerkleLeaf } from "@mobilecoin-ts/transaction";
import { readArchiveBlock, splitArchiveFile } from "./archive-file.ts";
import { checksOf } from "./check-block.ts";
import type { Before } from "./header-checks.ts";
import { repeatedKeys, type SeenKeys } from "./repeated-keys.ts";
import { type Verdict, verdictOf } from "./report.ts";
import { type VerifiedBlock, verifyBlock } from "./verified-block.ts";

/** The summary of one block in a file. */
export interface FileRow {
  /** The block's index, or undefined if the block cannot be decoded. */
  readonly index: string | undefined;
  readonly verdict: Verdict;
  readonly outputCount: number;
}

interface Entry {
  readonly bytes: Uint8Array;
  readonly before: Before;
}

/**
 * A single-block or merged archive file. Each block is checked against those before it. If the file starts at the
 * origin block, the output Merkle tree is rebuilt so that root elements can also be checked.
 */
export class ArchiveFile {
  readonly #entries: Entry[] = [];
  readonly #blocks: readonly Uint8Array[];
  #parent: Block | undefined;
  #tree: MerkleTree | undefined;
  readonly #seen: SeenKeys = new Map();

  constructor(bytes: Uint8Array) {
    this.#blocks = splitArchiveFile(bytes);
  }

  get blockCount(): number {
    return this.#blocks.length;
  }

  /** Checks the blocks lazily, in order. */
  *rows(): Generator<FileRow> {
    for (const bytes of this.#blocks) yield this.#row(bytes);
  }

  /** Returns the full report for a block that `rows` has already yielded. */
  block(position: number): VerifiedBlock {
    const { bytes, before } = this.#entries[position]!;
    return verifyBlock({ bytes, ...before });
  }

  #row(bytes: Uint8Array): FileRow {
    const tree = this.#tree && { leafCount: this.#tree.leafCount, root: this.#tree.rootHash() };
    const { data: read } = readArchiveBlock(bytes);
    const repeated = read && repeatedKeys(read.contents, read.block.index, this.#seen);
    const before: Before = { parent: this.#parent, tree, repeated };
    const { data, checks } = checksOf({ bytes, ...before });
    this.#entries.push({ bytes, before });
    const verdict = verdictOf(checks);
    this.#parent = data?.block;
    if (data === undefined) {
      this.#tree = undefined;
      return { index: undefined, verdict, outputCount: 0 };
    }
    const { block, contents } = data;
    if (block.index === 0n) this.#tree = new MerkleTree();
    // Stop building the tree if the contents are invalid, because every later root would then be reported as a
    // mismatch.
    if (checks.some(({ subject, outcome }) => subject === "contents" && outcome === "false")) {
      this.#tree = undefined;
    }
    for (const output of contents.outputs) this.#tree?.push(txOutMerkleLeaf(output));
    return { index: `${block.index}`, verdict, outputCount: contents.outputs.length };
  }
}
