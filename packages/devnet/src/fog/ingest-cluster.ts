import { randomUUID } from "node:crypto";
import { rmSync } from "node:fs";
import { bytesToHex } from "@mobilecoin-ts/crypto";
import type { EnclaveSite } from "@mobilecoin-ts/enclave";
import type { BlockProvider } from "@mobilecoin-ts/fog-blocks";
import { IngestError, type IngestServer } from "@mobilecoin-ts/fog-ingest";
import { IngestSlots } from "@mobilecoin-ts/operations/fog-host/for-devnet";
import type { IngressKeyRecord, RecoveryDatabase } from "@mobilecoin-ts/recovery";
import { type Logger, type MetricsRegistry, type Sleep, sleep } from "@mobilecoin-ts/service";
import { readAdminToken } from "@mobilecoin-ts/service/internal";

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
  readonly pollSleep?: Sleep;
  readonly onFailure: (error: unknown) => void;
}

/** The polling interval while waiting for a server to determine whether it can resume, in milliseconds. */
const RESUME_POLL_MS = 10;

/** The number of outputs per egress key. The production default would need gigabytes of memory. */
const USER_CAPACITY = 2 ** 17;

/**
 * The ingest servers that scan blocks. There is normally one server. After a key rotation, there are two until the old
 * key expires.
 */
export class IngestCluster {
  readonly #options: IngestClusterOptions;
  /** Reports contain the key of the highest-numbered server. */
  readonly #slots: IngestSlots;

  constructor(options: IngestClusterOptions) {
    this.#options = options;
    this.#slots = new IngestSlots(options.folder);
  }

  /** Starts any stopped servers and ensures that one is active. */
  async start(): Promise<void> {
    const known = this.#slots.list();
    for (const number of known.length === 0 ? [0] : known) {
      if (!this.#slots.running.has(number)) await this.#startServer(number);
    }
    await activated(this.#newest);
    await this.#reportLostKeys();
  }

  /** Activates a new server with a new key. The previous server keeps scanning until its key expires. */
  async rotate(): Promise<void> {
    const previous = this.#newest;
    const server = await this.#startServer(this.#slots.next);
    await activated(server);
    await this.#options.database.retireIngressKey(previous.ingressPublicKey);
  }

  get #newest(): IngestServer {
    const newest = this.#slots.running.get(Math.max(...this.#slots.running.keys()));
    if (newest === undefined) throw new Error("no ingest server is running");
    return newest;
  }

  #startServer(number: number): Promise<IngestServer> {
    const {
      site,
      port,
      blocks,
      database,
      logger,
      metrics,
      pollIntervalMs,
      pollSleep = sleep,
      onFailure,
    } = this.#options;
    const options = {
      localNodeId: `localhost:${8090 + number}`,
      // The devnet manages its own keys, so a tool can change them only with a token that the user has set.
      adminToken: readAdminToken() ?? randomUUID(),
      blocks,
      database,
      enclave: site,
      discardsUnusableKey: true,
      userCapacity: USER_CAPACITY,
      pollIntervalMs,
      pollSleep,
      logger,
      metrics,
      onFatal: onFailure,
    };
    return this.#slots.start(number, options, this.#slots.running.size === 0 ? port : 0);
  }

  /**
   * Reports an ingress key as lost if no server holds it. Otherwise, wallets would wait forever for blocks to be
   * scanned with that key. Also removes servers whose keys are retired and have no blocks left to scan.
   */
  async #reportLostKeys(): Promise<void> {
    const { database } = this.#options;
    const heldKeys = new Map(
      [...this.#slots.running].map(([number, server]) => [bytesToHex(server.ingressPublicKey), number]),
    );
    for (const record of await database.ingressKeyRecords({ includeRetired: true })) {
      const holder = heldKeys.get(bytesToHex(record.ingressPublicKey));
      if (!isDone(record)) {
        if (holder === undefined) await database.reportLostIngressKey(record.ingressPublicKey);
      } else if (holder !== undefined && this.#slots.running.size > 1) {
        await this.#slots.stop(holder);
        rmSync(this.#slots.findStateFile(holder), { force: true });
      }
    }
  }

  async close(): Promise<void> {
    await this.#slots[Symbol.asyncDispose]();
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
