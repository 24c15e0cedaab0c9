import { signBlock } from "@mobilecoin-ts/ledger";
import { networkOfPeers, type PolledBlockSource } from "@mobilecoin-ts/ledger-sync";
import { VerifiedChain } from "@mobilecoin-ts/ledger-sync/internal";
import { type Clock, systemClock } from "@mobilecoin-ts/runtime";
import type { FogNetwork } from "@mobilecoin-ts/sdk/fog";
import { VerifiedAccess } from "@mobilecoin-ts/sdk/internal";
import type { MemoryLedger } from "@mobilecoin-ts/sdk/testing";

interface Options {
  readonly clock?: Clock;
  /** Runs each request to a node or to the archive. */
  readonly call?: <T>(request: () => Promise<T>) => Promise<T>;
  /** Returns whether an archive lacks a block at the moment. It can delay the response, or throw to fail the request. */
  readonly lacksBlock?: (index: bigint, archive: number, signal: AbortSignal) => boolean | Promise<boolean>;
  /** The number of archives. Defaults to 1. */
  readonly archiveCount?: number;
}

/** Returns the connection of `wallet-service --verify-blocks`, with a node and archives that serve a ledger in memory. */
export function connectVerified(
  ledger: Pick<MemoryLedger, "networkState" | "readHeaders" | "readContents" | "blocks">,
  fog: FogNetwork,
  { clock = systemClock, call = (request) => request(), lacksBlock, archiveCount = 1 }: Options = {},
): VerifiedAccess {
  const lastBlockInfo = async () => {
    const { blockCount, blockVersion, minimumFees } = await call(() => ledger.networkState());
    const index = blockCount - 1n;
    return { index, blockIndex: index, blockVersion, networkBlockVersion: blockVersion, minimumFees };
  };
  const peer: PolledBlockSource = {
    name: "node:1",
    lastBlockInfo,
    fetchBlocks: (from, limit) => call(async () => ledger.readHeaders(from, limit)),
  };
  const readBlock = async (index: bigint, archive: number, signal: AbortSignal) => {
    if (await lacksBlock?.(index, archive, signal)) return undefined;
    const [block] = ledger.readHeaders(index, 1);
    const signedAt = (await Array.fromAsync(ledger.blocks(index, index + 1n)))[0]?.signedAt;
    if (block === undefined) return undefined;
    const signature = signedAt === undefined ? undefined : signBlock(block, new Uint8Array(32), signedAt);
    return { block, contents: ledger.readContents(index), signature, metadata: undefined };
  };
  const chain = new VerifiedChain({
    network: networkOfPeers([peer.name]),
    peers: [peer],
    archives: Array.from({ length: archiveCount }, (_, archive) => ({
      name: `archive ${archive}`,
      fetchBlock: (index, _expected, signal) => call(() => readBlock(index, archive, signal)),
    })),
    clock,
    signal: new AbortController().signal,
  });
  return new VerifiedAccess({ chain, nodes: { lastBlockInfo }, fog, clock });
}
