import { createClient, createRouterTransport } from "@connectrpc/connect";
import { makeOriginBlock } from "@mobilecoin-ts/ledger";
import { BlockchainAPI } from "@mobilecoin-ts/wire/gen/consensus_common_pb";
import { addBlockchainService } from "../services/blockchain/blockchain-service.ts";
import type { BlockchainServiceOptions } from "../services/blockchain/options.ts";

const FEES = new Map([
  [0n, 400n],
  [1n, 1024n],
]);

/** Returns a client for a blockchain service whose blocks differ only in their index. */
export function testBlockchainService(
  blockCount: bigint,
  authenticate: BlockchainServiceOptions["authenticate"] = () => undefined,
) {
  const { block } = makeOriginBlock([]);
  const store = { blockCount: () => blockCount, block: (index: bigint) => ({ ...block, index }) };
  const transport = createRouterTransport((router) =>
    addBlockchainService(router, { store, fees: FEES, blockVersion: 4, authenticate }),
  );
  return createClient(BlockchainAPI, transport);
}
