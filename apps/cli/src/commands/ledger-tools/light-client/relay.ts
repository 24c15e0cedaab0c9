import { setTimeout as sleep } from "node:timers/promises";
import { BURN_VIEW_PRIVATE_KEY } from "@mobilecoin-ts/account";
import { bytesToHex } from "@mobilecoin-ts/crypto";
import { type BlockMetadata, LedgerError, type LightClientVerifier } from "@mobilecoin-ts/ledger";
import type { LedgerStore } from "@mobilecoin-ts/ledger-store";
import type { WatcherDb } from "@mobilecoin-ts/ledger-sync";
import { type Logger, type MetricsRegistry, OpMetrics } from "@mobilecoin-ts/service";
import { type BlockIndex, openTxOuts, type TxOut } from "@mobilecoin-ts/transaction";

/** The relayer's metrics. Their names match those of the reference relayer. */
type RelayMetrics = OpMetrics<{
  readonly gauge: "last_processed_block_index";
  readonly counter: "blocks_processed_count";
  readonly duration: never;
}>;

const POLL_MS = 250;
const RETRY_MS = 1_000;
const ANY_TOKEN = 2n ** 64n - 1n;

/** A block that burns tokens, with the proof that a light client needs. */
export interface RelayedBlock {
  readonly index: BlockIndex;
  readonly id: Uint8Array;
  readonly burnt: readonly TxOut[];
  /** The block metadata from the nodes that the watcher follows. */
  readonly metadata: readonly BlockMetadata[];
}

export interface RelayOptions {
  readonly store: LedgerStore;
  readonly watcher: WatcherDb;
  readonly verifier: LightClientVerifier;
  readonly from: BlockIndex;
  readonly relay: (block: RelayedBlock) => void;
  readonly logger: Logger;
  readonly metrics: MetricsRegistry;
  readonly signal: AbortSignal;
}

/**
 * Scans a ledger, including newly appended blocks, for outputs sent to the burn address. Relays each block that has
 * such an output as soon as a light client would accept the block. Resolves when the signal aborts.
 */
export async function relayBurns({
  store,
  watcher,
  verifier,
  from,
  relay,
  logger,
  metrics: registry,
  signal,
}: RelayOptions): Promise<void> {
  const metrics: RelayMetrics = new OpMetrics(
    registry,
    "light_client_relayer",
    "the light client relayer",
    "`last_processed_block_index` is the index of the last block that the relayer has processed",
  );
  const wait = (ms: number) => sleep(ms, undefined, { signal }).catch(() => {});
  for (let index = from; !signal.aborted;) {
    if (index >= store.blockCount()) {
      await wait(POLL_MS);
      continue;
    }
    const { block, contents } = store.blockData(index);
    const { outputs } = contents;
    const burnt = openTxOuts(BURN_VIEW_PRIVATE_KEY, outputs, ANY_TOKEN).map(
      ({ position }) => outputs[position]!,
    );
    if (burnt.length > 0) {
      const metadata = watcher.urls.flatMap((url) => watcher.blockData(index, url)?.metadata ?? []);
      try {
        verifier.verifyTxOutsInBlock(burnt, block, contents, metadata);
      } catch (error) {
        if (!(error instanceof LedgerError)) throw error;
        logger.warn(
          { block: `${index}`, reason: error.message },
          "cannot verify a block with burned tokens yet, because it lacks a quorum's signatures; add more nodes' archives if this persists",
        );
        await wait(RETRY_MS);
        continue;
      }
      relay({ index, id: block.id, burnt, metadata });
      logger.info(
        { block: bytesToHex(block.id), outputs: burnt.length },
        "relayed a block with burned tokens",
      );
    }
    metrics.gauge("last_processed_block_index", Number(index));
    metrics.count("blocks_processed_count");
    index += 1n;
    // Yield to the event loop periodically, because reading existing blocks never yields.
    if (index % 64n === 0n) await new Promise(setImmediate);
  }
}
