import { setMaxListeners } from "node:events";
import { join } from "node:path";
import { setTimeout as delay, setImmediate } from "node:timers/promises";
import type { Transport } from "@connectrpc/connect";
import { createGrpcTransport, Http2SessionManager } from "@connectrpc/connect-node";
import type { Clock } from "@mobilecoin-ts/sdk";
import type { VirtualClock } from "@mobilecoin-ts/service/internal/virtual-clock";
import { backUpWalletService } from "@mobilecoin-ts/wallet-service";
import { openEngineOn } from "../../../../packages/wallet/service/src/engine/open-engine.ts";
import { serveEngine } from "../../../../packages/wallet/service/src/operations/startup/serve-engine.ts";
import type { Connection } from "../../../../packages/wallet/service/src/storage/database/program.ts";
import { waitForFolder } from "../../../../packages/wallet/service/src/storage/service-directory.ts";
import { bareSigner } from "../../../../packages/wallet/service/src/testing/bare-signer.ts";
import type { Step } from "../../../testkit/network/fog-connection.ts";
import type { FuzzRandom } from "../../fuzz/random.ts";
import { MortalProcess } from "../../wallet/mortal-process.ts";
import { TOKENS, UNIT } from "./parties.ts";
import { dropDerivedTables, PASSPHRASE, removeRestoreMark, restore, type Storage } from "./storage.ts";
import type { UnreliableNetwork } from "./unreliable-network.ts";

export const OPERATOR_KEY = "the operator's key";
export const TOMBSTONE_DISTANCE = 15n;

/** The time at which a run starts. It is the start of a UTC day, so that daily limits do not reset during the run. */
export const START_TIME = Date.UTC(2026, 0, 5);
/** The budget covers every move of a run, so only dust may remain on invoices. */
export const INVOICE_MOVES = { dailyFees: new Map(TOKENS.map((tokenId) => [tokenId, UNIT])), delayMs: 3_000 };
const LOOPBACK = { host: "127.0.0.1", port: 0 };
/** The maximum time to wait for the servers to close, in real milliseconds. */
const MAX_CLOSE_MS = 10_000;
const MAX_RESTART_MS = 3_000;
/**
 * The maximum number of I/O steps before a scheduled crash occurs. For comparison, a payment takes a few dozen steps.
 */
const MAX_STEPS_BEFORE_CRASH = 200;

/** The addresses of a running instance. */
export interface Endpoints {
  readonly url: string;
  readonly gatewayUrl: string;
  readonly grpc: Transport;
  /** Aborts when the instance crashes. */
  readonly signal: AbortSignal;
}

interface Options {
  readonly network: UnreliableNetwork;
  readonly clock: VirtualClock;
  readonly random: FuzzRandom;
  readonly storage: Storage;
  /** The directory that contains the service's lock and backups. A standby instance waits until this lock is released. */
  readonly directory: string;
}

/** The operator's changes to the data between a crash and the next start. */
export interface Recovery {
  /** The backup file to restore. */
  readonly backup?: string | undefined;
  /** Whether the backup stands for a disk snapshot, which the operator has not marked as restored. */
  readonly isUnmarked?: boolean;
  /** Whether the service starts with an empty store. */
  readonly losesStore?: boolean;
  readonly dropsDerivedTables?: boolean;
}

interface Instance {
  readonly process: MortalProcess;
  /** Resolves when the instance serves requests. */
  readonly started: Promise<void>;
  /** Resolves when the instance has crashed and released its lock. */
  readonly ended: Promise<void>;
}

/** A wallet service on loopback ports that can crash before or after any database transaction or network request. */
export class MortalService {
  /** The addresses of the running instance, or undefined while no instance is running. */
  endpoints: Endpoints | undefined;
  /** The time of the last crash on the simulated clock, in milliseconds. */
  crashedAt = 0;
  /** The number of restores that have started. */
  restores = 0;
  readonly #options: Options;
  readonly #processes = new Map<MortalProcess, Promise<void>>();
  readonly #servers: { disconnect(): Promise<void> }[] = [];
  #backups = 0;
  #current: Instance | undefined;

  constructor(options: Options) {
    this.#options = options;
  }

  async start(): Promise<void> {
    this.#current = this.#launch();
    await this.#current.started;
  }

  /** Backs up the running service, and returns the path of the file. */
  async backUp(): Promise<string> {
    const { clock, directory, storage } = this.#options;
    const file = join(directory, `${this.#backups++}.backup`);
    await clock.hold(backUpWalletService(storage.location, file));
    return file;
  }

