import type { ConnectRouter } from "@connectrpc/connect";
import { BlockchainAPI } from "@mobilecoin-ts/wire/gen/consensus_common_pb";
import { getBlocks } from "./get-blocks.ts";
import { getLastBlockInfo } from "./get-last-block-info.ts";
import type { BlockchainServiceOptions } from "./options.ts";

/** Registers `consensus_common.BlockchainAPI`, which serves public information about the chain (04 section 2.9.2). */
export function addBlockchainService(router: ConnectRouter, options: BlockchainServiceOptions): void {
  router.service(BlockchainAPI, {
    getLastBlockInfo: getLastBlockInfo(options),
    getBlocks: getBlocks(options),
  });
}
