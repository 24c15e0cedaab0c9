import { LedgerError } from "@mobilecoin-ts/ledger";
import { LedgerStore } from "@mobilecoin-ts/ledger-store";
import { sleep } from "@mobilecoin-ts/runtime";
import { openBlockSources } from "../../chain/block-sources.ts";
import type { SiteSettings } from "./site-settings.ts";

const NODE_TIMEOUT_MS = 5_000;
const RETRY_MS = 2_000;

export interface ChainSize {
  readonly blocks: number;
  readonly outputs: number;
}

/** Returns the number of outputs in the chain. Waits for the nodes only if this host has no ledger yet. */
export async function countOutputs(
  site: SiteSettings,
  print: (line: string) => void,
  signal: AbortSignal,
): Promise<number> {
  const stored = await countStored(site.files.ledger);
  for (let attempt = 0; ; attempt++) {
    const count = Math.max(stored, (await queryChainSize(site.chain, signal))?.outputs ?? 0);
    signal.throwIfAborted();
    if (count > 0) return count;
    if (attempt === 0)
      print("Waiting for the network's nodes to respond. Check that the network is running and reachable.");
    await sleep(RETRY_MS, signal);
  }
}

async function countStored(directory: string): Promise<number> {
  try {
    await using store = LedgerStore.open(directory, { readOnly: true });
    return Number(store.txOutCount());
  } catch (error) {
    // The ledger sync creates a missing ledger, and reports a damaged one.
    if (error instanceof LedgerError) return 0;
    throw error;
  }
}

/** Returns the median of the nodes' counts, because their headers are not verified here, or undefined if none responds. */
export async function queryChainSize(
  chain: SiteSettings["chain"],
  signal?: AbortSignal,
): Promise<ChainSize | undefined> {
  using sources = openBlockSources(chain);
  const deadline = AbortSignal.any([...(signal ? [signal] : []), AbortSignal.timeout(NODE_TIMEOUT_MS)]);
  const results = await Promise.allSettled(
    sources.peers.map(async (peer) =>
      peer.fetchBlocks((await peer.lastBlockInfo(deadline)).index, 1, deadline),
    ),
  );
  const counts = results
    .flatMap((result) => (result.status === "fulfilled" ? result.value.slice(0, 1) : []))
    .map((block) => ({ blocks: Number(block.index) + 1, outputs: Number(block.cumulativeTxOutCount) }))
    .sort((a, b) => a.outputs - b.outputs);
  return counts[Math.floor(counts.length / 2)];
}
