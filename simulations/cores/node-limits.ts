/** Obtains the node's limits by running the node's own code, so that the simulation follows changes to them. */
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setImmediate } from "node:timers/promises";
import { usefulValidationThreads } from "@mobilecoin-ts/consensus/node";
import { LedgerStore } from "@mobilecoin-ts/ledger-store";
import { nextBlockIndex } from "@mobilecoin-ts/transaction";
import { validateIn } from "../../packages/node/consensus/src/enclave/validation.ts";
import { countLanes } from "../../packages/node/consensus/src/node/peers/peer-session.ts";
import { countThatFits } from "../../packages/node/consensus/src/node/peers/tx-messages.ts";
import { unavailableError } from "../../packages/node/consensus/src/node/services/client/serving.ts";
import { TxManager } from "../../packages/node/consensus/src/node/tx-manager.ts";
import { PendingValues } from "../../packages/node/consensus/src/node/worker/pending-values.ts";
import { temporaryDirectory } from "../network/cleanup.ts";
import { BLOCK_VERSION } from "../network/fixture.ts";
import type { BatchLimits } from "./batches.ts";
import { createHash, createValues } from "./scp-network.ts";

/** A number of payments that exceeds every limit on batches and proposals. */
const BACKLOG = 5_001;

export interface NodeLimits {
  /** The number of the enclave's workers. */
  readonly workers: number;
  /** The maximum number of payments in a proposal. */
  readonly proposal: number;
  /** The number of pending payments at which the node turns clients away. */
  readonly pending: number;
  readonly validation: BatchLimits;
  /** Returns the number of workers among which the enclave divides a validation batch. */
  readonly countChunks: (payments: number) => number;
  /** The limits on forwarding payments to one peer. */
  readonly forwarding: BatchLimits;
}

/** Returns a promise that stays pending, as the result of a call that is only counted. */
const never = (): Promise<never> => new Promise(() => undefined);

/** Returns the limits of a node with default settings on a machine with `cores` cores. */
export async function findLimits(cores: number, peers: number, paymentBytes: number): Promise<NodeLimits> {
  const workers = usefulValidationThreads(1, cores);
  const pending = new PendingValues(() => true);
  for (const value of createValues("backlog", BACKLOG)) pending.add(value);
  return {
    workers,
    proposal: pending.proposal(() => paymentBytes).length,
    pending: findPendingLimit(),
    validation: await findValidationLimits(workers),
    countChunks: (payments) => countChunks(workers, payments),
    forwarding: {
      most: countThatFits(Array.from({ length: BACKLOG }, () => paymentBytes)),
      concurrency: countLanes(peers),
    },
  };
}

function findPendingLimit(): number {
  let pendingValues = 0;
  while (unavailableError({ worker: { pendingValues, acceptsTransactions: true } }) === undefined)
    pendingValues++;
  return pendingValues;
}

/** Gives a `TxManager` a backlog, and observes the batches that it sends to an enclave that does not respond. */
async function findValidationLimits(workers: number): Promise<BatchLimits> {
  using directory = temporaryDirectory(join(tmpdir(), "cores-bench-"));
  const store = LedgerStore.open(directory.path, { create: true });
  const sizes: number[] = [];
  const manager = new TxManager(
    {
      txsForPeer: never,
      txsAreWellFormed({ txs }) {
        sizes.push(txs.length);
        return never();
      },
    },
    store,
    undefined,
    workers,
  );
  const empty = {
    locallyEncryptedTx: new Uint8Array(0),
    highestIndices: [],
    keyImages: [],
    outputPublicKeys: [],
  };
  for (let i = 0; i < BACKLOG; i++) void manager.insert({ ...empty, txHash: createHash(`${i}`) });
  do await setImmediate();
  while (sizes.length === 0);
  await store.close();
  return { most: Math.max(...sizes), concurrency: sizes.length };
}

function countChunks(workers: number, payments: number): number {
  if (workers === 0) return 1;
  let chunks = 0;
  const run = (): Promise<never> => {
    chunks++;
    return never();
  };
  void validateIn(
    { size: workers, run },
    {
      blockIndex: nextBlockIndex(1n),
      version: BLOCK_VERSION,
      minimumFees: [],
      txs: Array.from({ length: payments }, () => ({ encryptedTx: new Uint8Array(0), proofs: [] })),
    },
  );
  return chunks;
}
