import { mkdirSync, readdirSync } from "node:fs";
import { join } from "node:path";
import { type IngestServer, type IngestServerOptions, startIngestServer } from "@mobilecoin-ts/fog-ingest";

/** The number of blocks for which a report is valid. Wallets require at least 50, which is the lifetime of a payment. */
export const EXPIRY_WINDOW = 100n;
const STATE_FILE = /^server-(0|[1-9]\d*)$/;

export type SlotOptions = Omit<IngestServerOptions, "clientListen" | "peerListen" | "peers" | "stateFile">;

/** A host's ingest servers. Each has a number, a state file with one ingress key, and no peers. */
export class IngestSlots implements AsyncDisposable {
  readonly #directory: string;
  readonly #servers = new Map<number, IngestServer>();

  constructor(directory: string) {
    this.#directory = directory;
    mkdirSync(directory, { recursive: true, mode: 0o700 });
  }

  get running(): ReadonlyMap<number, IngestServer> {
    return this.#servers;
  }

  /** The number for an additional server. */
  get next(): number {
    return (this.list().at(-1) ?? -1) + 1;
  }

  /** Returns the numbers of all servers in ascending order, whether or not they are running. */
  list(): number[] {
    const stored = readdirSync(this.#directory).flatMap((name) => STATE_FILE.exec(name)?.[1] ?? []);
    return [...new Set([...stored.map(Number), ...this.#servers.keys()])].sort((a, b) => a - b);
  }

  findStateFile(slot: number): string {
    return join(this.#directory, `server-${slot}`);
  }

  /** @param port The loopback port of the operator API. @throws the errors of `startIngestServer` */
  async start(slot: number, options: SlotOptions, port = 0): Promise<IngestServer> {
    const server = await startIngestServer({
      pubkeyExpiryWindow: EXPIRY_WINDOW,
      ...options,
      clientListen: { host: "127.0.0.1", port },
      peerListen: { host: "127.0.0.1", port: 0 },
      stateFile: this.findStateFile(slot),
    });
    this.#servers.set(slot, server);
    return server;
  }

  /** Stops a server, and keeps its state file. */
  async stop(slot: number): Promise<void> {
    const server = this.#servers.get(slot);
    this.#servers.delete(slot);
    await server?.close();
  }

  /** Stops all servers. They can be started again. */
  async [Symbol.asyncDispose](): Promise<void> {
    await Promise.all([...this.#servers.keys()].map((slot) => this.stop(slot)));
  }
}
