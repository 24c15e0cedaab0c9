import { execFileSync } from "node:child_process";
import { FogAccount } from "@mobilecoin-ts/fog/client";
import { StrictPhone } from "@mobilecoin-ts/fog/testing";
import type { IngestServerOptions } from "@mobilecoin-ts/fog-ingest";
import type { Procedure } from "@mobilecoin-ts/fog-ingest/internal";
import { LedgerStore } from "@mobilecoin-ts/ledger-store";
import { RecoveryDatabase } from "@mobilecoin-ts/recovery";
import { silentLogger, startServer } from "@mobilecoin-ts/service";
import { ServiceUri } from "@mobilecoin-ts/wire";
import { BlockchainAPI } from "@mobilecoin-ts/wire/gen/consensus_common_pb";
import { expect } from "vitest";
import { FogUser } from "../../../packages/fog/ingest/src/testing/fog-user.ts";
import type { TestChain } from "../../../packages/fog/ingest/src/testing/test-chain.ts";
import { TestCluster, type TestServer } from "../../../packages/fog/ingest/src/testing/test-cluster.ts";
import { mobilecoinHere } from "../../testkit/cli/mobilecoin.ts";
import { provideBlocks, startFogServers } from "../../testkit/network/fog-servers.ts";
import { postgresProgram, type TemporaryPostgres } from "../../testkit/postgres/temporary-postgres.ts";

const BLOCK_VERSION = 2;
export const EXPIRY_WINDOW = 4n;

let databaseCount = 0;

interface Connection {
  readonly url: string;
  readonly database: RecoveryDatabase;
}

function createDatabase(serverUrl: string): Connection {
  const name = `fog_${databaseCount++}`;
  execFileSync(postgresProgram("createdb"), ["--maintenance-db", serverUrl, name]);
  const url = serverUrl.replace("/postgres?", `/${name}?`);
  return { url, database: RecoveryDatabase.onServer({ url }) };
}

/** A Fog deployment on PostgreSQL with one user, and its own record of what that user was paid. */
export class FogSite implements AsyncDisposable {
  readonly #resources = new AsyncDisposableStack();
  readonly #postgres: Pick<TemporaryPostgres, "url">;
  readonly #cluster: TestCluster;
  readonly #user = new FogUser();
  readonly #payments: { readonly blockIndex: bigint; readonly value: bigint }[] = [];
  #current: Connection;

  private constructor(postgres: Pick<TemporaryPostgres, "url">, cluster: TestCluster, first: Connection) {
    this.#postgres = postgres;
    this.#cluster = this.#resources.use(cluster);
    this.#current = first;
  }

  static async create(postgres: Pick<TemporaryPostgres, "url">): Promise<FogSite> {
    const first = createDatabase(postgres.url);
    await first.database.migrate();
    const site = new FogSite(postgres, await TestCluster.create(first.database), first);
    site.chain.addEmpty(2);
    return site;
  }

  get database(): RecoveryDatabase {
    return this.#current.database;
  }

  get chain(): TestChain {
    return this.#cluster.chain;
  }

  get blockCount(): bigint {
    return this.chain.ledger.blockCount();
  }

