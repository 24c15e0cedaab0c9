import type { Network } from "@mobilecoin-ts/sdk";
import { type TlsClientOptions, tlsClientOptions } from "@mobilecoin-ts/service";
import { isHeldService } from "@mobilecoin-ts/service/internal";
import { basicAuthorization, relayPath, ServiceUri } from "@mobilecoin-ts/wire";
import { AttestedApi } from "@mobilecoin-ts/wire/gen/attest_pb";
import { FogLedgerWaitAPI, FogViewWaitAPI } from "@mobilecoin-ts/wire/gen/block_wait_pb";
import { ConsensusClientAPI } from "@mobilecoin-ts/wire/gen/consensus_client_pb";
import { BlockchainAPI } from "@mobilecoin-ts/wire/gen/consensus_common_pb";
import {
  FogBlockAPI,
  FogKeyImageAPI,
  FogMerkleProofAPI,
  FogUntrustedTxOutApi,
} from "@mobilecoin-ts/wire/gen/fog_ledger_pb";
import { FogViewAPI } from "@mobilecoin-ts/wire/gen/fog_view_pb";
import { ReportAPI } from "@mobilecoin-ts/wire/gen/report_pb";

/** The only methods that are relayed: those that a wallet calls on each kind of server. */
const METHODS = {
  consensusClient: [
    AttestedApi.method.auth,
    BlockchainAPI.method.getLastBlockInfo,
    BlockchainAPI.method.getBlocks,
    ConsensusClientAPI.method.clientTxPropose,
  ],
  fogView: [FogViewAPI.method.auth, FogViewAPI.method.query, FogViewWaitAPI.method.waitForBlock],
  fogLedger: [
    FogKeyImageAPI.method.auth,
    FogKeyImageAPI.method.checkKeyImages,
    FogMerkleProofAPI.method.auth,
    FogMerkleProofAPI.method.getOutputs,
    FogBlockAPI.method.getBlocks,
    FogUntrustedTxOutApi.method.getTxOuts,
    FogLedgerWaitAPI.method.waitForBlock,
  ],
  fogReport: [ReportAPI.method.getReports],
} as const;

/** One method on one upstream server. */
export interface Route {
  /** The server's URI without credentials, for logs and metrics. */
  readonly server: string;
  readonly url: URL;
  readonly tls: TlsClientOptions;
  /** The chain id and the operator's credentials, which are the same for all clients. */
  readonly headers: Readonly<Record<string, string>>;
  /** Marks the client's cookies that belong to this route. Other cookies for the gateway's host are never forwarded. */
  readonly cookiePrefix: string;
  /** Whether the method starts a session with a consensus node. Public nodes limit these calls per IP address. */
  readonly isNodeHandshake: boolean;
  /** Whether the server holds the request until the next block. It follows a session's cookies, but never changes them. */
  readonly isHeld: boolean;
  /** Whether the server may see a user's Fog credentials. Nodes and report servers can belong to other operators. */
  readonly takesFogCredentials: boolean;
}

/**
 * Returns every route that the gateway relays, keyed by its exact request path. A request can only select one of these
 * entries, so no part of an upstream URL comes from a client.
 *
 * @throws ServiceError `CaBundle`
 */
export function routesOf(network: Network, reportServers: readonly string[]): ReadonlyMap<string, Route> {
  const routesTo = (kind: keyof typeof METHODS, uris: readonly string[]) =>
    uris.flatMap((text) => {
      const uri = new ServiceUri(kind, text);
      const { username, password } = uri;
      const tls = tlsClientOptions(uri);
      const headers = {
        // Wallets send no chain id to report servers.
        ...(network.chainId === "" || kind === "fogReport" ? {} : { "chain-id": network.chainId }),
        ...(username + password === "" ? {} : { authorization: basicAuthorization(username, password) }),
      };
      return METHODS[kind].map((method): [string, Route] => [
        `/${relayPath(uri, method)}`,
        {
          server: String(uri),
          url: new URL(
            `${uri.useTls ? "https" : "http"}://${uri.address}/gw/${method.parent.typeName}/${method.name}`,
          ),
          tls,
          headers,
          // A wallet calls Fog ledger's services concurrently, in separate sessions. If they shared a cookie, the last
          // response would move the other sessions to a replica that does not know them.
          cookiePrefix: kind === "fogLedger" ? `mc-relay-${findSessionName(method.parent)}.` : "mc-relay.",
          isNodeHandshake: method === AttestedApi.method.auth,
          isHeld: isHeldService(method.parent),
          takesFogCredentials: kind === "fogView" || kind === "fogLedger",
        },
      ]);
    });
  return new Map([
    ...routesTo("consensusClient", network.consensus),
    ...routesTo("fogView", network.fogView),
    ...routesTo("fogLedger", network.fogLedger),
    ...routesTo("fogReport", reportServers),
  ]);
}

/** Returns the name of the Fog ledger session whose replica must receive a service's calls. */
function findSessionName({ name }: { readonly name: string }): string {
  return name === FogLedgerWaitAPI.name ? FogKeyImageAPI.name : name;
}

/**
 * Returns the network description that the gateway serves. Only credentials, CA bundle paths and private archives are
 * removed from it, so responder IDs and addresses stay the same. The gateway's URL is relative, so that it works under
 * any host name and path prefix.
 */
export function publishedNetwork(network: Network, reportServers: readonly string[]): Network {
  return {
    ...network,
    consensus: network.consensus.map(publishedUri),
    fogView: network.fogView.map(publishedUri),
    fogLedger: network.fogLedger.map(publishedUri),
    ...(network.reportServers && { reportServers: network.reportServers.map(publishedUri) }),
    ...(network.quorum && { quorum: { ...network.quorum, nodes: network.quorum.nodes.map(publishedUri) } }),
    ...(network.archives && { archives: network.archives.filter(isPublicArchive) }),
    gateway: { url: "./", reportServers: reportServers.map(publishedUri) },
  };
}

/** Returns whether an archive's URL has neither a login nor a query parameter that may be an access token. */
function isPublicArchive(url: string): boolean {
  const { username, password, searchParams } = new URL(url);
  return username + password === "" && [...searchParams.keys()].every((name) => name === "region");
}

function publishedUri(uri: string): string {
  const url = Object.assign(new URL(uri), { username: "", password: "" });
  // Deleting re-encodes the whole query, even if the parameter is absent.
  if (url.searchParams.has("ca-bundle")) url.searchParams.delete("ca-bundle");
  return url.href;
}
