import { grpcTransport } from "@mobilecoin-ts/service";
import { consensusStream } from "../peers/consensus-stream.ts";
import { Peer } from "../peers/peer.ts";
import { countLanes } from "../peers/peer-session.ts";
import type { NodeParts } from "./node-parts.ts";

/** Creates a `Peer` for each broadcast peer. Connections open on first use and close when `started` is disposed. */
export function connectPeers(parts: NodeParts, started: AsyncDisposableStack): readonly Peer[] {
  const { options, nodeId, txManager, clock, metrics } = parts;
  return options.network.broadcastPeers.map(({ uri }) => {
    const transport = grpcTransport(uri);
    started.defer(() => transport.close());
    return new Peer({
      uri,
      transport,
      makeStream: (onMissedIssuer) => consensusStream(transport, nodeId.responderId, onMissedIssuer),
      localNode: nodeId,
      chainId: options.chainId,
      lanes: countLanes(options.network.broadcastPeers.length),
      enclave: options.enclave,
      txManager,
      clock,
      jitter: Math.random,
      log: options.logger,
      metrics,
    });
  });
}
