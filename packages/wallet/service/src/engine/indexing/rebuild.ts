/** Builds the derived rows that an account lacks. An interrupted rebuild starts over when the account is next opened. */
import type { OpenWallet } from "@mobilecoin-ts/sdk";
import type { Logger } from "@mobilecoin-ts/service";
import type { LedgerReads } from "../../model/ledger-reads.ts";
import { Progress } from "../../model/progress.ts";
import { read, stream } from "../../storage/database/program.ts";
import { BATCH_SIZE, mapEntries } from "../../storage/database/table.ts";
import { NO_TOTALS, type Totals } from "../../storage/tables.ts";
import { type AccountIndex, type IndexContext, removeRows, type Update } from "./account-index.ts";
import { readPaymentSource } from "./payment-view.ts";
import { readTotals, writeTotals } from "./totals.ts";

export interface RebuildContext extends IndexContext {
  readonly ledger: LedgerReads;
  readonly logger: Logger;
}

/**
 * Removes an account's derived rows that are incomplete, and returns its remaining totals.
 *
 * @param outputSource The source from which the outputs must have been indexed, or undefined to remove them in any case.
 */
export async function removeStaleRows(
  { connection, tables }: IndexContext,
  account: string,
  outputSource: string | undefined,
): Promise<Totals> {
  const stored = await read(connection, readTotals(tables, account));
  if (stored.hasLogs && stored.outputSource === outputSource) return stored;
  const tokens = stored.tokens.map((token) => ({ ...token, spent: 0n }));
  const totals = stored.hasLogs ? { ...stored, tokens, outputSource: "", hasCaughtUp: false } : NO_TOTALS;
  const save = () => connection.transact(() => writeTotals(tables, account, totals));
  await save();
  const logTables = stored.hasLogs ? [] : [tables.logs, tables.logNames];
  await removeRows(connection, account, [tables.outputs, tables.unclassified, ...logTables, tables.totals]);
  await save();
  return totals;
}

/** Indexes the outputs in a wallet's history. */
export async function rebuildOutputs(
  context: RebuildContext,
  index: AccountIndex,
  wallet: OpenWallet,
): Promise<void> {
  const add = createAdder(context, index, "indexing an account's outputs");
  for await (const txo of wallet.receivedOutputs()) await add({ txo });
}

/**
 * Creates a log for each of an account's payments. Returns the idempotency keys of those whose block could not be read,
 * so that an outage does not prevent the service from starting.
 */
export async function rebuildLogs(
  context: RebuildContext,
  index: AccountIndex,
  wallet: OpenWallet,
): Promise<readonly string[]> {
  const skipped: string[] = [];
  const add = createAdder(context, index, "indexing an account's payments");
  const payments = context.tables.payments.list(
    { account: index.key },
    mapEntries(({ value }) => value),
  );
  for await (const { idempotencyKey, declared } of stream(context.connection, payments)) {
    // A migrated log may have no payment, and is final if it has succeeded.
    const payment = declared?.status === "succeeded" ? undefined : await wallet.payment(idempotencyKey);
    if (payment !== undefined) {
      const built = await wallet.transaction(idempotencyKey, { isPrivate: true });
      // The caller retries a skipped payment, and reports the error then.
      const source = await readPaymentSource(context.ledger, payment, built).catch(() => undefined);
      if (source === undefined) skipped.push(idempotencyKey);
      else await add({ source });
    } else if (declared !== undefined) await add({ declared });
  }
  return skipped;
}

/** Returns a function that queues an update, reports progress, and waits whenever the writer has a batch to commit. */
function createAdder({ writer, logger }: RebuildContext, index: AccountIndex, task: string) {
  const progress = new Progress(logger, task);
  return async (update: Update) => {
    index.add(update);
    progress.add(1);
    if (writer.backlog >= BATCH_SIZE) await writer.flush();
  };
}
