import { CodedError } from "@mobilecoin-ts/runtime";
import type { Logger, MetricsRegistry } from "@mobilecoin-ts/service";
import { type ChainStatus, reportChainStatus } from "@mobilecoin-ts/service/internal";
import type { LedgerView } from "../../engine/ledger/ledger-tracker.ts";
import type { EngineEvent, TransactionLog, WalletEngine } from "../../model/engine.ts";
import type { SyncState } from "../../model/sync.ts";

const PREFIX = "wallet_service";

/**
 * Reports an engine's state in metrics and logs, without amounts, addresses or payment ids. Returns an unsubscribe
 * function.
 */
export function observeEngine(engine: WalletEngine, metrics: MetricsRegistry, logger: Logger): () => void {
  const unobserveChain = observeChain(engine, metrics, logger);
  const status = () => engine.syncStatus;
  const pending = new Set<string>();
  const loaded = (async () => {
    for await (const log of engine.reads.transactionLogs({ status: "pending" }))
      if (isPendingWork(log)) pending.add(namePayment(log));
  })().catch((err: unknown) =>
    logger.warn({ err }, "cannot count the payments that were pending at startup"),
  );
  metrics.gauge({
    name: `${PREFIX}_uncertain_deposits`,
    help: "Outputs that may be either deposits or change",
    collect: (gauge) => gauge.set(engine.uncertainDepositCount),
  });
  metrics.gauge({
    name: `${PREFIX}_unserved_accounts`,
    help: "Accounts whose payments may not be found, because they have no Fog, a Fog other than the network's, or too many subaddresses",
    collect: (gauge) => gauge.set(status().unservedAccountIds.length),
  });
  for (const account of status().unservedAccountIds) {
    logger.error(
      { account },
      "this account has no Fog, a Fog other than the network's, or too many subaddresses, so payments to it may not be found; check --network, or start the service with --ledger-db",
    );
  }
  metrics.gauge({
    name: `${PREFIX}_migration_mismatches`,
    help: "Migrated accounts whose balance differed from the old database",
    collect: (gauge) => gauge.set(status().migration?.mismatchedAccountIds.length ?? 0),
  });
  metrics.gauge({
    name: `${PREFIX}_accounts`,
    help: "Number of accounts in the service",
    collect: (gauge) => gauge.set(engine.accounts.length),
  });
  metrics.gauge({
    name: `${PREFIX}_pending_payments`,
    help: "Number of submitted payments that are not in a block yet",
    collect: (gauge) => gauge.set(pending.size),
  });
  const deposits = metrics.counter({
    name: `${PREFIX}_deposits_total`,
    help: "Deposits found since startup",
  });
  const payments = metrics.counter({
    name: `${PREFIX}_payments_total`,
    help: "Payments that succeeded, failed or were cancelled since startup",
    labels: ["outcome"],
  });
  // Prometheus detects an increase only in a series that already exists.
  for (const outcome of ["failed", "signed"]) payments.inc({ outcome }, 0);
  const noteLog = (log: TransactionLog): void => {
    if (isPendingWork(log)) pending.add(namePayment(log));
    // Count only transitions out of `pending`, because logs also change for other reasons.
    else if (log.status !== "pending" && pending.delete(namePayment(log)))
      payments.inc({ outcome: log.isCancelled ? "cancelled" : log.status });
  };
  const unwatch = engine.watch((event) => {
    if (event.type === "deposit") deposits.inc();
    else if (event.type === "transactionLog") void loaded.then(() => noteLog(event.log));
  });
  return () => {
    unobserveChain();
    unwatch();
  };
}

