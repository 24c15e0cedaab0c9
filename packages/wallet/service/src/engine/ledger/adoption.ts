/**
 * A store that ran without verified blocks may contain deposits and outcomes that Fog invented. They are compared with
 * their blocks before any account is opened. Opening an account records its source, so an interrupted check starts again.
 *
 * Each account is then scanned again, so the feeds report what Fog had hidden. Both steps are repeated after any run over Fog
 * or with a ledger. The comparison does not detect real change that was listed as a deposit because Fog withheld a spend.
 */
import { Readable } from "node:stream";
import { equalBytes } from "@mobilecoin-ts/crypto";
import { Point } from "@mobilecoin-ts/curve";
import { abortable, type Clock, fixedDelays, retry } from "@mobilecoin-ts/runtime";
import { type FogAccess, type LedgerAccess, SdkError } from "@mobilecoin-ts/sdk";
import { isSameOutput, missingBlock, openOutput } from "@mobilecoin-ts/sdk/internal";
import { recoverSubaddressSpendKey, type TxOut } from "@mobilecoin-ts/transaction";
import { WalletServiceError } from "../../model/error.ts";
import type { LedgerReads } from "../../model/ledger-reads.ts";
import { Progress } from "../../model/progress.ts";
import { type AccountKeys, type AccountRecord, keysOf } from "../../model/records/account-record.ts";
import type { DepositRecord } from "../../model/records/deposit-record.ts";
import type { LogRecord } from "../../model/records/log-record.ts";
import { accountIdOf } from "../../model/txo-id.ts";
import { read, stream } from "../../storage/database/program.ts";
import { LogIndex } from "../indexing/log-index.ts";
import type { RebuildContext } from "../indexing/rebuild.ts";
import { readTotals } from "../indexing/totals.ts";
import { findEarliest, findStartingBlock, listValues } from "./starting-block.ts";

interface Context extends Pick<RebuildContext, "connection" | "tables" | "ledger" | "logger"> {
  readonly network: FogAccess | LedgerAccess;
  readonly clock: Clock;
  readonly shutdown?: AbortSignal | undefined;
}

interface Account {
  readonly record: AccountRecord;
  readonly keys: AccountKeys;
  /** The oldest block of the account's stored deposits. */
  firstDeposit?: bigint;
}

const TASK = "comparing the stored history with verified blocks";
const CONCURRENT_CHECKS = 16;
/** The wait after which a failure is logged. Healthy archives publish a block a few seconds after the nodes. */
const FIRST_WARNING_MS = 10_000;
const WARNING_INTERVAL_MS = 60_000;
const RETRY_POLICY = { delays: fixedDelays(2_000), maxAttempts: Number.POSITIVE_INFINITY };

/** The `Totals.outputSource` of an account whose outputs come from verified blocks. */
export const VERIFIED_SOURCE = "verified";

/** Returns whether an account's stored outputs come from verified blocks. */
export async function isAdopted(
  { connection, tables }: Pick<Context, "connection" | "tables">,
  accountId: string,
): Promise<boolean> {
  const totals = await read(connection, readTotals(tables, tables.hash("account", accountId)));
  return totals.outputSource === VERIFIED_SOURCE;
}

/**
 * Checks the stored history, and stores the starting blocks, unless all accounts already use verified blocks. It waits while
 * blocks are unavailable.
 *
 * @throws WalletServiceError `StoreDamaged` if the blocks contradict the store.
 */
export async function adoptVerifiedBlocks(context: Context): Promise<void> {
  const { connection, tables, network, ledger } = context;
  const accounts = new Map<string, Account>();
  const adopting = new Map<string, Account>();
  for await (const record of listValues(context, tables.accounts)) {
    const id = record.migratedId ?? accountIdOf(record.mainAddress);
    const account = { record, keys: keysOf(record) };
    accounts.set(id, account);
    if (!(await isAdopted(context, id))) adopting.set(id, account);
  }
  // The deposits of removed accounts stay in the feed.
  const hasOnlyDeposits =
    accounts.size === 0 && (await read(connection, tables.deposits.take({}, 1, "desc"))).length > 0;
  if (adopting.size === 0 && !hasOnlyDeposits) return;

  context.logger.info(`${TASK}, before the service listens`);
  // A real deposit would appear false until the archives have published its block.
  const { blockCount } = await waitFor(context, () => network.networkState());
  await waitFor(context, async () => {
    if ((await readOutputs(ledger, blockCount - 1n)) === undefined)
      throw missingBlock("NodeUnavailable", blockCount - 1n);
  });
  await checkStoredHistory(context, accounts);

  for (const [id, { record, firstDeposit }] of adopting) {
    const start = await waitFor(context, () => findStartingBlock(context, id, record));
    // The deposit feed does not wait for an account that is marked as rescanning.
    const value = {
      ...record,
      startingBlock: findEarliest(start, firstDeposit, blockCount),
      isInStep: false,
    };
    await connection.transact(function* () {
      const rows = yield* tables.accounts.find({ key: tables.hash("account", id) });
      yield* tables.accounts.put(rows.map(({ key, seq }) => ({ key, seq, value })));
    });
  }
}

