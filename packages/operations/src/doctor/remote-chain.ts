import { bytesToHex } from "@mobilecoin-ts/crypto";
import { grpcBlockSource } from "@mobilecoin-ts/ledger-sync";
import type { ServiceUri } from "@mobilecoin-ts/wire";
import type { Protocol } from "./observations.ts";
import { openTransport } from "./open-transport.ts";
import type { Chain } from "./server-check.ts";

/** Returns the chain that a node serves on its client or peer port. */
export function createServedChain(uri: ServiceUri, lastIndex: bigint, protocol: Protocol = "gRPC"): Chain {
  return {
    lastIndex,
    async readIds(indexes, settings) {
      using transport = openTransport(settings, uri, protocol);
      const source = grpcBlockSource(`${uri}`, transport);
      const fetchId = async (index: bigint) => {
        const [block] = await source.fetchBlocks(index, 1, AbortSignal.timeout(settings.timeoutMs));
        if (block?.index !== index) throw new Error(`the node did not return block ${index}`);
        return [index, bytesToHex(block.id)] as const;
      };
      return new Map(await Promise.all(indexes.map(fetchId)));
    },
  };
}

/**
 * Returns the chain of a node whose admin port reports only its latest block. Earlier blocks come from `peerUri`, but
 * only if that port serves the same latest block, because behind a tunnel it may belong to another node.
 */
export function createReportedChain(
  lastIndex: bigint,
  lastId: string,
  peerUri: ServiceUri | undefined,
): Chain {
  return {
    lastIndex,
    lastId,
    async readIds(indexes, settings) {
      const served = peerUri && createServedChain(peerUri, lastIndex).readIds(indexes, settings);
      // The peer port may be unreachable from here. The comparison lists the nodes that this leaves unchecked.
      const ids = await served?.catch(() => undefined);
      return ids?.get(lastIndex) === lastId ? ids : new Map([[lastIndex, lastId]]);
    },
  };
}
