// Circuit ORAM (Wang, Chan, Shi 2015), without its position map. Each block is either in the stash or in a binary tree,
// on the path to its randomly assigned leaf. An access reads that path, gives the block a fresh leaf and moves it to the
// stash. It then evicts along two paths, chosen in a fixed order. Secret values are selected with masks (select.ts),
// and only paths determine addresses.
//
// A leaf's lowest bit selects the root's child, so evicting leaves 0, 1, 2, ... is the paper's reverse lexicographic
// order, and it walks through each level sequentially. The number of leaves need not be a power of two: as in linear
// hashing, only the first nodes of the last complete level have children.

import { allocate } from "./memory";
import { either, equal, less } from "./select";
import { ENTRY, exchangeSelected, gatherSelected } from "./selection";

/** The number of slots per node. */
export const Z: u32 = 2;

/** The stash capacity in blocks. The package README derives the overflow probability from it. */
export const STASH: u32 = 64;

/** The number of evictions per access. */
const EVICTIONS: u32 = 2;

/**
 * The size of the header at the start of every slot: a 96-bit block id, followed by the block's leaf. The id's first word
 * is zero if and only if the slot is empty.
 */
export const HEADER: u32 = 16;
export const LEAF_OFFSET: u32 = 12;

/** The size of the two write counters that follow each node if the host stores part of the tree. They detect replays. */
const COUNTERS: u32 = 16;

const MAX_LEVELS: u32 = 32;

// @ts-ignore: decorator
@external("host", "fetchNode")
declare function fetchNode(node: u32, address: usize, counter: usize): void;
// @ts-ignore: decorator
@external("host", "storeNode")
declare function storeNode(node: u32, address: usize, counter: usize): void;

@unmanaged
export class Tree {
  /** The size of a slot in bytes, including its header. It is a multiple of 16. */
  slotSize: u32;
  nodeSize: u32;
  leafCount: u32;
  /** The last complete level. The root is at level 0. */
  depth: u32;
  /** The number of top levels stored in this memory. The host stores the rest. */
  levelsInside: u32;
  /** The leaf of the next eviction. */
  nextEviction: u32;
  /** The stash's slots, followed by the nodes, level by level. */
  slots: usize;
  /** One node buffer for each level that the host stores. */
  buffers: usize;
  /** The selection (selection.ts) of the stash's slots, followed by those on the current path. Entry -1 is `block`. */
  selection: usize;
  /** The open block, or the block being carried down the path during an eviction. */
  block: usize;
  /** The eviction plan, which has four words per level (see `planOf`). */
  plan: usize;
  /** Working memory for a bulk load: eight bytes per slot. */
  scratch: usize;
}

/**
 * Creates an empty tree for up to twice `leafCount` blocks of `blockSize` bytes.
 *
 * @param levelsInside The number of levels to store in this memory, or 0 for all of them.
 * @returns its address, or 0 if there is not enough memory.
 */
export function createTree(leafCount: u32, blockSize: u32, levelsInside: u32): usize {
  const tree = changetype<Tree>(allocate(offsetof<Tree>()));
  const isWhole = levelsInside === 0;
  tree.slotSize = HEADER + ((blockSize + 15) & ~15);
  tree.nodeSize = Z * tree.slotSize + (isWhole ? 0 : COUNTERS);
  tree.leafCount = leafCount;
  tree.depth = 31 - clz<u32>(leafCount);
  tree.levelsInside = isWhole ? MAX_LEVELS : levelsInside;
  tree.buffers = allocate(isWhole ? 0 : MAX_LEVELS * tree.nodeSize);
  tree.selection = allocate((1 + STASH + Z * MAX_LEVELS) * ENTRY) + ENTRY;
  tree.block = allocate(tree.slotSize);
  store<usize>(tree.selection - ENTRY, tree.block);
  tree.plan = allocate((MAX_LEVELS + 1) * 16);
  const nodeCount = isWhole ? u64(leafCount) * 2 - 1 : (u64(1) << levelsInside) - 1;
  tree.slots = allocate(u64(STASH * tree.slotSize) + nodeCount * u64(tree.nodeSize));
  tree.scratch = allocate(isWhole ? (u64(STASH) + nodeCount * Z) * 8 : 0);
  if (tree.slots === 0 || tree.scratch === 0) return 0;
  for (let slot: u32 = 0; slot < STASH; slot++) store<usize>(entryOf(tree, slot), slotAt(tree, slot));
  return changetype<usize>(tree);
}

