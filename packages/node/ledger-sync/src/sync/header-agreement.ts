import { bytesToHex, compareBytes } from "@mobilecoin-ts/crypto";
import { type Block, isBlockIdValid, NO_PARENT_ID } from "@mobilecoin-ts/ledger";
import type { NetworkStateTracker } from "../network/network-state.ts";

/**
 * Returns the reason why a peer's headers are invalid, or undefined if they are valid. The headers must extend the
 * newest local block: each header needs the right parent id, the next index and a valid id (03 section 2.12 step 2).
 * The index check is an addition to that step.
 *
 * @param latest the newest local block. If undefined, the chain must start with an origin block.
 * @param hashed the headers whose ids are known to be valid. The function adds to them, so that a header that several
 * peers share is hashed once.
 */
export function findHeaderError(
  latest: Pick<Block, "index" | "id"> | undefined,
  headers: readonly Block[],
  hashed = new Set<Block>(),
): string | undefined {
  let index = latest === undefined ? 0n : latest.index + 1n;
  let parentId = latest?.id ?? NO_PARENT_ID;
  for (const block of headers) {
    if (block.index !== index) return `expected block ${index}, got block ${block.index}`;
    if (compareBytes(block.parentId, parentId) !== 0) {
      return `block ${block.index} is not a child of the previous block`;
    }
    if (!hashed.has(block) && !isBlockIdValid(block))
      return `the id of block ${block.index} is not the hash of its header`;
    hashed.add(block);
    index = block.index + 1n;
    parentId = block.id;
  }
  return undefined;
}

/**
 * Returns the longest chain that enough peers have (03 section 2.12 steps 3 to 5): the headers after the newest local
 * block, up to the highest block whose holders pass the quorum check. Returns undefined if no block passes.
 *
 * @param responses the validated headers from each peer, which all start at the same index.
 */
export function agreedHeaders(
  network: NetworkStateTracker,
  responses: ReadonlyMap<string, readonly Block[]>,
): readonly Block[] | undefined {
  if (!network.isBlockingAndQuorum(responses.keys())) return undefined;
  // The set of holders rarely changes between blocks, so cache the quorum check for each set.
  const known = new Map<string, boolean>();
  const isEnough = (peers: readonly string[]): boolean => {
    const key = JSON.stringify(peers);
    const found = known.get(key) ?? network.isBlockingAndQuorum(peers);
    known.set(key, found);
    return found;
  };
  for (let length = Math.max(0, ...[...responses.values()].map((one) => one.length)); length > 0; length--) {
    const holders = [...responses].filter(([, headers]) => headers.length >= length);
    for (const group of Map.groupBy(holders, ([, headers]) => bytesToHex(headers[length - 1]!.id)).values()) {
      if (isEnough(group.map(([peer]) => peer))) return group[0]![1].slice(0, length);
    }
  }
  return undefined;
}
