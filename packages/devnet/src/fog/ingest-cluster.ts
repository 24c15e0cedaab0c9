import { mkdirSync, readdirSync, rmSync } from "node:fs";
import { join } from "node:path";
import { bytesToHex } from "@mobilecoin-ts/crypto";
import type { EnclaveSite } from "@mobilecoin-ts/enclave";
import type { BlockProvider } from "@mobilecoin-ts/fog-blocks";
import { IngestError, type IngestServer, startIngestServer } from "@mobilecoin-ts/fog-ingest";
import type { IngressKeyRecord, RecoveryDatabase } from "@mobilecoin-ts/recovery";
import { type Logger, type MetricsRegistry, sleep } from "@mobilecoin-ts/service";

export interface IngestClusterOptions {
  /** The directory that holds one state file per server. */
  readonly folder: string;
  readonly site: EnclaveSite;
  /** The port of the first server's operator API. */
  readonly port: number;
  readonly blocks: BlockProvider;
  readonly database: RecoveryDatabase;
  readonly logger: Logger;
  /** The registry shared by all servers. */
  readonly metrics: MetricsRegistry;
  readonly pollIntervalMs: number;
  readonly onFailure: (error: unknown) => void;
}

/**
 * The number of blocks for which a report is valid. Wallets require at least 50 blocks, which is the lifetime of a
 * payment.
 */
const EXPIRY_WINDOW = 100n;

/** The polling interval while waiting for a server to determine whether it can resume, in milliseconds. */
const RESUME_POLL_MS = 10;

/** The number of outputs per egress key. The production default would need gigabytes of memory. */
const USER_CAPACITY = 2 ** 17;

const STATE_FILE = /^server-(\d+)$/;

/**
 * The ingest servers that scan blocks. There is normally one server. After a key rotation, there are two until the old
 * key expires.
 */
export class IngestCluster {
  readonly #options: IngestClusterOptions;
  /** The servers, keyed by number. Reports contain the key of the highest-numbered server. */
  readonly #servers = new Map<number, IngestServer>();

  constructor(options: IngestClusterOptions) {
    this.#options = options;
  }

  /** Starts any stopped servers and ensures that one is active. */
  async start(): Promise<void> {
    const { folder } = this.#options;
    mkdirSync(folder, { recursive: true });
    const known = readdirSync(folder).flatMap((name) => STATE_FILE.exec(name)?.[1] ?? []);
    const numbers = known.length === 0 ? [0] : known.map(Number).sort((a, b) => a - b);
    for (const number of numbers) {
      if (!this.#servers.has(number)) await this.#startServer(number);
    }
    await activated(this.#newest);
    await this.#reportLostKeys();
  }

  /** Activates a new server with a new key. The previous server keeps scanning until its key expires. */
  async rotate(): Promise<void> {
    const previous = this.#newest;
    const server = await this.#startServer(Math.max(...this.#servers.keys()) + 1);
    await activated(server);
    await this.#options.database.retireIngressKey(previous.ingressPublicKey);
  }

  get #newest(): IngestServer {
    const newest = this.#servers.get(Math.max(...this.#servers.keys()));
    if (newest === undefined) throw new Error("no ingest server is running");
    return newest;
  }

  async #startServer(number: number): Promise<IngestServer> {
    const { folder, site, port, blocks, database, logger, metrics, pollIntervalMs, onFailure } =
      this.#options;
    const server = await startIngestServer({
      localNodeId: `localhost:${8090 + number}`,
      clientListen: { host: "127.0.0.1", port: this.#servers.size === 0 ? port : 0, useTls: false },
      peerListen: { host: "127.0.0.1", port: 0, useTls: false },
      blocks,
      database,
      enclave: site,
      stateFile: join(folder, `server-${number}`),
      discardsUnusableKey: true,
      pubkeyExpiryWindow: EXPIRY_WINDOW,
      userCapacity: USER_CAPACITY,
      pollIntervalMs,
      logger,
      metrics,
      onFatal: onFailure,
    });
    this.#servers.set(number, server);
    return server;
  }

  /**
   * Reports an ingress key as lost if no server holds it. Otherwise, wallets would wait forever for blocks to be
   * scanned with that key. Also removes servers whose keys are retired and have no blocks left to scan.
   */
  async #reportLostKeys(): Promise<void> {
    const { database, folder } = this.#options;
    const heldKeys = new Map(
      [...this.#servers].map(([number, server]) => [bytesToHex(server.ingressPublicKey), number]),
    );
    for (const record of await database.ingressKeyRecords({ includeRetired: true })) {
      const holder = heldKeys.get(bytesToHex(record.ingressPublicKey));
      if (!isDone(record)) {
        if (holder === undefined) await database.reportLostIngressKey(record.ingressPublicKey);
      } else if (holder !== undefined && this.#servers.size > 1) {
        await this.#servers.get(holder)?.close();
        this.#servers.delete(holder);
        rmSync(join(folder, `server-${holder}`), { force: true });
      }
    }
  }

  async close(): Promise<void> {
    const servers = [...this.#servers.values()];
    this.#servers.clear();
    await Promise.all(servers.map((server) => server.close()));
  }
}

/**
 * Waits until a server is active. A previously active server resumes automatically, and rejects commands until it has
 * resumed.
 */
async function activated(server: IngestServer): Promise<void> {
  while (!server.isActive) {
    try {
      await server.activate();
    } catch (error) {
      if (!(error instanceof IngestError) || error.code !== "ServerNotIdle") throw error;
      await sleep(RESUME_POLL_MS);
    }
  }
}

/** Returns whether a key is retired and every block up to its published expiry has been scanned. */
function isDone({ retired, publicKeyExpiry, lastScannedBlock }: IngressKeyRecord): boolean {
  return retired && lastScannedBlock !== undefined && lastScannedBlock + 1n >= publicKeyExpiry;
}