/** Returns a slot's address. Slots beyond the stash are contiguous only if the whole tree is in this memory. */
// @ts-ignore: decorator
@inline
export function slotAt(tree: Tree, slot: u32): usize {
  return tree.slots + usize(slot) * tree.slotSize;
}

// @ts-ignore: decorator
@inline
function entryOf(tree: Tree, index: u32): usize {
  return tree.selection + index * ENTRY;
}

/** Returns the number of nodes on the path to a leaf, without branching on the leaf. */
// @ts-ignore: decorator
@inline
export function pathLength(tree: Tree, leaf: u32): u32 {
  const width: u32 = 1 << tree.depth;
  return tree.depth + 1 - less(leaf & (width - 1), tree.leafCount - width);
}

/** Returns the number of the node at `level` on the path to a leaf, without branching on the leaf. */
// @ts-ignore: decorator
@inline
export function nodeOf(tree: Tree, leaf: u32, level: u32): u32 {
  const first: u32 = (1 << level) - 1;
  if (level <= tree.depth) return first + (leaf & first);
  return first + (leaf & (first >>> 1)) * 2 + (leaf >>> tree.depth);
}

/** Returns the address of the write counter for the path's node at `level`. Its parent holds the counter. */
function counterOf(tree: Tree, leaf: u32, level: u32): usize {
  const parent = load<usize>(entryOf(tree, STASH + (level - 1) * Z));
  return parent + Z * tree.slotSize + ((leaf >>> (level - 1)) & 1) * 8;
}

/** Loads the path to a leaf and lists its slots in the selection. Returns the path's length. */
function enterPath(tree: Tree, leaf: u32): u32 {
  const length = pathLength(tree, leaf);
  const root = slotAt(tree, STASH);
  for (let level: u32 = 0; level < length; level++) {
    const node = nodeOf(tree, leaf, level);
    let address = root + usize(node) * tree.nodeSize;
    if (level >= tree.levelsInside) {
      address = tree.buffers + level * tree.nodeSize;
      fetchNode(node, address, counterOf(tree, leaf, level));
    }
    const entry = entryOf(tree, STASH + level * Z);
    store<usize>(entry, address);
    store<usize>(entry, address + tree.slotSize, ENTRY);
  }
  return length;
}

/** Writes host-stored nodes back, starting at the leaf, because storing a node updates its parent. */
function leavePath(tree: Tree, leaf: u32, length: u32): void {
  for (let level = length - 1; level >= tree.levelsInside; level--) {
    storeNode(nodeOf(tree, leaf, level), tree.buffers + level * tree.nodeSize, counterOf(tree, leaf, level));
  }
}

/** Reads every cache line of the current path in a tight loop, so that the cache misses overlap. */
function prefetch(tree: Tree, length: u32): void {
  let sum: u32 = 0;
  const size = tree.nodeSize;
  for (let level = length; level-- > 0; ) {
    const node = load<usize>(entryOf(tree, STASH + level * Z));
    for (let at = node, end = node + size; at < end; at += 64) sum |= load<u32>(at);
  }
  // Storing the result keeps the compiler from removing the loop. The plan is rewritten before it is used.
  store<u32>(tree.plan, sum);
}

/**
 * Moves a block from the path to `leaf` to `tree.block`, where it can be read and modified. An absent block reads as
 * zeros. Call `close` before opening another block.
 *
 * @param header The block's id and its new leaf.
 */
