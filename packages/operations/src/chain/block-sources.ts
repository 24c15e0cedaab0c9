import {
  archiveSource,
  type ContentsSource,
  grpcBlockSource,
  type NetworkStateTracker,
  networkOfPeers,
  type PolledBlockSource,
  parseQuorumSet,
} from "@mobilecoin-ts/ledger-sync";
import { findRepeatedNode } from "@mobilecoin-ts/ledger-sync/internal";
import type { QuorumSet } from "@mobilecoin-ts/scp";
import type { Network } from "@mobilecoin-ts/sdk";
import { grpcTransport } from "@mobilecoin-ts/service";
import type { ServiceUri } from "@mobilecoin-ts/wire";
import { UserError } from "../user-error.ts";
import { archiveUrl } from "../user-path.ts";
import { readNodeUri } from "./node-connection.ts";

export interface BlockSourcesOptions {
  /** The URIs of the consensus nodes. */
  readonly peers: readonly string[];
  /** The archive directories and URLs. */
  readonly archives: readonly string[];
  /** The number of nodes that must agree on a block. Defaults to `defaultQuorumSize`. */
  readonly threshold?: number | undefined;
  /** The quorum set as JSON. It takes precedence over `threshold`. */
  readonly quorumSet?: string | undefined;
}

/** The sources for syncing a ledger: nodes report which blocks exist, and archives supply their contents. */
export interface BlockSources extends Disposable {
  readonly network: NetworkStateTracker;
  readonly peers: readonly PolledBlockSource[];
  readonly archives: readonly ContentsSource[];
}

/** Returns the nodes that a ledger follows in a network, and how many of them must agree. */
export function peersOf({ quorum, consensus }: Network): Pick<BlockSourcesOptions, "peers" | "threshold"> {
  return { peers: quorum?.nodes ?? consensus, threshold: quorum?.threshold };
}

/** Returns the specified archives or, if there are none, the network's. @throws UserError if it has none either */
export function archivesOf(network: Network | undefined, specified: readonly string[]): readonly string[] {
  const archives = specified.length > 0 ? specified : (network?.archives ?? []);
  if (archives.length > 0) return archives;
  throw new UserError(
    "--tx-source-url is required, unless --network specifies a network that lists archives",
    {
      exitCode: 2,
    },
  );
}

/** Opens connections to the nodes and archives. @throws UserError if a URI is invalid or a node is listed twice */
export function openBlockSources({
  peers,
  archives,
  threshold,
  quorumSet,
}: BlockSourcesOptions): BlockSources {
  const uris = peers.map(readNodeUri);
  const network = trackQuorum(uris, quorumSet === undefined ? threshold : parseQuorumSet(quorumSet));
  const transports = uris.map((uri) => grpcTransport(uri));
  return {
    network,
    peers: transports.map((transport, i) => grpcBlockSource(uris[i]!.responderId, transport)),
    // The sync loop retries a failed archive itself, after trying the other archives.
    archives: archives.map((location) => archiveSource(archiveUrl(location), { attempts: 1 })),
    [Symbol.dispose]() {
      for (const transport of transports) transport.close();
    },
  };
}

/** Returns a tracker for a quorum of nodes, which it identifies by responder id. @throws UserError if a node is listed twice */
export function trackQuorum(
  uris: readonly ServiceUri[],
  quorum: QuorumSet | number | undefined,
): NetworkStateTracker {
  requireDistinctServers(uris);
  const names = uris.map(({ responderId }) => responderId);
  return networkOfPeers(names, quorum);
}

/** @throws UserError if a node is listed twice */
export function requireDistinctServers(uris: readonly ServiceUri[]): void {
  const repetition = findRepeatedNode(uris);
  if (repetition !== undefined)
    throw new UserError(repetition, { advice: "list each node only once", exitCode: 2 });
}
