/**
 * A store that ran without verified blocks may contain deposits and outcomes that Fog invented. They are compared with
 * their blocks before any account is opened. Opening an account records its source, so an interrupted check starts again.
 */
import { equalBytes } from "@mobilecoin-ts/crypto";
import { Point } from "@mobilecoin-ts/curve";
import { isSameOutput, openOutput } from "@mobilecoin-ts/sdk/internal";
import { recoverSubaddressSpendKey, type TxOut } from "@mobilecoin-ts/transaction";
import { WalletServiceError } from "../../model/error.ts";
import type { LedgerReads } from "../../model/ledger-reads.ts";
import { Progress } from "../../model/progress.ts";
import { type AccountKeys, keysOf } from "../../model/records/account-record.ts";
import type { DepositRecord } from "../../model/records/deposit-record.ts";
import type { LogRecord } from "../../model/records/log-record.ts";
import { accountIdOf } from "../../model/txo-id.ts";
import { read, stream } from "../../storage/database/program.ts";
import { mapEntries, type Table } from "../../storage/database/table.ts";
import { LogIndex } from "../indexing/log-index.ts";
import type { RebuildContext } from "../indexing/rebuild.ts";
import { readTotals } from "../indexing/totals.ts";

type Context = Pick<RebuildContext, "connection" | "tables" | "ledger" | "logger">;

/** The `Totals.outputSource` of an account whose outputs come from verified blocks. */
export const VERIFIED_SOURCE = "verified";

/** Returns whether an account's stored outputs come from verified blocks. */
export async function isAdopted({ connection, tables }: Context, accountId: string): Promise<boolean> {
  const totals = await read(connection, readTotals(tables, tables.hash("account", accountId)));
  return totals.outputSource === VERIFIED_SOURCE;
}

/**
 * Checks the stored deposits and successful payments, unless all accounts already use verified blocks.
 *
 * @throws WalletServiceError `StoreDamaged` if the blocks contradict the store; SdkError `NodeUnavailable`
 */
export async function checkStoredHistory(context: Context): Promise<void> {
  const { connection, tables, ledger, logger } = context;
  const list = <T>(table: Table<T>) =>
    stream(
      connection,
      table.list(
        {},
        mapEntries(({ value }) => value),
      ),
    );
  const accounts = new Map<string, { readonly keys: AccountKeys; readonly firstBlock: bigint }>();
  let isChecked = true;
  for await (const record of list(tables.accounts)) {
    const id = record.migratedId ?? accountIdOf(record.mainAddress);
    accounts.set(id, { keys: keysOf(record), firstBlock: record.firstBlockIndex });
    isChecked &&= await isAdopted(context, id);
  }
  if (isChecked && accounts.size > 0) return;

  const progress = new Progress(logger, "comparing the stored history with verified blocks");
  let falseCount = 0;
  for await (const { record } of list(tables.deposits)) {
    const { accountId, txoId } = record;
    progress.add(1);
    const account = accounts.get(accountId);
    if (account !== undefined && record.blockIndex < account.firstBlock) {
      logger.warn(
        { accountId, txoId },
        "the balance omits a deposit before the account's first block; import the account again with a lower first_block_index",
      );
    }
    if (await isGenuineDeposit(ledger, record, account?.keys)) continue;
    logger.error({ accountId, txoId }, "a stored deposit does not match its block");
    falseCount++;
  }
  for (const id of accounts.keys()) {
    for await (const log of stream(connection, new LogIndex(tables).listByStatus(id, "succeeded"))) {
      progress.add(1);
      if (await isGenuinePayment(ledger, log)) continue;
      logger.error({ accountId: id, logId: log.id }, "a stored payment does not match its block");
      falseCount++;
    }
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
  try {
    return (await ledger.blockOutputs(index)).outputs.find(({ publicKey }) => equalBytes(publicKey, key));
  } catch (error) {
    if (error instanceof WalletServiceError && error.code === "BlockNotFound") return undefined;
    throw error;
  }
}