export function open(tree: Tree, header: v128, leaf: u32): void {
  const length = enterPath(tree, leaf);
  const count = STASH + length * Z;
  prefetch(tree, length);
  const low = i64x2.extract_lane(header, 0);
  const high = i32x4.extract_lane(header, 2);
  for (let entry = tree.selection, end = entryOf(tree, count); entry < end; entry += ENTRY) {
    const slot = load<usize>(entry);
    const id = load<u64>(slot);
    const difference = id ^ low;
    const isMatch = equal(u32(difference) | u32(difference >>> 32) | (load<u32>(slot, 8) ^ high), 0);
    store<i32>(entry, isMatch, 4);
    store<u32>(slot, u32(id) & ~isMatch);
  }
  gatherSelected(tree.block, tree.slotSize, tree.selection, count);
  v128.store(tree.block, header);
  leavePath(tree, leaf, length);
}

/** Returns the open block to the tree, or discards it if `keep` is clear, and evicts. Traps if the stash overflows. */
export function close(tree: Tree, keep: i32): void {
  store<u32>(tree.block, load<u32>(tree.block) & keep);
  for (let i: u32 = 0; i < EVICTIONS; i++) {
    const leaf = tree.nextEviction;
    tree.nextEviction = (leaf + 1) & less(leaf + 1, tree.leafCount);
    const length = enterPath(tree, leaf);
    // The first eviction considers the open block as one more slot of the stash.
    planEviction(tree, leaf, length, i === 0 ? STASH + 1 : STASH);
    if (i === 0) stashAndPick(tree);
    else pick(tree);
    carryDown(tree, length);
    leavePath(tree, leaf, length);
  }
}

/** Returns the index, among the surveyed slots, of the stashed block that the plan moves down, or -1 if there is none. */
// @ts-ignore: decorator
@inline
function pickedSlot(tree: Tree): i32 {
  return load<i32>(tree.plan) | (load<i32>(tree.plan, 12) >> 31);
}

/** Swaps the open block with the picked one, or with an empty slot if none is picked, unless it is picked itself. */
function stashAndPick(tree: Tree): void {
  const picked = pickedSlot(tree);
  let waiting = picked >> 31;
  for (let slot: u32 = 0; slot < STASH; slot++) {
    const entry = entryOf(tree, slot);
    const here = equal(load<u32>(load<usize>(entry)), 0) & waiting;
    store<i32>(entry, here | equal(slot + 1, picked), 4);
    waiting &= ~here;
  }
  if (waiting !== 0) unreachable();
  exchangeSelected(tree.block, tree.slotSize, tree.selection, STASH);
}

/** Moves the picked block, or an empty one, from the stash to `tree.block`. */
function pick(tree: Tree): void {
  const picked = pickedSlot(tree);
  for (let slot: u32 = 0; slot < STASH; slot++) store<i32>(entryOf(tree, slot), equal(slot, picked), 4);
  gatherSelected(tree.block, tree.slotSize, tree.selection, STASH);
  for (let entry = tree.selection, end = entryOf(tree, STASH); entry < end; entry += ENTRY) {
    const slot = load<usize>(entry);
    store<u32>(slot, load<u32>(slot) & ~load<u32>(entry, 4));
  }
}

// An eviction numbers the stash as stage 0 and the path's nodes as stages 1 and up. The plan has four words per stage:
// the slot of the stage's deepest block, a mask that is set if it has an empty slot, the stage of the deepest block above
// it (-1 if none can reach it), and the stage to which its own deepest block moves (-1 if it stays).
// @ts-ignore: decorator
@inline
function planOf(tree: Tree, stage: u32): usize {
  return tree.plan + (usize(stage) << 4);
}

/**
 * Records a stage's deepest block and whether it has an empty slot. Returns the last stage that the block can reach, or
 * 0 if the stage is empty.
 *
 * @param bottom A bit that marks the path's last level.
 */