/** Reports how current the ledger is, and whether the network responds. Returns an unsubscribe function. */
export function observeChain(engine: LedgerView, metrics: MetricsRegistry, logger: Logger): () => void {
  metrics.gauge({
    name: `${PREFIX}_network_blocks`,
    help: "Number of blocks on the network",
    collect: (gauge) => gauge.set(Number(engine.heights.network)),
  });
  metrics.gauge({
    name: `${PREFIX}_local_blocks`,
    help: "Number of blocks that are available to this service",
    collect: (gauge) => gauge.set(Number(engine.heights.local)),
  });
  const status = () => engine.syncStatus;
  metrics.gauge({
    name: `${PREFIX}_synced_blocks`,
    help: "Number of blocks that every account has scanned",
    collect: (gauge) => gauge.set(Number(status().syncedBlockCount)),
  });
  metrics.gauge({
    name: `${PREFIX}_blocks_behind`,
    help: "Number of network blocks that at least one account has not scanned",
    collect: (gauge) => gauge.set(Number(status().blocksBehind)),
  });
  metrics.gauge({
    name: `${PREFIX}_lag_seconds`,
    help: "Time that a known block has been waiting to be scanned, in seconds",
    collect: (gauge) => gauge.set(status().lagSeconds),
  });
  metrics.gauge({
    name: `${PREFIX}_ready`,
    help: "1 if the service is keeping up with the network, otherwise 0",
    collect: (gauge) => gauge.set(Number(status().isReady)),
  });
  const failures = metrics.counter({
    name: `${PREFIX}_network_failures_total`,
    help: "Failed requests to the ledger or to nodes",
  });
  let isReachable = true;
  let wasMismatched = false;
  const note = (event: EngineEvent): void => {
    if (event.type === "unreachable") {
      failures.inc();
      const { mismatch: reason } = status();
      if (reason !== undefined && !wasMismatched)
        logger.error({ cause: "ledgerMismatch", reason }, "the ledger cannot follow the network");
      wasMismatched = reason !== undefined;
      const clock = event.error instanceof CodedError ? event.error.data.clock : undefined;
      if (isReachable && clock !== undefined)
        logger.warn(
          { err: event.error, clock },
          "this machine's clock may be wrong, so the network cannot be verified; retrying",
        );
      else if (isReachable && !wasMismatched)
        logger.warn({ err: event.error }, "the network is unreachable; retrying");
      isReachable = false;
    } else if (event.type === "blocks") {
      if (!isReachable) logger.info("the network is reachable again");
      isReachable = true;
    }
  };
  const chainStatus = reportChainStatus(metrics, "wallet-service", () => readChainStatus(engine));
  const unwatch = engine.watch(note);
  return () => {
    chainStatus[Symbol.dispose]();
    unwatch();
  };
}

const STATE_DEPENDENCIES: Partial<Record<SyncState, ChainStatus["waitingFor"]>> = {
  starting: "validators",
  unreachable: "validators",
  ledgerBehind: "ledger",
  storeUnavailable: "database",
};

function readChainStatus({ syncStatus, heights }: LedgerView): ChainStatus {
  const { state, isReady, syncedBlockCount, networkBlockCount } = syncStatus;
  const waitingFor = STATE_DEPENDENCIES[state];
  return {
    servedBlocks: syncedBlockCount,
    sourceBlocks: heights.stored ?? heights.local,
    networkBlocks: waitingFor === "validators" ? undefined : networkBlockCount,
    waitingFor,
    // A service whose heights match can still be failing to process blocks.
    notReadyReason: isReady ? undefined : state === "synced" ? "failing" : state,
  };
}

/** Returns whether a log is a payment that clients are waiting for, and not an old failure or a cancellation. */
function isPendingWork({ status, cancels, isFailureHidden, doubt }: TransactionLog): boolean {
  if (status !== "pending" || cancels !== undefined) return false;
  return !isFailureHidden || doubt?.hadFailedInBackup === false;
}

/** Returns a payment's identity. A log id is not suitable, because it can change if the payment is rebuilt. */
function namePayment({ accountId, idempotencyKey }: TransactionLog): string {
  return `${accountId} ${idempotencyKey}`;
}