/** Compares the stored deposits and successful payments with their blocks, and sets each account's `firstDeposit`. */
async function checkStoredHistory(context: Context, accounts: ReadonlyMap<string, Account>): Promise<void> {
  const { connection, tables, ledger, logger } = context;
  const progress = new Progress(logger, TASK);
  let falseCount = 0;
  const checkAll = <T>(entries: AsyncIterable<T>, check: (entry: T) => Promise<void>) =>
    Readable.from(entries).forEach(
      async (entry: T) => {
        await waitFor(context, () => check(entry));
        progress.add(1);
      },
      { concurrency: CONCURRENT_CHECKS },
    );

  await checkAll(listValues(context, tables.deposits), async ({ record }) => {
    const { accountId, txoId, blockIndex } = record;
    const account = accounts.get(accountId);
    if (account !== undefined) account.firstDeposit = findEarliest(blockIndex, account.firstDeposit);
    if (await isGenuineDeposit(ledger, record, account?.keys)) return;
    logger.error({ accountId, txoId }, "a stored deposit does not match its block");
    falseCount++;
  });
  for (const accountId of accounts.keys()) {
    await checkAll(
      stream(connection, new LogIndex(tables).listByStatus(accountId, "succeeded")),
      async (log) => {
        if (await isGenuinePayment(ledger, log)) return;
        logger.error({ accountId, logId: log.id }, "a stored payment does not match its block");
        falseCount++;
      },
    );
  }
  if (falseCount === 0) return;
  throw new WalletServiceError(
    "StoreDamaged",
    `the verified blocks contradict ${falseCount} of the stored deposits and payments, which the log lists; ` +
      "if the network setting is right, correct your books and import the accounts into a new wallet database",
  );
}

/** Returns whether a deposit is in its block. A removed account has no keys, so only the public key is compared. */
async function isGenuineDeposit(ledger: LedgerReads, deposit: DepositRecord, keys: AccountKeys | undefined) {
  const txOut = await findOutput(ledger, deposit.blockIndex, deposit.publicKey);
  if (txOut === undefined) return false;
  if (keys === undefined) return true;
  const opened = openOutput(txOut, keys.viewPrivateKey);
  const targetKey = Point.tryDecode(txOut.targetKey);
  if (opened === undefined || targetKey === undefined) return false;
  if (opened.amount.value !== deposit.value || opened.amount.tokenId !== deposit.tokenId) return false;
  const spendKey = recoverSubaddressSpendKey(opened.sharedSecret, targetKey).encode();
  return equalBytes(spendKey, keys.subaddress(deposit.subaddressIndex).spendPublicKey);
}

async function isGenuinePayment(ledger: LedgerReads, log: LogRecord): Promise<boolean> {
  if (log.finalizedBlockIndex === undefined) return true;
  // An equivalent transaction has different change.
  for (const { txOut } of log.isPaidByOther ? log.outputs : [...log.outputs, ...log.change]) {
    if (!isSameOutput(await findOutput(ledger, log.finalizedBlockIndex, txOut.publicKey), txOut))
      return false;
  }
  return true;
}

async function findOutput(ledger: LedgerReads, index: bigint, key: Uint8Array): Promise<TxOut | undefined> {
  return (await readOutputs(ledger, index))?.find(({ publicKey }) => equalBytes(publicKey, key));
}

async function readOutputs(ledger: LedgerReads, index: bigint): Promise<readonly TxOut[] | undefined> {
  try {
    return (await ledger.blockOutputs(index)).outputs;
  } catch (error) {
    if (error instanceof WalletServiceError && error.code === "BlockNotFound") return undefined;
    throw error;
  }
}

/** Repeats a request until blocks are available, or the service shuts down. */
function waitFor<T>({ clock, logger, shutdown }: Context, request: () => Promise<T>): Promise<T> {
  let warnAt = clock.now() + FIRST_WARNING_MS;
  return retry(() => abortable(request(), shutdown), RETRY_POLICY, {
    ...(shutdown && { signal: shutdown }),
    sleep: (...wait) => clock.sleep(...wait),
    isRetryable(err) {
      if (!(err instanceof SdkError && err.retryable)) return false;
      if (clock.now() >= warnAt) {
        warnAt = clock.now() + WARNING_INTERVAL_MS;
        logger.warn(
          { err },
          "cannot check the stored history until blocks are available, so the service is not listening yet; retrying. Check the connection to the nodes and archives, or name a working archive with --verify-blocks --tx-source-url URL",
        );
      }
      return true;
    },
  });
}
