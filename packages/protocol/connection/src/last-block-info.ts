import type { LastBlockInfoResponse } from "@mobilecoin-ts/wire/gen/consensus_common_pb";

const MOB_TOKEN_ID = 0n;

/** A node's latest block index, minimum fees and block version. */
export interface LastBlockInfo {
  readonly index: bigint;
  /**
   * The minimum fee of each token in its smallest unit, ordered by token id. Tokens whose fee the node does not know
   * are omitted.
   */
  readonly minimumFees: ReadonlyMap<bigint, bigint>;
  /** The block version that the node produces. */
  readonly networkBlockVersion: number;
}

/** Parses a `GetLastBlockInfo` response (04 section 2.9.2). */
export function lastBlockInfoOf(response: LastBlockInfoResponse): LastBlockInfo {
  const { index, minimumFees, mobMinimumFee, networkBlockVersion } = response;
  const fees = Object.entries(minimumFees).map(([tokenId, fee]) => [BigInt(tokenId), fee] as const);
  // Nodes that predate multiple tokens report only the fee of token 0. A fee of 0 means that it is unknown.
  const all = fees.length > 0 ? fees : [[MOB_TOKEN_ID, mobMinimumFee] as const];
  const known = all.filter(([, fee]) => fee !== 0n).sort(([a], [b]) => (a < b ? -1 : 1));
  return { index, minimumFees: new Map(known), networkBlockVersion };
}
