/** Clients that know only the description that `fog init` writes for wallets. */
import type { AccountKey } from "@mobilecoin-ts/account";
import { localEvidenceVerifier } from "@mobilecoin-ts/attestation/internal";
import { connectFog, type FogServices, ReportSource } from "@mobilecoin-ts/fog/client";
import { httpTransport, type Network } from "@mobilecoin-ts/sdk";
import { grpcTransport } from "@mobilecoin-ts/service/client";
import { ServiceUri } from "@mobilecoin-ts/wire";
import type { ClientConnections } from "../failover/clients.ts";
import type { PublishedKey } from "../failover/paying-chain.ts";

const readRoot = ({ developmentRoot }: Network) => ({ der: developmentRoot!, kind: "development" }) as const;

function replacePort(uri: ServiceUri, port = uri.port): ServiceUri {
  return ServiceUri.fromResponderId(uri.kind, `${uri.host}:${port}`, uri.useTls);
}

/**
 * Connects the Android model over gRPC, and the iOS model and our wallet over HTTP.
 *
 * @param port One host's public port. Default: the load balancer's.
 */
export function connectClients(network: Network, port?: number): ClientConnections {
  const { chainId, trust } = network;
  const transports = new DisposableStack();
  const connect = (createTransport: typeof grpcTransport | typeof httpTransport): FogServices => {
    const open = (service: "fogView" | "fogLedger") => {
      const uri = new ServiceUri(service, network[service][0]!);
      return {
        transport: transports.use(createTransport(replacePort(uri, port))),
        responderId: uri.responderId,
        verify: localEvidenceVerifier({ identities: trust[service], root: readRoot(network), chainId }),
        chainId,
      };
    };
    return connectFog(open("fogView"), open("fogLedger"));
  };
  return {
    wallet: connect(httpTransport),
    android: connect(grpcTransport),
    ios: connect(httpTransport),
    [Symbol.asyncDispose]: async () => transports.dispose(),
  };
}

/**
 * Fetches and verifies the report for an account, as a sender does.
 *
 * @param port One host's public port. Default: the load balancer's.
 * @throws FogError
 */
export async function fetchKey(network: Network, account: AccountKey, port?: number): Promise<PublishedKey> {
  const address = account.withFog(network.fog!).defaultSubaddress;
  const source = new ReportSource({
    identities: network.trust.fogIngest,
    root: readRoot(network),
    connect: (url) => httpTransport(replacePort(new ServiceUri("fogReport", url), port)),
  });
  const { ingressPublicKey, expiry } = (await source.resolverFor([address], 0n)).resolve(address);
  return { ingressPublicKey: ingressPublicKey.encode(), publicKeyExpiry: expiry };
}
