import type { ReportSigner } from "@mobilecoin-ts/fog";
import { type BlockProvider, openLedgerBlocks } from "@mobilecoin-ts/fog-blocks";
import {
  ALL_BLOCKS,
  type CombinedServerOptions,
  type ShardServer,
  singleStore,
} from "@mobilecoin-ts/fog-shards";
import type { ChainStatus } from "@mobilecoin-ts/service/internal";
import { KEY_IMAGE_QUERY_BYTES } from "../calls/index.ts";
import { BlockSigner } from "./block-signer.ts";
import { addClientServices } from "./client-services.ts";
import { DEFAULT_CAPACITY, KeyImageStore, type StoreSettings } from "./key-image-store.ts";
import { startLedgerServer } from "./ledger-server.ts";
import { ObliviousOutputs, type OutputSettings } from "./oblivious-outputs.ts";

/** The source of blocks: either directories that another process writes, or a provider that the caller closes. */
export type LedgerSource =
  { readonly ledgerFolder: string; readonly watcherFolder?: string } | { readonly provider: BlockProvider };

interface ContentsSettings {
  /**
   * @internal Returns the current report key, or undefined while there is none. With a key and a `chainId`, held responses
   * carry the signed contents of small blocks.
   */
  readonly findSigner?: () => ReportSigner | undefined;
}

export type FogLedgerOptions = LedgerSource &
  CombinedServerOptions &
  StoreSettings &
  OutputSettings &
  ContentsSettings;

/**
 * Starts all of Fog's ledger services in one process, including the key image store. The server is ready once its ledger
 * has no deferred blocks and it has loaded nearly all key images. Until then, key image queries fail with UNAVAILABLE.
 *
 * @throws any error from `startShardServer`; LedgerError or LedgerSyncError if a directory contains no database.
 */
export async function startFogLedger(options: FogLedgerOptions): Promise<ShardServer> {
  const { logger: log, metrics, partitions, chainId, findSigner } = options;
  await using parts = new AsyncDisposableStack();
  const provider = "provider" in options ? options.provider : parts.use(openLedgerBlocks(options));
  const contents =
    findSigner && chainId !== undefined ? new BlockSigner({ chainId, findSigner, provider, log }) : undefined;
  const { server } = await startLedgerServer(options, {
    capacity: options.mapCapacity ?? DEFAULT_CAPACITY,
    partitions,
    contents,
    async begin(made) {
      const { enclave } = made;
      await using feeds = new AsyncDisposableStack();
      const common = { ...options, ...made, provider, log };
      const outputs = feeds.use(await ObliviousOutputs.start({ ...common, registry: metrics }));
      const onTimes = contents?.record.bind(contents);
      const store = feeds.use(await KeyImageStore.start({ ...common, blocks: ALL_BLOCKS, onTimes }));
      const queries = singleStore({
        enclave: store.guardedEnclave,
        partitions,
        bytesPerLookup: KEY_IMAGE_QUERY_BYTES,
        service: "fog_ledger",
        metrics,
      });
      const running = feeds.move();
      return { enclave, queries, store, outputs, [Symbol.asyncDispose]: () => running.disposeAsync() };
    },
    chain: {
      role: "fog-ledger",
      status: ({ store, outputs }) =>
        outputs?.limitStatus(findCombinedStatus(store)) ?? findCombinedStatus(store),
      countEntries: ({ store, outputs }) => ({ output: outputs?.entries, keyImage: store.entries }),
    },
    routes: (rpc, running, checks) => addClientServices(rpc, { service: running, provider, checks, log }),
  });
  parts.use(server);
  const running = parts.move();
  const close = (): Promise<void> => running.disposeAsync();
  return { ...server, close, [Symbol.asyncDispose]: close };
}

/** Returns the store's status. Unlike a store, a combined server also needs its ledger to serve outputs and blocks. */
function findCombinedStatus({ chainStatus, isLedgerStalled }: KeyImageStore): ChainStatus {
  const ledgerReason = isLedgerStalled ? "ledgerUnavailable" : undefined;
  return { ...chainStatus, notReadyReason: chainStatus.notReadyReason ?? ledgerReason };
}