  /** Crashes the service and restarts it after a delay. */
  async restart({ backup, isUnmarked, losesStore, dropsDerivedTables }: Recovery = {}): Promise<void> {
    const { clock, network, random, storage } = this.#options;
    await this.#crash();
    if (backup !== undefined) {
      this.restores++;
      await clock.hold(restore(storage, backup));
    }
    if (isUnmarked) await clock.hold(removeRestoreMark(storage));
    if (losesStore) await clock.hold(storage.reset());
    if (dropsDerivedTables) await clock.hold(dropDerivedTables(storage));
    await clock.sleep(random.below(MAX_RESTART_MS));
    if (backup !== undefined) network.archive?.reset();
    await this.start();
  }

  /** Starts a standby, and then crashes the active instance. */
  async failOver(): Promise<void> {
    const standby = this.#launch();
    await this.#options.clock.sleep(1_000);
    await this.#crash();
    this.#current = standby;
    await standby.started;
  }

  /**
   * Stops all instances and waits for their servers to close. Waiting is necessary because Node.js aborts if a thread
   * is terminated while HTTP/2 data is arriving.
   */
  async stop(): Promise<void> {
    const running = [...this.#processes];
    for (const [process] of running) process.kill();
    await Promise.all(running.map(([, ended]) => ended));
    const closing = Promise.all(this.#servers.map((servers) => servers.disconnect()));
    await Promise.race([closing, delay(MAX_CLOSE_MS, undefined, { ref: false })]);
  }

  async #crash(): Promise<void> {
    this.#current?.process.dieIn(this.#options.random.below(MAX_STEPS_BEFORE_CRASH));
    await this.#current?.ended;
    this.crashedAt = this.#options.clock.now();
  }

  #launch(): Instance {
    const crash = new AbortController();
    setMaxListeners(0, crash.signal);
    const { promise: ended, resolve } = Promise.withResolvers<void>();
    const resources = new AsyncDisposableStack();
    const process = new MortalProcess(this.#options.random, 0, () => {
      this.#processes.delete(process);
      this.endpoints = undefined;
      crash.abort();
      resolve(this.#options.clock.hold(resources.disposeAsync()));
    });
    this.#processes.set(process, ended);
    return { process, ended, started: this.#serve(process, resources, crash.signal) };
  }

  async #serve(process: MortalProcess, resources: AsyncDisposableStack, signal: AbortSignal): Promise<void> {
    const { network, clock: shared, directory, storage } = this.#options;
    const step: Step = (work) => {
      if (!process.isDead) shared.noteProgress();
      return process.step(work);
    };
    const clock: Clock = {
      now: () => START_TIME + shared.now(),
      sleep: (ms, abort) =>
        shared.sleep(ms, abort).finally(() => (process.isDead ? new Promise(() => {}) : undefined)),
    };
    resources.adopt(await waitForFolder(directory, { clock }), (lock) => lock.close());
    const connection = makeMortal(await shared.hold(storage.connect(resources)), process, shared);
    const engine = await openEngineOn(connection, {
      network: network.accessFor(step, clock),
      invoiceMoves: INVOICE_MOVES,
      ...{ passphrase: PASSPHRASE, scryptCostLog2: 4, signerFor: bareSigner },
      ...{ clock, pollInterval: 500, tombstoneDistance: TOMBSTONE_DISTANCE },
    });
    const servers = await serveEngine(engine, {
      ...{ ...LOOPBACK, mobilecoind: LOOPBACK, mobilecoindJson: LOOPBACK },
      ...{ apiKey: OPERATOR_KEY, clock },
    });
    // A graceful close waits for the tasks of the crashed process, which never finish, so `stop` frees the ports.
    this.#servers.push(servers);
    resources.defer(() => void servers.close());
    const { url, mobilecoindJsonUrl: gatewayUrl, mobilecoindUri } = servers;
    if (gatewayUrl === undefined || mobilecoindUri === undefined)
      throw new Error("the wallet service did not start its mobilecoind API");
    const baseUrl = `http://${LOOPBACK.host}:${mobilecoindUri.port}`;
    // A crash can occur while Node.js parses this session's input, when it is unsafe to destroy it. See `deferDestroy`.
    const sessionManager = resources.adopt(new Http2SessionManager(baseUrl), async (sessions) => {
      await setImmediate();
      sessions.abort();
    });
    this.endpoints = {
      url,
      gatewayUrl,
      grpc: createGrpcTransport({ baseUrl, sessionManager }),
      signal,
    };
  }
}

/** Returns a connection whose process may crash before or after each transaction. Its calls then never return. */
function makeMortal(connection: Connection, process: MortalProcess, clock: VirtualClock): Connection {
  const whileAlive = async <T>(start: () => Promise<T>): Promise<T> => {
    const [outcome] = process.isDead ? [] : await Promise.allSettled([clock.hold(start())]);
    if (outcome === undefined || process.isDead) return new Promise(() => {});
    if (outcome.status === "rejected") throw outcome.reason;
    return outcome.value;
  };
  return {
    dialect: connection.dialect,
    read: (query) => whileAlive(() => connection.read(query)),
    transact: (program) => process.step(() => whileAlive(() => connection.transact(program))),
  };
}
