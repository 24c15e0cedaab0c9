import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { createDevelopmentRoot, type DevelopmentAuthority } from "@mobilecoin-ts/attestation";
import { ledgerBlocks, signatureTimestamps } from "@mobilecoin-ts/fog-blocks";
import { RecoveryDatabase } from "@mobilecoin-ts/recovery";
import { IngestClient } from "../client/ingest-client.ts";
import type { IngestServerOptions } from "../server/ingest-server-options.ts";
import { type IngestServer, startIngestServer } from "../server/start-ingest-server.ts";
import type { FogUser } from "./fog-user.ts";
import { TestChain } from "./test-chain.ts";

const LOOPBACK = { host: "127.0.0.1", port: 0 };

/** A server in a test cluster and its operator client. */
export interface TestServer extends AsyncDisposable {
  readonly server: IngestServer;
  /** An operator client with retries disabled. */
  readonly client: IngestClient;
}

/** The resources that test ingest servers share: a ledger, a database and a development root. */
export class TestCluster implements AsyncDisposable {
  readonly chain: TestChain;
  readonly database: RecoveryDatabase;
  readonly #folder: string;
  readonly #authority: DevelopmentAuthority;

  private constructor(folder: string, database: RecoveryDatabase, authority: DevelopmentAuthority) {
    this.#folder = folder;
    this.chain = new TestChain(join(folder, "ledger"));
    this.database = database;
    this.#authority = authority;
  }

  /** @param server A migrated database, which the cluster closes. Defaults to an embedded one. */
  static async create(server?: RecoveryDatabase): Promise<TestCluster> {
    const [database, authority] = await Promise.all([
      server ?? RecoveryDatabase.embedded(),
      createDevelopmentRoot({ now: new Date() }),
    ]);
    return new TestCluster(mkdtempSync(join(tmpdir(), "ingest-")), database, authority);
  }

  stateFile(name: string): string {
    return join(this.#folder, `${name}.state`);
  }

  /** Returns a simulated machine. Machines with different names cannot unseal each other's data. */
  site(name: string): IngestServerOptions["enclave"] {
    return { kind: "worker", authority: this.#authority, sealFolder: join(this.#folder, name) };
  }

  /** Starts or restarts a server. `name` identifies its state file. */
  async start(name: string, options: Partial<IngestServerOptions> = {}): Promise<TestServer> {
    const { ledger } = this.chain;
    const server = await startIngestServer({
      localNodeId: `${name.replaceAll(" ", "-")}.test:8453`,
      clientListen: LOOPBACK,
      peerListen: LOOPBACK,
      blocks: ledgerBlocks({ ledger, timestamps: signatureTimestamps(ledger) }),
      database: this.database,
      enclave: this.site("seal"),
      stateFile: this.stateFile(name),
      userCapacity: 1024,
      pollIntervalMs: 10,
      ...options,
    });
    const client = new IngestClient(server.clientUri, { retrySeconds: 0, adminToken: options.adminToken });
    const close = async () => {
      client.close();
      await server.close();
    };
    return { server, client, [Symbol.asyncDispose]: close };
  }

  /**
   * Syncs a user's phone with the database, and returns the values of its outputs in block order.
   *
   * @throws PhoneContractError
   */
  async valuesOf(user: FogUser): Promise<bigint[]> {
    const keys = await this.database.ingressKeyRecords({ includeLost: true, includeRetired: true });
    const blocks = await Promise.all(
      keys.map(({ ingressPublicKey, startBlock }) =>
        this.database.blocksOfKey(ingressPublicKey, startBlock, 1000),
      ),
    );
    const records = blocks.flat().flatMap((block) => block.records);
    const { events } = await this.database.userEvents(0n);
    const rngs = events.flatMap((event) =>
      event.kind === "newInvocation"
        ? {
            invocationId: event.invocation,
            egressKey: { publicKey: event.egressPublicKey, version: event.rngVersion },
            startBlock: event.startBlock,
          }
        : [],
    );
    return user.syncPhone(records, rngs);
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.database[Symbol.asyncDispose]();
    await this.chain[Symbol.asyncDispose]();
    rmSync(this.#folder, { recursive: true });
  }
}

/** Configures the servers as each other's peers. */
export async function makePeers(...servers: readonly TestServer[]): Promise<void> {
  const peers = servers.map(({ server }) => server.peerUri.href);
  await Promise.all(servers.map(({ client }) => client.setPeers(peers)));
}
