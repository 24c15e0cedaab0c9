import { bytesToHex } from "@mobilecoin-ts/crypto";
import {
  type Block,
  type BlockContents,
  blockContentsHash,
  blockIdOf,
  DEFAULT_ROOT_ELEMENT,
  NO_PARENT_ID,
  treeHeight,
} from "@mobilecoin-ts/ledger";
import { repeatedKeys } from "./repeated-keys.ts";
import type { Comparison, HeaderCheck, Outcome, RepeatedKey, UniqueCheck } from "./report.ts";

/** The known state of the chain before a block. */
export interface Before {
  /** The previous block's header. */
  readonly parent?: Block | undefined;
  /** The leaf count and 32-byte root hash of the Merkle tree of all earlier outputs. */
  readonly tree?: { readonly leafCount: bigint; readonly root: Uint8Array } | undefined;
  /**
   * The keys that appear twice in this block, or that also appear in an earlier block. By default, only this block is
   * searched for duplicates.
   */
  readonly repeated?: readonly RepeatedKey[] | undefined;
}

/** Checks a block's header against its contents and the preceding chain (03 sections 2.3, 2.4 and 2.7). */
export function headerChecks(
  block: Block,
  contents: BlockContents,
  before: Before,
): (HeaderCheck | UniqueCheck)[] {
  return [
    compared("contents", [hashes("header.contentsHash", block.contentsHash, blockContentsHash(contents))]),
    compared("id", [hashes("header.id", block.id, blockIdOf(block))]),
    parentCheck(block, before.parent),
    countCheck(block, contents, before.parent),
    rootCheck(block, contents, before.tree),
    uniqueCheck(block, contents, before),
  ];
}

function uniqueCheck(block: Block, contents: BlockContents, { tree, repeated }: Before): UniqueCheck {
  const found = repeated ?? repeatedKeys(contents, block.index, new Map());
  const check = { subject: "unique", compared: [], repeated: found } as const;
  if (found.length > 0) return { ...check, outcome: "false" };
  return block.index === 0n || tree?.leafCount === outputsBefore(block, contents)
    ? { ...check, outcome: "holds" }
    : { ...check, outcome: "open", reason: "needsAllBlocks" };
}

function outputsBefore(block: Block, { outputs }: BlockContents): bigint {
  return block.cumulativeTxOutCount - BigInt(outputs.length);
}

function hashes(field: string, stated: Uint8Array, found: Uint8Array): Comparison {
  return { field, stated: bytesToHex(stated), found: bytesToHex(found) };
}

function numbers(field: string, stated: bigint, found: bigint): Comparison {
  return { field, stated: `${stated}`, found: `${found}` };
}

export function agrees({ stated, found }: Comparison): boolean {
  return stated === found;
}

/** Builds a check that fails if any comparison differs. Otherwise it passes, or is inconclusive if `reason` is set. */
function compared(
  subject: HeaderCheck["subject"],
  comparisons: readonly Comparison[],
  reason?: HeaderCheck["reason"],
): HeaderCheck {
  const outcomeIfEqual: Outcome = reason === undefined ? "holds" : "open";
  const outcome = comparisons.every(agrees) ? outcomeIfEqual : "false";
  return { subject, outcome, compared: comparisons, ...(reason === undefined ? {} : { reason }) };
}

/** Checks the link to the parent. The parent's ID is recomputed because the ID in its header cannot be trusted. */
function parentCheck(block: Block, parent: Block | undefined): HeaderCheck {
  if (block.index === 0n) {
    return compared("parent", [
      hashes("header.parentId", block.parentId, NO_PARENT_ID),
      numbers("header.version", BigInt(block.version), 0n),
    ]);
  }
  if (parent === undefined) return compared("parent", [], "noParent");
  const version = Math.max(block.version, parent.version);
  return compared("parent", [
    hashes("header.parentId", block.parentId, blockIdOf(parent)),
    numbers("header.index", block.index, parent.index + 1n),
    numbers("header.version", BigInt(block.version), BigInt(version)),
  ]);
}

function countCheck(block: Block, { outputs }: BlockContents, parent: Block | undefined): HeaderCheck {
  const own = BigInt(outputs.length);
  const field = "header.cumulativeOutputCount";
  const count = block.cumulativeTxOutCount;
  if (block.index === 0n) return compared("outputCount", [numbers(field, count, own)]);
  if (parent !== undefined) {
    return compared("outputCount", [numbers(field, count, parent.cumulativeTxOutCount + own)]);
  }
  return compared("outputCount", count < own ? [numbers(field, count, own)] : [], "noParent");
}

/**
 * Checks the root element. Its range can be derived from the block's own output count, but computing its hash requires
 * all earlier outputs.
 */
function rootCheck(block: Block, contents: BlockContents, tree: Before["tree"]): HeaderCheck {
  const { range, hash } = block.rootElement;
  const isEmpty =
    range.from === 0n && range.to === 0n && bytesToHex(hash) === bytesToHex(DEFAULT_ROOT_ELEMENT.hash);
  if (isEmpty) return compared("rootElement", [], "saysNothing");
  const leafCount = outputsBefore(block, contents);
  const last = (1n << BigInt(treeHeight(leafCount < 0n ? 0n : leafCount))) - 1n;
  const ranges = [
    numbers("header.rootElement.from", range.from, 0n),
    numbers("header.rootElement.to", range.to, last),
  ];
  if (tree === undefined || tree.leafCount !== leafCount) {
    return compared("rootElement", ranges, "needsAllOutputs");
  }
  return compared("rootElement", [...ranges, hashes("header.rootElement.hash", hash, tree.root)]);
}
