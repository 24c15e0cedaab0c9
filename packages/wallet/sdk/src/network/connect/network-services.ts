import {
  AttestationError,
  type AttestationRoot,
  type EvidenceVerifier,
  evidenceVerifier,
  INTEL_SGX_ROOT,
  type VerifiedEvidence,
} from "@mobilecoin-ts/attestation";
import { type FogEndpoint, ReportSource } from "@mobilecoin-ts/fog/client";
import { systemClock } from "@mobilecoin-ts/runtime";
import { type ServiceKind, ServiceUri } from "@mobilecoin-ts/wire";
import type { Network, NetworkEnclave } from "../network.ts";
import { Closing } from "./closing.ts";
import { CredentialKeeper, type Credentials } from "./credentials.ts";
import { type EnclaveCheck, outcomeOf } from "./enclave-check.ts";
import { httpTransport } from "./http-transport.ts";
import { ServerHealth } from "./server-health.ts";
import { Service } from "./service.ts";
import { closedError, type ServiceName } from "./service-error.ts";
import { type ServiceTransport, watchedTransport } from "./service-transport.ts";

export interface ServicesOptions {
  /**
   * Asked for a service's credentials when it is first called, and anew when it does not take them. Without it servers get those
   * that their URI has.
   */
  readonly credentials?: (service: ServiceName) => Credentials | Promise<Credentials>;
  /**
   * Makes the transport to a server, one for each session; `httpTransport` unless given. It is disposed of with the connection,
   * where it can be. Programs for Node.js may bring `grpcTransport` of the service package.
   */
  readonly transport?: (uri: ServiceUri) => ServiceTransport;
  /** Told when a server is given up for a while, and when it answers again. */
  readonly onEndpoint?: (event: { readonly uri: string; readonly healthy: boolean }) => void;
  /** Told whenever the evidence of an enclave was looked at: by which program a server proved itself, or why it is not believed. */
  readonly onEnclave?: (check: EnclaveCheck) => void;
}

const KINDS: Readonly<Record<ServiceName, ServiceKind>> = {
  consensus: "consensusClient",
  fogView: "fogView",
  fogLedger: "fogLedger",
};

/** Makes the services of a network, and ends them. */
export class NetworkServices {
  readonly closing: Closing;
  readonly #network: Network;
  readonly #options: ServicesOptions;
  readonly #root: AttestationRoot;
  readonly #transports = new Set<ServiceTransport>();

  constructor(network: Network, options: ServicesOptions) {
    const { developmentRoot } = network;
    this.closing = new Closing(() => closedError(network.name));
    this.#network = network;
    this.#options = options;
    this.#root =
      developmentRoot === undefined ? INTEL_SGX_ROOT : { der: developmentRoot, kind: "development" };
  }

  /**
   * A service, at all servers that the network has for it.
   *
   * @param connect makes the client of a server. Every session has a transport of its own, for a load balancer keeps it at one
   * server by cookies, which are cleared when it is lost.
   * @throws WireError for a URI that is none of the service; AttestationError `InvalidTrust`
   */
  open<Client>(name: ServiceName, connect: (session: () => FogEndpoint) => Client): Service<Client> {
    const { chainId, trust } = this.#network;
    const uris = this.#network[name].map((uri) => new ServiceUri(KINDS[name], uri));
    const { credentials: ask, onEndpoint } = this.#options;
    const credentials = ask === undefined ? undefined : new CredentialKeeper(() => ask(name));
    const trusted = { identities: trust[name], root: this.#root, time: () => new Date(), chainId };
    const endpoints = uris.map((uri) => {
      const server = { service: name, uri: String(uri) };
      const health = new ServerHealth(systemClock, (healthy) => onEndpoint?.({ uri: server.uri, healthy }));
      const verify = this.#told(name, server.uri, evidenceVerifier(trusted));
      const client = connect(() => ({
        transport: watchedTransport(this.#transportTo(uri), { clock: systemClock, health, credentials }),
        responderId: uri.responderId,
        verify,
        chainId,
      }));
      return { ...server, health, client };
    });
    return new Service({ name, endpoints, clock: systemClock, random: Math.random, closing: this.closing });
  }

  /** The keys of Fogs, as their report servers tell them. These may be anybody's, so they get no credentials. */
  openReports(): ReportSource {
    return new ReportSource({
      identities: this.#network.trust.fogIngest,
      root: this.#root,
      onEvidence: (url, result) => this.#tell("fogIngest", url, result),
      connect: (url) => {
        const transport = this.#transportTo(new ServiceUri("fogReport", url));
        return {
          unary: (...call) => transport.unary(...call),
          stream: (...call) => transport.stream(...call),
          [Symbol.dispose]: () => this.#end(transport),
        };
      },
    });
  }

  /** Ends every call and connection. */
  close(): void {
    this.closing.close();
    for (const transport of this.#transports) this.#end(transport);
  }

  /** The same verifier, which tells how each look ended. */
  #told(enclave: NetworkEnclave, uri: string, verify: EvidenceVerifier): EvidenceVerifier {
    return (...evidence) => {
      try {
        const verified = verify(...evidence);
        this.#tell(enclave, uri, verified);
        return verified;
      } catch (error) {
        if (error instanceof AttestationError) this.#tell(enclave, uri, error);
        throw error;
      }
    };
  }

  #tell(enclave: NetworkEnclave, uri: string, result: VerifiedEvidence | AttestationError): void {
    this.#options.onEnclave?.({
      ...{ enclave, uri, time: new Date(), root: this.#root.kind },
      trusted: this.#network.trust[enclave],
      outcome: outcomeOf(result),
    });
  }

  #transportTo(uri: ServiceUri): ServiceTransport {
    const transport = this.#options.transport?.(uri) ?? httpTransport(uri);
    this.#transports.add(transport);
    return transport;
  }

  #end(transport: ServiceTransport): void {
    this.#transports.delete(transport);
    transport[Symbol.dispose]?.();
  }
}
