import { setTimeout as sleep } from "node:timers/promises";
import { loadOrCreateDevelopmentAuthority } from "@mobilecoin-ts/attestation/files";
import { type Devnet, type FogConnection, openFog } from "@mobilecoin-ts/devnet";
import { ledgerBlocks, signatureTimestamps } from "@mobilecoin-ts/fog-blocks";
import { startKeyImageStore, startLedgerRouter } from "@mobilecoin-ts/fog-ledger";
import { parseShardBlocks, type ShardServer } from "@mobilecoin-ts/fog-shards";
import { startViewRouter, startViewStore } from "@mobilecoin-ts/fog-view";
import { MetricsRegistry, silentLogger } from "@mobilecoin-ts/service";
import { ServiceUri } from "@mobilecoin-ts/wire";
import { authorityFolder, sealFolder } from "../../../packages/devnet/src/data-directory.ts";
import { readFogTrust } from "../../../packages/devnet/src/fog/fog-access.ts";
import { waitUntil } from "../../testkit/time/wait-until.ts";

const MAP_CAPACITY = 2 ** 17;
const POLL_INTERVAL_MS = 50;
const READY_TIMEOUT_MS = 120_000;
/**
 * The time for which a replica must be ready before the next one stops. It spans one of the routers' probes, as the two
 * readiness probes of the Helm chart do, but it is much shorter than their 10 seconds.
 */
const READY_FOR_MS = 1_500;

type StartStore = (listen: ServiceUri, range: string) => Promise<ShardServer>;

function waitUntilReady(server: ShardServer): Promise<unknown> {
  return waitUntil(`the server at ${server.uri}`, () => server.isReady(), {
    intervalMs: POLL_INTERVAL_MS,
    timeoutMs: READY_TIMEOUT_MS,
  });
}

/** Two stores for one block range, of which at most one is stopped. */
class ReplicaPair implements AsyncDisposable {
  readonly #start: StartStore;
  readonly #stores: ShardServer[] = [];
  #range: string;
  #stopped: number | undefined;

  constructor(start: StartStore, range: string) {
    this.#start = start;
    this.#range = range;
  }

  /** The stores' URIs. As in the Helm chart, they do not specify the range. */
  get uris(): string[] {
    return this.#stores.map(({ uri }) => `${uri}`);
  }

  async start(listen: ServiceUri): Promise<void> {
    for (const index of [0, 1]) await this.#startAt(index, listen);
  }

