import { createClient } from "@connectrpc/connect";
import { callOptions } from "@mobilecoin-ts/connection";
import { blockFromApi, type ComparedNode } from "@mobilecoin-ts/ledger";
import { BlockchainAPI } from "@mobilecoin-ts/wire/gen/consensus_common_pb";
import type { NetworkServices } from "../connect/network-services.ts";

/** Returns a client for the block headers of each of a network's consensus nodes. */
export function openComparedNodes(services: NetworkServices): readonly ComparedNode[] {
  const { endpoints } = services.open("consensus", (session): ComparedNode => {
    const settings = session();
    const api = createClient(BlockchainAPI, settings.transport);
    return {
      name: settings.responderId,
      async fetchBlocks(offset, limit, signal) {
        const { blocks } = await api.getBlocks({ offset, limit }, callOptions(settings, signal));
        return blocks.slice(0, limit).map((block, i) => blockFromApi(block, `blocks[${i}]`));
      },
      lastBlockInfo: (signal) => api.getLastBlockInfo({}, callOptions(settings, signal)),
    };
  });
  return endpoints.map(({ client }) => client);
}