  createDatabase(): Connection {
    const { url, database } = createDatabase(this.#postgres.url);
    return { url, database: this.#resources.use(database) };
  }

  /** Dumps the database. The result restores the dump into a new database, which later servers and commands use. */
  dump(): () => void {
    const input = execFileSync(postgresProgram("pg_dump"), ["--format=custom", this.#current.url]);
    return () => {
      this.#current = this.createDatabase();
      execFileSync(postgresProgram("pg_restore"), ["--dbname", this.#current.url], { input });
    };
  }

  async start(name: string, options: Partial<IngestServerOptions> = {}): Promise<TestServer> {
    const { database } = this;
    return this.#resources.use(
      await this.#cluster.start(name, { database, pubkeyExpiryWindow: EXPIRY_WINDOW, ...options }),
    );
  }

  /** Returns a copy of the ledger that grows only when `catchUp` is called. */
  copyLedger() {
    const ledger = LedgerStore.open(this.#cluster.stateFile("ledger-copy"), { create: true });
    this.#resources.defer(() => ledger.close());
    const catchUp = () => {
      while (ledger.blockCount() < this.blockCount)
        ledger.appendBlock(this.chain.ledger.blockData(ledger.blockCount()));
    };
    catchUp();
    return { blocks: provideBlocks(ledger), catchUp };
  }

  /** Pays the user as a sender does: to the key in the published report, and only before that report expires. */
  async pay(value: bigint): Promise<void> {
    const [report] = await this.database.reports();
    expect(report?.publicKeyExpiry).toBeGreaterThan(this.blockCount);
    this.payTo(report!.ingressPublicKey, value);
  }

  payTo(key: Uint8Array, value: bigint): void {
    this.#payments.push({ value, blockIndex: this.chain.add(this.#user.output(value, key, BLOCK_VERSION)) });
  }

  /** Adds one payment per block, and waits until `server` has scanned each. */
  async flow({ server }: TestServer, count: number): Promise<void> {
    for (let i = 0; i < count; i++) {
      await this.pay(100n);
      await expect
        .poll(() => this.database.lastScannedBlock(server.ingressPublicKey), { interval: 20 })
        .toBe(this.blockCount - 1n);
    }
  }

  owned(blockCount = this.blockCount): bigint {
    return this.#payments.reduce(
      (sum, { blockIndex, value }) => (blockIndex < blockCount ? sum + value : sum),
      0n,
    );
  }

  /** Runs a command against the current database. */
  run(command: string, ...words: readonly string[]) {
    return mobilecoinHere([command, "--database-url", this.#current.url, ...words]);
  }

  /** Runs `fog-restore` with a node that reports the chain's height. */
  async restore(...words: readonly string[]) {
    await using node = await startServer({
      listen: new ServiceUri("consensusClient", "insecure-mc://127.0.0.1:0/"),
      logger: silentLogger,
      routes: (router) => {
        router.service(BlockchainAPI, {
          getLastBlockInfo: () => ({
            index: this.blockCount - 1n,
            minimumFees: { "0": 400n },
            networkBlockVersion: 2,
          }),
        });
      },
    });
    return await this.run("fog-restore", "--consensus", node.uri.href, ...words);
  }

  /** Runs a procedure, and stops it when it prints a matching line, before it can take another step. */
  async interrupt(line: RegExp, run: (procedure: Procedure) => Promise<void>): Promise<void> {
    const print = (text: string) => {
      if (line.test(text)) throw new Error("interrupted");
    };
    const procedure = {
      database: this.database,
      print,
      timeoutMs: 30_000,
      signal: new AbortController().signal,
    };
    await expect(run(procedure)).rejects.toThrow("interrupted");
  }

  /** Starts a view and a ledger server on the current database, and returns the user's wallets. */
  async connect() {
    const servers = await startFogServers(this.#resources, this.database, this.chain.ledger);
    await servers.waitUntilReady();
    const services = this.#resources.use(servers.connect());
    const { account } = this.#user;
    const wallet = new FogAccount({ account, queryView: services.queryView, ledger: services.fogLedger });
    /** Syncs our wallet, checks its balance at the height that it reports, and returns that height. */
    const checkWallet = async (): Promise<bigint> => {
      const { blockCount, txOuts } = await wallet.sync();
      expect(txOuts.reduce((sum, { amount }) => sum + amount.value, 0n)).toBe(this.owned(blockCount));
      return blockCount;
    };
    return {
      checkWallet,
      /** Checks every sync of our wallet until it is current, and returns the balances of newly started phones. */
      catchUp: async () => {
        while ((await checkWallet()) < this.blockCount) await new Promise((wake) => setTimeout(wake, 100));
        const android = await new StrictPhone(account, "android").sync(services);
        const ios = await new StrictPhone(account, "ios").sync(services);
        return { android: android.balance, ios: ios.balance };
      },
    };
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.#resources.disposeAsync();
  }
}

/** Returns the servers' operator URIs as one argument. */
export function listUris(...servers: readonly TestServer[]): string {
  return servers.map(({ server }) => server.clientUri.href).join();
}

export async function stop(...servers: readonly TestServer[]): Promise<void> {
  await Promise.all(servers.map(({ server }) => server.close()));
}
