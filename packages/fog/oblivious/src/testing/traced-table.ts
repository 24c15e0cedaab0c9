import type { RandomBytes } from "@mobilecoin-ts/curve";
import { type TracedKernel, tracedKernel } from "../../../../../scripts/kernel/traced-kernel.ts";
import { kernelCode } from "../generated/kernel.ts";
import type { KernelExports, KernelImports, Operation } from "../kernel.ts";
import type { Layout } from "../layout.ts";
import { Table } from "../table.ts";
import { scrambled, seeded } from "./fixtures.ts";

const CODE = kernelCode();

/** An access reads one path, and then evicts along two. */
const PATHS_PER_ACCESS = 3;

interface Tree {
  readonly root: number;
  readonly end: number;
  readonly nodeSize: number;
  readonly leafCount: number;
  readonly pathAddress: number;
  pathCount: number;
  /** The leaf of each path that was read. */
  readonly leaves: number[];
}

/** A kernel's execution from the start of one path to the start of the next. */
interface Segment {
  /** The length of the path that was read, which varies in an uneven tree. It is 0 if no address is hidden. */
  readonly pathLength: number;
  /** A digest of all events. Addresses on the path that was read are reduced to a level and an offset in the node. */
  readonly digest: string;
}

/** Everything that the host observes, split into the part that must be random and the part that must be fixed. */
export interface Observation {
  /** The leaves that were read in each tree, in the order of `leafCounts`. */
  readonly leaves: readonly (readonly number[])[];
  readonly segments: readonly Segment[];
}

/** Returns the leaf of a path, given each node's position in its level. Throws if the nodes are not a whole path. */
function findLeaf(leafCount: number, positions: readonly number[]): number {
  const depth = 31 - Math.clz32(leafCount);
  const stem = positions[depth] ?? Number.NaN;
  const side = (positions[depth + 1] ?? 0) & 1;
  const isLong = stem + (1 << depth) < leafCount;
  for (let level = 0; level <= depth + 1; level++) {
    const expected = level <= depth ? stem % (1 << level) : isLong ? 2 * stem + side : undefined;
    if (positions[level] !== expected) throw new Error(`the nodes ${positions} are not a path to a leaf`);
  }
  return stem + (side << depth);
}

/** An instrumented kernel instance. */
class Instance {
  readonly kernel: TracedKernel;
  readonly trees: Tree[] = [];
  readonly segments: Segment[] = [];
  pool = { address: 0, length: 0 };
  /** The tree whose path is being read, and the first node that was accessed in each of its levels. */
  #reading: Tree | undefined;
  #positions: number[] = [];

  constructor({ host, env }: KernelImports, only: string | undefined) {
    const fillRandom = (address: number, length: number): undefined => {
      this.pool = { address: address >>> 0, length };
      host.fillRandom?.(address, length);
    };
    this.kernel = tracedKernel(CODE, {
      imports: { env, host: { ...host, fillRandom } },
      place: (address, isStore) => this.#hidePath(address, isStore),
      only,
    });
  }

  addTree(tree: number): void {
    const { call } = this.kernel;
    const root = call("rootOf", tree) >>> 0;
    const nodeSize = call("nodeSizeOf", tree);
    const leafCount = call("leafCountOf", tree);
    const end = root + (2 * leafCount - 1) * nodeSize;
    const pathAddress = call("pathAddress", tree) >>> 0;
    this.trees.push({ root, end, nodeSize, leafCount, pathAddress, pathCount: 0, leaves: [] });
  }

  endSegment(): void {
    const { events, hash } = this.kernel.cut();
    this.segments.push({ pathLength: this.#positions.length, digest: `${events} events, hash ${hash}` });
    this.#reading?.leaves.push(findLeaf(this.#reading.leafCount, this.#positions));
    this.#reading = undefined;
    this.#positions = [];
  }

  #hidePath(address: number, isStore: boolean): number {
    for (let i = 0; isStore && i < this.trees.length; i++) {
      const tree = this.trees[i]!;
      if (address !== tree.pathAddress) continue;
      this.endSegment();
      // Evictions follow a public schedule, so their addresses stay in the digest.
      if (tree.pathCount++ % PATHS_PER_ACCESS === 0) this.#reading = tree;
    }
    const tree = this.#reading;
    if (tree === undefined || address < tree.root || address >= tree.end) return address;
    const node = Math.floor((address - tree.root) / tree.nodeSize);
    const level = 31 - Math.clz32(node + 1);
    const position = node + 1 - (1 << level);
    this.#positions[level] ??= position;
    return this.#positions[level] === position ? -(address - position * tree.nodeSize) : address;
  }
}

/** A table whose kernels report every branch and address, as a host that single-steps an enclave would see them. */
export class TracedTable {
  readonly #table: Table;
  readonly #layout: Layout;
  readonly #instances: Instance[] = [];
  #random = seeded(0);

  /** Every table gets the same hash key. With `leavesOnly`, it runs much faster, but its digests are incomplete. */
  constructor(layout: Layout, { leavesOnly = false } = {}) {
    this.#layout = layout;
    this.#table = new Table(layout, {
      random: (length) => this.#random(length),
      instantiate: (imports) => {
        const instance = new Instance(imports, leavesOnly ? "i32.store" : undefined);
        this.#instances.push(instance);
        return instance.kernel.exports as object as KernelExports;
      },
    });
    const [index, ...stripes] = this.#instances;
    for (let level = 0; index?.kernel.call("indexTree", level); level++) {
      index.addTree(index.kernel.call("indexTree", level));
    }
    for (const stripe of stripes) stripe.addTree(stripe.kernel.call("valueTree"));
  }

  /** The number of leaves in each tree: the index's, its position maps', and then the stripes'. */
  get leafCounts(): number[] {
    return this.#instances.flatMap(({ trees }) => trees.map(({ leafCount }) => leafCount));
  }

  /** Bulk-loads keys with random values. */
  load(keys: readonly number[]): void {
    const { keySize, valueSize } = this.#layout;
    const fits = this.#table.stage(scrambled(keys, keySize), this.#random(keys.length * valueSize));
    if (!fits) throw new Error(`the table has no room for ${keys.length} keys`);
    this.#table.finishStaging();
  }

  /** Applies an operation to a batch of keys. */
  access(operation: Operation, keys: readonly number[]): void {
    const { keySize, valueSize } = this.#layout;
    this.#table.access(operation, scrambled(keys, keySize), scrambled(keys, valueSize));
  }

  /** Returns a function that restores the current state, and replaces all randomness that has not been used yet. */
  snapshot(): (seed: number) => void {
    const restores = this.#instances.map(({ kernel }) => kernel.snapshot());
    return (seed) => {
      for (const restore of restores) restore();
      this.setRandom(seeded(seed));
    };
  }

  /** Replaces the source of randomness, and all randomness that has not been used yet. */
  setRandom(random: RandomBytes): void {
    this.#random = random;
    for (const { kernel, pool } of this.#instances) kernel.memory.set(random(pool.length), pool.address);
  }

  /** Returns the host's view of `run`. */
  observe(run: () => void): Observation {
    this.#takeObservation();
    run();
    return this.#takeObservation();
  }

  #takeObservation(): Observation {
    for (const instance of this.#instances) instance.endSegment();
    return {
      leaves: this.#instances.flatMap(({ trees }) => trees.map(({ leaves }) => leaves.splice(0))),
      segments: this.#instances.flatMap(({ segments }) => segments.splice(0)),
    };
  }
}
