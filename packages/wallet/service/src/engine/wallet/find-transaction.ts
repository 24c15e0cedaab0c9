import type { OpenWallet } from "@mobilecoin-ts/sdk";
import type { Tx } from "@mobilecoin-ts/transaction";
import type { LogRecord } from "../../model/records/log-record.ts";
import { read } from "../../storage/database/program.ts";
import { MigratedRows } from "../../storage/migrated-rows.ts";
import type { IndexContext } from "../indexing/account-index.ts";
import type { BuiltPayment } from "../indexing/payment-view.ts";

/**
 * Returns a log's signed transaction from the journal or the migrated rows, or undefined if neither has it.
 *
 * @param readBuilt Reads the transaction of a payment that the journal has.
 */
export async function findTransaction(
  { connection, tables }: IndexContext,
  wallet: OpenWallet,
  { accountId, idempotencyKey }: Pick<LogRecord, "accountId" | "idempotencyKey">,
  readBuilt: (idempotencyKey: string) => Promise<BuiltPayment | undefined>,
): Promise<Tx | undefined> {
  const built = (await wallet.payment(idempotencyKey)) && (await readBuilt(idempotencyKey));
  if (built !== undefined) return "tx" in built ? built.tx : undefined;
  return read(connection, new MigratedRows(tables, accountId).findTransaction(idempotencyKey));
}
