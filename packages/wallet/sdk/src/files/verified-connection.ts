import { grpcBlockSource, networkOfPeers, type SyncStall } from "@mobilecoin-ts/ledger-sync";
import { findRepeatedNode, VerifiedChain } from "@mobilecoin-ts/ledger-sync/internal";
import type { Logger } from "@mobilecoin-ts/service";
import { grpcTransport } from "@mobilecoin-ts/service/client";
import { ServiceUri } from "@mobilecoin-ts/wire";
import { NetworkConnection } from "../connect/connect-network.ts";
import type { ConnectOptions } from "../connect/connect-options.ts";
import { NetworkServices } from "../connect/network-services.ts";
import { RequestLog } from "../connect/request-log.ts";
import { closedError } from "../connect/service-error.ts";
import type { Network } from "../network/network.ts";
import { VerifiedAccess } from "../network/verified-access.ts";
import type { ScanThreads } from "../scan/thread-checker.ts";

interface ConnectVerifiedOptions extends ConnectOptions {
  /** Defaults to the description's quorum. */
  readonly quorumSet?: Parameters<typeof networkOfPeers>[1];
  /** The threads that scan outputs. By default, the calling thread does. */
  readonly scanThreads?: ScanThreads;
  readonly log?: Logger;
}

interface VerifiedConnection extends AsyncDisposable {
  readonly access: VerifiedAccess;
  /** Returns the reason why blocks are unavailable, if there is one. */
  readonly findStall: () => SyncStall | undefined;
}

/**
 * Returns a connection that reads a description's archives, and accepts only the blocks on which a quorum of its nodes
 * agrees. Nothing is sent until the first call.
 *
 * @throws TypeError if the description or the options do not allow that, and any error from `connectNetwork`.
 */
export function connectVerifiedBlocks(
  network: Network,
  { quorumSet, scanThreads, log, ...options }: ConnectVerifiedOptions,
): VerifiedConnection {
  const { name, archives = [], quorum } = network;
  if (archives.length === 0)
    throw new TypeError(
      `cannot verify blocks: the network ${name} lists no archives; pass \`network: { ...network, archives: [url] }\`, or a connection from connectLedger`,
    );
  if (network.fogLedger.length === 0)
    throw new TypeError(
      `cannot verify blocks: the network ${name} lists no Fog ledger server, which payments need for their rings; add one, or pass a connection from connectLedger`,
    );
  if (options.proxy !== undefined)
    throw new TypeError(
      "cannot verify blocks: downloads from the archives would bypass `connect.proxy`; call useProxy instead",
    );
  const consensus = quorum?.nodes ?? network.consensus;
  const uris = consensus.map((uri) => new ServiceUri("consensusClient", uri));
  const repetition = findRepeatedNode(uris);
  if (repetition !== undefined) throw new TypeError(`${repetition}; list each node only once`);

  const requests = new RequestLog();
  const settings = { fallbackTransport: grpcTransport, compareNodes: true, ...options };
  const connection = new NetworkConnection(network, settings, requests);
  // Headers are unsigned, so they bypass a gateway, which could otherwise speak for the whole quorum.
  const headers = new NetworkServices(
    { ...network, consensus },
    { ...options, transport: options.transport ?? grpcTransport, onEndpoint() {} },
    requests,
  );
  const { endpoints } = headers.open("consensus", (session) => {
    const { responderId, transport } = session();
    return grpcBlockSource(responderId, transport);
  });
  const peers = endpoints.map(({ client }) => client);
  const stop = new AbortController();
  const chain = new VerifiedChain({
    network: networkOfPeers(
      peers.map((peer) => peer.name),
      quorumSet ?? quorum?.threshold,
    ),
    peers,
    archives,
    observe: requests.observeArchive,
    ...(log && { log }),
    signal: stop.signal,
  });
  return {
    access: new VerifiedAccess({ chain, nodes: connection, fog: connection, scanThreads }),
    findStall: () => chain.stall,
    async [Symbol.asyncDispose]() {
      stop.abort(closedError(name));
      headers.close();
      await connection.close();
    },
  };
}