// @ts-ignore: decorator
@inline
function survey(plan: usize, entries: usize, slots: u32, leaf: u32, bottom: u32): i32 {
  // The candidates are compared by reach, with their slot in the low byte.
  let best: i32 = 0;
  let room: i32 = 0;
  for (let slot: u32 = 0; slot < slots; slot++) {
    const header = load<usize>(entries + slot * ENTRY);
    const isEmpty = equal(load<u32>(header), 0);
    const reach = ctz<u32>((load<u32>(header, LEAF_OFFSET) ^ leaf) | bottom) + 1;
    const candidate = ((reach << 8) | slot) & ~isEmpty;
    best = either(less(best, candidate), candidate, best);
    room |= isEmpty;
  }
  store<u32>(plan, best & 255);
  store<i32>(plan, room, 4);
  return best >>> 8;
}

/** Plans an eviction in two passes over the headers, so that a single pass over the blocks can perform it. */
function planEviction(tree: Tree, leaf: u32, length: u32, stashSlots: u32): void {
  const bottom: u32 = 1 << (length - 1);
  let goal = survey(tree.plan, entryOf(tree, STASH - stashSlots), stashSlots, leaf, bottom);
  let source: i32 = ~less(0, goal);
  store<i32>(tree.plan, -1, 8);
  for (let stage: u32 = 1; stage <= length; stage++) {
    const plan = planOf(tree, stage);
    store<i32>(plan, source | less(goal, stage), 8);
    const reach = survey(plan, entryOf(tree, STASH + (stage - 1) * Z), Z, leaf, bottom);
    const isDeeper = less(goal, reach);
    goal = either(isDeeper, reach, goal);
    source = either(isDeeper, stage, source);
  }
  let target: i32 = -1;
  source = -1;
  for (let stage = i32(length); stage >= 0; stage--) {
    const plan = planOf(tree, stage);
    const gives = equal(stage, source);
    store<i32>(plan, target | ~gives, 12);
    target |= gives;
    source |= gives;
    const from = load<i32>(plan, 8);
    // A stage is -1 or small, so an arithmetic shift turns "is -1" into a mask.
    const takes = (((target >> 31) & load<i32>(plan, 4)) | gives) & ~(from >> 31);
    source = either(takes, from, source);
    target = either(takes, stage, target);
  }
}

/** Carries the block in `tree.block` down the path, swapping it with other blocks as the plan specifies. */
function carryDown(tree: Tree, length: u32): void {
  let target = load<i32>(tree.plan, 12);
  for (let stage: u32 = 1; stage <= length; stage++) {
    const plan = planOf(tree, stage);
    const entry = entryOf(tree, STASH + (stage - 1) * Z);
    const next = load<i32>(plan, 12);
    const gives = ~(next >> 31);
    const isActive = gives | equal(stage, target);
    // An outgoing block frees its slot for the incoming one. Otherwise, the incoming block takes an empty slot.
    const isFirst = i32(either(gives, load<i32>(plan) - 1, equal(load<u32>(load<usize>(entry)), 0)));
    store<i32>(entry, isActive & isFirst, 4);
    store<i32>(entry, isActive & ~isFirst, ENTRY + 4);
    target = either(isActive, next, target);
  }
  exchangeSelected(tree.block, tree.slotSize, entryOf(tree, STASH), length * Z);
}

/** Returns the number of blocks in a tree's stash. Used by tests and benchmarks. */
export function stashSize(address: usize): u32 {
  let count: u32 = 0;
  for (let slot: u32 = 0; slot < STASH; slot++) {
    count += u32(load<u32>(slotAt(changetype<Tree>(address), slot)) !== 0);
  }
  return count;
}

/** Returns the address of a tree's root, so that tests can interpret traced accesses. */
export function rootOf(address: usize): usize {
  return slotAt(changetype<Tree>(address), STASH);
}

export function nodeSizeOf(address: usize): u32 {
  return changetype<Tree>(address).nodeSize;
}

export function leafCountOf(address: usize): u32 {
  return changetype<Tree>(address).leafCount;
}

/** Returns the address that is written once at the start of each path, so that tests can split a trace into paths. */
export function pathAddress(address: usize): usize {
  return entryOf(changetype<Tree>(address), STASH);
}
