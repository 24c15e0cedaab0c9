import { type CallOptions, createClient, type Transport } from "@connectrpc/connect";
import { type LastBlockInfo, lastBlockInfoOf } from "@mobilecoin-ts/connection";
import { type Block, blockFromApi } from "@mobilecoin-ts/ledger";
import { BlockchainAPI } from "@mobilecoin-ts/wire/gen/consensus_common_pb";

/** The maximum number of headers in one response from a node (03 section 2.11). */
export const MAX_BLOCKS_PER_ANSWER = 2_000;

/** A node that serves block headers. Its responses are not trusted and only count as votes. */
export interface BlockSource {
  /** The canonical responder id (`host:port`), as it appears in the quorum set. */
  readonly name: string;
  /** Returns up to `limit` consecutive headers starting at `from`. Returns fewer, or none, at the tip of the chain. */
  fetchBlocks(from: bigint, limit: number, signal: AbortSignal): Promise<readonly Block[]>;
}

/** A node that also reports its latest block. */
export interface PolledBlockSource extends BlockSource {
  lastBlockInfo(signal: AbortSignal): Promise<LastBlockInfo>;
}

/**
 * Returns a block source that queries a node over gRPC (`consensus_common.BlockchainAPI`). The caller must close the
 * transport.
 */
export function grpcBlockSource(name: string, transport: Transport): PolledBlockSource {
  const client = createClient(BlockchainAPI, transport);
  return {
    name,
    async fetchBlocks(from, limit, signal) {
      const options: CallOptions = { signal };
      const { blocks } = await client.getBlocks({ offset: from, limit }, options);
      return blocks.slice(0, limit).map((block, i) => blockFromApi(block, `blocks[${i}]`));
    },
    async lastBlockInfo(signal) {
      return lastBlockInfoOf(await client.getLastBlockInfo({}, { signal }));
    },
  };
}
