import type { SpawnOptionsWithoutStdio } from "node:child_process";
import { bytesToHex } from "@mobilecoin-ts/crypto";
import { IngestClient } from "@mobilecoin-ts/fog-ingest";
import { ServiceUri } from "@mobilecoin-ts/wire";
import { IngestControllerMode } from "@mobilecoin-ts/wire/gen/ingest_common_pb";
import { freePorts } from "../../../../packages/node/service/src/run/free-ports.ts";
import { type Relay, startRelay } from "../../../testkit/network/relay.ts";
import { ServerProcess } from "../../monitoring/server-process.ts";

export const EXPIRY_WINDOW = 10n;
const CALL_TIMEOUT_MS = 30_000;

/** A `partition` separates a server from the database only. */
export type Fault = "kill" | "freeze" | "partition";

export interface IngestPlacement {
  /** The working directory, which contains the ledger, and the environment. */
  readonly shell: SpawnOptionsWithoutStdio;
  readonly databaseSocket: string;
  readonly databaseName: string;
}

/** A `fog-ingest-server` process with automatic failover, which reaches the database through a relay. */
export class IngestProcess implements AsyncDisposable {
  /** The server's name, which is also the `application_name` of its database sessions. */
  readonly name: string;
  readonly uri: string;
  readonly #server: ServerProcess;
  readonly #databaseSocket: string;
  #relay: Relay;

  private constructor(server: ServerProcess, uri: string, relay: Relay, databaseSocket: string) {
    this.name = server.name;
    this.uri = uri;
    this.#server = server;
    this.#relay = relay;
    this.#databaseSocket = databaseSocket;
  }

  /** Creates servers that are each other's peers, without starting them. */
  static async createCluster(names: readonly string[], placement: IngestPlacement): Promise<IngestProcess[]> {
    const { shell, databaseSocket, databaseName } = placement;
    const peerPorts = await freePorts(names.length);
    const peers = peerPorts.map((port) => `insecure-igp://127.0.0.1:${port}/`);
    const cluster: IngestProcess[] = [];
    for (const [i, name] of names.entries()) {
      const [clientPort, adminPort = 0] = await freePorts(2);
      const uri = `insecure-fog-ingest://127.0.0.1:${clientPort}/`;
      const relay = await startRelay(databaseSocket);
      const words = [
        `fog-ingest-server --automatic-failover --local-node-id 127.0.0.1:${peerPorts[i]} --peers ${peers}`,
        `--peer-listen-uri ${peers[i]} --client-listen-uri ${uri} --state-file ${name}.state --ledger-db ledger`,
        `--database-url 'postgres://postgres@127.0.0.1:${relay.port}/${databaseName}?sslmode=disable&application_name=${name}'`,
        `--pubkey-expiry-window ${EXPIRY_WINDOW} --user-capacity 8192`,
        `--enclave-mode worker --development-root ../attestation --seal-folder ${name}.seal`,
      ];
      cluster.push(
        new IngestProcess(
          new ServerProcess(name, words.join(" "), adminPort, shell),
          uri,
          relay,
          databaseSocket,
        ),
      );
    }
    return cluster;
  }

  get relay(): Relay {
    return this.#relay;
  }

  async activate(): Promise<void> {
    using client = this.#connect();
    await client.activate();
  }

  /** Returns the server's mode and its ingress key in hex. */
  async readStatus(): Promise<{ readonly isActive: boolean; readonly key: string }> {
    using client = this.#connect();
    const { mode, ingressPubkey } = await client.status();
    return {
      isActive: mode === IngestControllerMode.Active,
      key: bytesToHex(ingressPubkey?.data ?? new Uint8Array(0)),
    };
  }

  /** Injects a fault. It takes effect before this method yields. */
  async fail(fault: Fault): Promise<void> {
    if (fault === "kill") await this.#server.kill();
    else if (fault === "freeze") this.#server.freeze();
    else this.#relay.silenceAll();
  }

  /** Starts the server, or ends its fault. */
  async recover(fault: Fault = "kill"): Promise<void> {
    if (fault !== "partition") return await this.#server.recover();
    this.#relay[Symbol.dispose]();
    this.#relay = await startRelay(this.#databaseSocket, { port: this.#relay.port });
  }

  #connect(): IngestClient {
    return new IngestClient(new ServiceUri("fogIngest", this.uri), {
      signal: AbortSignal.timeout(CALL_TIMEOUT_MS),
    });
  }

  [Symbol.asyncDispose](): Promise<void> {
    this.#relay[Symbol.dispose]();
    return this.#server.kill();
  }
}

/** Returns the servers' operator URIs as one argument. */
export function listUris(servers: readonly IngestProcess[]): string {
  return servers.map(({ uri }) => uri).join();
}

/** Returns the active server, or the first one if all are idle. */
export async function findLeader(servers: readonly IngestProcess[]): Promise<IngestProcess> {
  for (const server of servers) if ((await server.readStatus()).isActive) return server;
  return servers[0]!;
}
