import { mkdirSync } from "node:fs";
import { basename, join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import type { FogInfo } from "@mobilecoin-ts/account";
import { RecoveryDatabase } from "@mobilecoin-ts/recovery";
import type { SeededRandom } from "../../../../packages/protocol/scp/src/simulator/random.ts";
import { startShell } from "../../../testkit/cli/mobilecoin.ts";
import type { RunningCommand } from "../../../testkit/cli/running-command.ts";
import { startFogServers } from "../../../testkit/network/fog-servers.ts";
import { postgresProgram } from "../../../testkit/postgres/temporary-postgres.ts";
import { waitUntil } from "../../../testkit/time/wait-until.ts";
import type { DatabaseProcess } from "../../monitoring/database-process.ts";
import { type Loss, NO_LOSS } from "./check-claim.ts";
import { FogUsers } from "./fog-users.ts";
import { IngestProcess } from "./ingest-process.ts";
import { PayingChain, type PublishedKey } from "./paying-chain.ts";

const BLOCK_INTERVAL_MS = 700;
const WAIT_TIMEOUT_MS = 90_000;

export interface SiteOptions {
  /** A new directory. Its name is also the name of the new database. */
  readonly directory: string;
  /** A PostgreSQL server that no other running scenario uses. */
  readonly postgres: DatabaseProcess;
  readonly env: NodeJS.ProcessEnv;
  readonly fog: FogInfo;
  readonly random: SeededRandom;
  readonly signal: AbortSignal;
  readonly timeoutMs: Scenario["timeoutMs"];
  readonly onProblem: (problem: string) => void;
}

export interface Scenario {
  readonly name: string;
  /** The limit for each wait. Default: 90 seconds. */
  readonly timeoutMs?: number;
  /** Runs the scenario, and returns the duration of its takeover in seconds if it measures one. */
  run(site: Site): Promise<number | undefined>;
}

/** One scenario's Fog deployment. The chain grows, senders pay and clients sync for as long as it exists. */
export class Site implements AsyncDisposable {
  readonly postgres: DatabaseProcess;
  readonly databaseUrl: string;
  readonly database: RecoveryDatabase;
  readonly chain: PayingChain;
  readonly users: FogUsers;
  readonly #options: SiteOptions;
  readonly #name: string;
  readonly #resources = new AsyncDisposableStack();
  readonly #processes: AsyncDisposable[] = [];
  /** Suspended processes would ignore Ctrl-C. */
  readonly #killProcesses = () =>
    Promise.all(this.#processes.splice(0).map((child) => child[Symbol.asyncDispose]()));

  constructor(options: SiteOptions) {
    const { directory, postgres, fog, random, signal, onProblem } = options;
    mkdirSync(directory);
    this.#options = options;
    this.#name = basename(directory);
    this.postgres = postgres;
    this.databaseUrl = postgres.url.replace("/postgres?", `/${this.#name}?`);
    this.database = this.#resources.use(RecoveryDatabase.onServer({ url: this.databaseUrl }));
    this.chain = this.#resources.use(new PayingChain(join(directory, "ledger"), fog, random));
    this.users = this.#resources.use(new FogUsers(this.chain, onProblem));
    signal.addEventListener("abort", this.#killProcesses);
  }

  /** Creates the database, starts and activates a cluster, and returns once payments flow. The first server is active. */
  async open(...names: readonly string[]): Promise<IngestProcess[]> {
    await this.createDatabase();
    await this.database.migrate();
    const [cluster] = await Promise.all([this.startCluster(...names), this.connectUsers()]);
    await cluster[0]!.activate();
    this.startPayments(BLOCK_INTERVAL_MS, () => this.database.reports());
    await this.waitForPayments(3);
    return cluster;
  }

  createDatabase(): Promise<void> {
    return this.#runPostgres("createdb", `--maintenance-db '${this.postgres.url}' ${this.#name}`);
  }

  /** Starts view and ledger servers in this process, and connects the users to them. */
  async connectUsers(): Promise<void> {
    const onFatal = (error: unknown) => this.#options.onProblem(`a view or ledger server exited: ${error}`);
    await using resources = new AsyncDisposableStack();
    const database = resources.use(RecoveryDatabase.onServer({ url: this.databaseUrl }));
    const settings = { pollIntervalMs: 500, onFatal };
    const servers = await startFogServers(resources, database, this.chain.ledger, settings);
    const fog = resources.use(servers.connect());
    const running = resources.move();
    const stop = () => running.disposeAsync();
    this.users.connect({ wallet: fog, android: fog, ios: fog, [Symbol.asyncDispose]: stop });
  }

  /** Adds blocks from now on. The senders fetch the reports after each block. */
  startPayments(intervalMs: number, fetchReports: () => Promise<readonly PublishedKey[]>): void {
    const timer = setInterval(() => {
      this.chain.addBlock();
      fetchReports().then(
        (reports) => {
          for (const report of reports) this.chain.learnReport(report);
        },
        // Senders get no new report during an outage.
        () => undefined,
      );
    }, intervalMs);
    this.#resources.defer(() => clearInterval(timer));
  }

  /** Returns a process, and kills it when the scenario ends or is interrupted. */
  adopt<T extends AsyncDisposable>(child: T): T {
    this.#processes.push(child);
    return child;
  }

  async startCluster(...names: readonly string[]): Promise<IngestProcess[]> {
    const cluster = await IngestProcess.createCluster(names, {
      shell: this.shell,
      databaseSocket: join(this.postgres.socketDirectory, ".s.PGSQL.5432"),
      databaseName: this.#name,
    });
    this.#processes.push(...cluster);
    await Promise.all(cluster.map((server) => server.recover()));
    return cluster;
  }

  /** Starts a `mobilecoin` command on the site's database. */
  startCommand(words: string): RunningCommand {
    return this.adopt(
      startShell(`exec mobilecoin ${words} --database-url '${this.databaseUrl}'`, this.shell),
    );
  }

  dumpDatabase(): Promise<void> {
    return this.#runPostgres("pg_dump", `--format=custom --file dump '${this.databaseUrl}'`);
  }

  /** Replaces the database with the last dump. */
  async restoreDatabase(): Promise<void> {
    await this.#runPostgres("dropdb", `--force --maintenance-db '${this.postgres.url}' ${this.#name}`);
    await this.#runPostgres("pg_restore", `--create --dbname '${this.postgres.url}' dump`);
  }

  /** Records a failed check unless `actual` equals `expected`. */
  expect<T extends string | number | bigint | boolean | undefined>(
    subject: string,
    actual: T,
    expected: T,
  ): void {
    if (actual !== expected) this.#options.onProblem(`${subject}: expected ${expected}, got ${actual}`);
  }

  /** Polls until `check` returns a value. @throws Error after a timeout or an interruption */
  waitFor<T>(goal: string, check: () => T | undefined | false | Promise<T | undefined | false>): Promise<T> {
    return waitUntil(goal, check, {
      intervalMs: 200,
      timeoutMs: this.#options.timeoutMs ?? WAIT_TIMEOUT_MS,
      signal: this.#options.signal,
    });
  }

  /** Returns a command's outcome. @throws Error after a timeout or an interruption */
  waitForExit(name: string, { ended }: RunningCommand): RunningCommand["ended"] {
    return this.waitFor(name, () => Promise.race([ended, this.pause(1_000).then(() => undefined)]));
  }

  async waitForPayments(count: number): Promise<void> {
    const target = this.chain.payments.length + count;
    await this.waitFor("payments, which need a valid report", () => this.chain.payments.length >= target);
  }

  /** Waits until every client has synced the blocks that exist now. */
  async waitForClients(): Promise<void> {
    const { blockCount } = this.chain;
    await this.waitFor(`all clients to sync ${blockCount} blocks`, () =>
      this.users.haveReached(blockCount),
    ).catch((error: unknown) => {
      throw new Error(`${error}; they have ${this.users.describeProgress()}`);
    });
  }

  pause(ms: number): Promise<void> {
    return sleep(ms, undefined, { signal: this.#options.signal });
  }

  /** Checks that payments flow, and that running and newly installed clients find all of them. */
  async checkUsers(loss: Loss = NO_LOSS): Promise<void> {
    await this.waitForPayments(3);
    this.users.install();
    await this.waitForClients().finally(() => this.users.check(loss));
    this.expect("missed ranges", (await this.database.missedBlockRanges()).length, loss.ranges.length);
  }

  get signal(): AbortSignal {
    return this.#options.signal;
  }

  get shell() {
    const { directory, env } = this.#options;
    // `npm run` sets INIT_CWD, against which the commands resolve relative paths.
    return { cwd: directory, env: { ...env, INIT_CWD: directory } };
  }

  async #runPostgres(program: string, words: string): Promise<void> {
    await startShell(`${postgresProgram(program)} ${words}`, this.shell).succeeds();
  }

  async [Symbol.asyncDispose](): Promise<void> {
    this.#options.signal.removeEventListener("abort", this.#killProcesses);
    await this.#killProcesses();
    await this.#resources.disposeAsync();
  }
}
