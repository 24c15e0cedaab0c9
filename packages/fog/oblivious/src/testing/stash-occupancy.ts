import type { RandomBytes } from "@mobilecoin-ts/curve";
import { Kernel, OPERATIONS, TICKET_SIZE } from "../kernel.ts";
import { computeStripeBytes } from "../memory-sizes.ts";

/**
 * Fills a tree to its limit and reads its blocks in a cycle, which is the worst case for a tree ORAM's stash. Returns
 * how many accesses left 0, 1, 2, ... blocks in the stash.
 */
export function stashOccupancy(leafCount: number, accesses: number, random: RandomBytes): number[] {
  const kernel = new Kernel(computeStripeBytes({ valueSize: 8, leafCount }, 8), { random });
  const { exports } = kernel;
  exports.createValues(8, 0, 8, leafCount, 0);
  const ticket = new Uint32Array(exports.memory.buffer, exports.ticketsAddress(), TICKET_SIZE / 4);
  const leaves = new Uint32Array(2 * leafCount);
  const pool = new Uint32Array(4096);
  const counts: number[] = [];
  // The first two cycles fill the tree and bring it to its steady state.
  const warmUp = 2 * leaves.length;
  for (let i = 0; i < warmUp + accesses; i++) {
    if (i % pool.length === 0) new Uint8Array(pool.buffer).set(random(pool.byteLength));
    const block = i % leaves.length;
    const leaf = Math.floor(((pool[i % pool.length] ?? 0) / 2 ** 32) * leafCount);
    ticket.set([block + 1, 0, 0, leaf, leaves[block] ?? 0, -1, -1]);
    leaves[block] = leaf;
    exports.accessValues(OPERATIONS.read, 1);
    if (i < warmUp) continue;
    const size = exports.stashSize(exports.valueTree());
    while (counts.length <= size) counts.push(0);
    counts[size] = (counts[size] ?? 0) + 1;
  }
  return counts;
}