  /** Restarts the stopped store, if any, on its previous port, and then stops the other one. */
  async stopNext(): Promise<void> {
    if (this.#stopped !== undefined) await this.#startAt(this.#stopped, this.#stores[this.#stopped]!.uri);
    this.#stopped = this.#stopped === 0 ? 1 : 0;
    await this.#stores[this.#stopped]!.close();
  }

  /** Replaces both running stores with stores for `range`, in the order of a StatefulSet's rolling update. */
  async rollOut(range: string, whileStopped: () => Promise<unknown>): Promise<void> {
    this.#range = range;
    for (const index of [1, 0]) {
      const store = this.#stores[index]!;
      await store.close();
      await whileStopped();
      await this.#startAt(index, store.uri);
      await sleep(READY_FOR_MS);
    }
  }

  async #startAt(index: number, listen: ServiceUri): Promise<void> {
    const store = await this.#start(listen, this.#range);
    this.#stores[index] = store;
    await waitUntilReady(store);
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await Promise.all(this.#stores.map((store) => store.close()));
  }
}

/** Fog view and Fog ledger routers for a local network, each in front of two replicas of every block range. */
export interface ReplicatedFog extends AsyncDisposable {
  readonly connection: FogConnection;
  /** Stops one replica of each service, after restarting the one that was stopped before. */
  stopReplicas(): Promise<void>;
  /**
   * Restarts the stores of all ranges concurrently, as the Helm chart does, and assigns `ranges` to them in order. Each
   * store stays stopped until its call of `whileStopped` has finished.
   */
  rollOut(ranges: readonly string[], whileStopped: () => Promise<unknown>): Promise<void>;
  /** Starts the stores for another range. Existing routers do not use them. */
  addRange(range: string): Promise<void>;
  /** Starts another router for each service, in front of all current stores, and waits until both are ready. */
  addRouters(): Promise<FogConnection>;
  /** Returns the routers' counters of failed calls, by status. They include failures that a wallet hid by retrying. */
  failedCalls(): Promise<string[]>;
}

/** Starts routers and replicas that serve the same data as the network's own Fog view and Fog ledger servers. */
export async function startReplicatedFog(
  devnet: Devnet,
  dataDir: string,
  onFatal: (error: unknown) => void,
  ranges: readonly string[] = ["default"],
): Promise<ReplicatedFog> {
  const authority = await loadOrCreateDevelopmentAuthority(authorityFolder(dataDir));
  const shared = {
    site: { kind: "worker", authority, sealFolder: sealFolder(dataDir) },
    database: devnet.fog!.database,
    provider: ledgerBlocks({ ledger: devnet.store, timestamps: signatureTimestamps(devnet.store) }),
    mapCapacity: MAP_CAPACITY,
    pollIntervalMs: POLL_INTERVAL_MS,
    logger: silentLogger,
    metrics: new MetricsRegistry(),
    onFatal,
  } as const;
  const registries: MetricsRegistry[] = [];
  const parts = new AsyncDisposableStack();
  const pairs: { readonly views: ReplicaPair; readonly keyImages: ReplicaPair }[] = [];

  async function addRange(range: string): Promise<void> {
    const addPair = (start: typeof startViewStore | typeof startKeyImageStore) =>
      parts.use(
        new ReplicaPair(
          (listen, text) => start({ ...shared, listen, blocks: parseShardBlocks(text) }),
          range,
        ),
      );
    const [views, keyImages] = [addPair(startViewStore), addPair(startKeyImageStore)];
    await views.start(new ServiceUri("fogViewStore", "insecure-fog-view-store://127.0.0.1:0/"));
    await keyImages.start(new ServiceUri("keyImageStore", "insecure-key-image-store://127.0.0.1:0/"));
    pairs.push({ views, keyImages });
  }

  async function startRouters(): Promise<{ routers: ShardServer[]; connection: FogConnection }> {
    const metrics = new MetricsRegistry();
    registries.push(metrics);
    const view = parts.use(
      await startViewRouter({
        ...shared,
        metrics,
        listen: new ServiceUri("fogView", "insecure-fog-view://127.0.0.1:0/"),
        shardUris: pairs.flatMap(({ views }) => views.uris),
      }),
    );
    const ledger = parts.use(
      await startLedgerRouter({
        ...shared,
        metrics,
        listen: new ServiceUri("fogLedger", "insecure-fog-ledger://127.0.0.1:0/"),
        shardUris: pairs.flatMap(({ keyImages }) => keyImages.uris),
      }),
    );
    const uris = { view: view.uri, ledger: ledger.uri };
    return { routers: [view, ledger], connection: parts.use(openFog(uris, await readFogTrust(dataDir), "")) };
  }

  try {
    for (const range of ranges) await addRange(range);
    return {
      connection: (await startRouters()).connection,
      async stopReplicas() {
        await Promise.all(pairs.flatMap(({ views, keyImages }) => [views.stopNext(), keyImages.stopNext()]));
      },
      async rollOut(next, whileStopped) {
        const updates = next.flatMap((range, i) =>
          [pairs[i]!.views, pairs[i]!.keyImages].map((pair) => pair.rollOut(range, whileStopped)),
        );
        await Promise.all(updates);
      },
      addRange,
      async addRouters() {
        const { routers, connection } = await startRouters();
        await Promise.all(routers.map(waitUntilReady));
        return connection;
      },
      async failedCalls() {
        const text = (await Promise.all(registries.map((metrics) => metrics.text()))).join("\n");
        return text.match(/^fog_\w+_num_status_code\{(?!.*"0-OK").*\} [1-9]\d*$/gm) ?? [];
      },
      [Symbol.asyncDispose]: () => parts.disposeAsync(),
    };
  } catch (error) {
    await parts.disposeAsync();
    throw error;
  }
}
