import { grpcTransport } from "@mobilecoin-ts/service";
import { consensusStream } from "../peers/consensus-stream.ts";
import { Peer } from "../peers/peer.ts";
import type { NodeParts } from "./node-parts.ts";

/** A connection to each node that this one dials. They open when something is to be said, and close with `started`. */
export function connectPeers(parts: NodeParts, started: AsyncDisposableStack): readonly Peer[] {
  const { options, nodeId, txManager, clock, metrics } = parts;
  return options.network.broadcastPeers.map(({ uri }) => {
    const transport = grpcTransport(uri);
    started.defer(() => transport.close());
    return new Peer({
      uri,
      transport,
      makeStream: (onUnheard) => consensusStream(transport, nodeId.responderId, onUnheard),
      localNode: nodeId,
      chainId: options.chainId,
      enclave: options.enclave,
      txManager,
      clock,
      jitter: Math.random,
      log: options.logger,
      metrics,
    });
  });
}
