import { availableParallelism } from "node:os";
import type { ChainSummary } from "@mobilecoin-ts/ledger";
import { LedgerStore } from "../ledger-store.ts";
import { StoredChain } from "./stored-chain.ts";
import { type LedgerLength, sumOf, type VerifyPartsOptions, verifyInParts } from "./verify-in-parts.ts";
import { verifyLedger, verifyToEnd } from "./verify-ledger.ts";
import { VerifyThreads } from "./verify-threads.ts";

/** Below this number of outputs, starting a thread takes longer than the verification. */
const MIN_OUTPUTS_FOR_THREADS = 50_000n;

export interface VerifyFolderOptions extends Pick<VerifyPartsOptions, "signal" | "onProgress"> {
  /** The number of threads. Defaults to the number of cores. */
  readonly threads?: number | undefined;
}

/**
 * Runs the checks of `verifyLedger` on multiple threads. Memory use is low and does not depend on the size of the
 * ledger.
 *
 * @throws the same errors as `verifyLedger` and `LedgerStore.open`, or the signal's reason.
 */
export async function verifyLedgerFolder(
  directory: string,
  { threads = availableParallelism(), ...options }: VerifyFolderOptions = {},
): Promise<ChainSummary> {
  const singleThreadOptions = options.signal === undefined ? {} : { signal: options.signal };
  let length: LedgerLength;
  {
    await using store = LedgerStore.open(directory, { readOnly: true });
    length = { blockCount: store.blockCount(), txOutCount: store.txOutCount() };
    if (length.txOutCount < MIN_OUTPUTS_FOR_THREADS) return await verifyLedger(store, singleThreadOptions);
  }
  let summary: ChainSummary;
  {
    await using workers = new VerifyThreads(directory, threads);
    summary = await verifyInParts(directory, length, workers, options);
  }
  await using store = LedgerStore.open(directory, { readOnly: true });
  const rest = new StoredChain(store, length.blockCount);
  await verifyToEnd(store, rest, singleThreadOptions);
  return sumOf(summary, rest.summary) ?? summary;
}
