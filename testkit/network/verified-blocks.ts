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
  /** Returns whether the archive lacks a block at the moment. */
  readonly lacksBlock?: (index: bigint) => boolean;
}

/** Returns the connection of `wallet-service --verify-blocks`, with a node and an archive that serve a ledger in memory. */
export function connectVerified(
  ledger: MemoryLedger,
  fog: FogNetwork,
  { clock = systemClock, call = (request) => request(), lacksBlock }: Options = {},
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
  const readBlock = async (index: bigint) => {
    const [block] = ledger.readHeaders(index, 1);
    const signedAt = (await Array.fromAsync(ledger.blocks(index, index + 1n)))[0]?.signedAt;
    if (block === undefined || lacksBlock?.(index)) return undefined;
    const signature = signedAt === undefined ? undefined : signBlock(block, new Uint8Array(32), signedAt);
    return { block, contents: ledger.readContents(index), signature, metadata: undefined };
  };
  const chain = new VerifiedChain({
    network: networkOfPeers([peer.name]),
    peers: [peer],
    archives: [{ name: "archive", fetchBlock: (index) => call(() => readBlock(index)) }],
    clock,
    signal: new AbortController().signal,
  });
  return new VerifiedAccess({ chain, nodes: { lastBlockInfo }, fog, clock });
}
