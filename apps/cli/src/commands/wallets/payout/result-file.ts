import { encodePrintable } from "@mobilecoin-ts/account";
import { bytesToHex } from "@mobilecoin-ts/crypto";
import { textCell } from "@mobilecoin-ts/documents/spreadsheet";
import { formatTokenAmount, type Payment, type PaymentOutcome } from "@mobilecoin-ts/sdk";
import { stringify } from "csv-stringify/sync";
import type { PlannedRow } from "./plan-payout.ts";

/** The amount's heading differs from a list's, so that a result file cannot be paid by mistake. */
const HEADINGS = ["row", "id", "name", "address", "value", "status", "block", "receipt"];

/** One row of the result file and of the JSON output. */
export interface RowResult {
  readonly row: number;
  readonly id: string | undefined;
  readonly name: string;
  readonly address: string;
  readonly amount: bigint;
  readonly tokenId: bigint;
  readonly status: PaymentOutcome;
  /** Whether the row was paid before this command started, or by another machine. */
  readonly alreadyPaid: boolean;
  readonly blockIndex: bigint | undefined;
  /** The receipt of a paid row, in hex. */
  readonly receipt: string | undefined;
  readonly idempotencyKey: string;
}

/** Returns a row's result according to its payment. */
export async function describeResult(row: PlannedRow, payment: Payment | undefined): Promise<RowResult> {
  const blockIndex = payment?.status.state === "paid" ? payment.status.blockIndex : undefined;
  const [receipt] = payment === undefined || blockIndex === undefined ? [] : await payment.receipts();
  return {
    row: row.number,
    id: row.id,
    name: row.name,
    address: encodePrintable({ kind: "publicAddress", address: row.to }),
    amount: row.amount.value,
    tokenId: row.amount.tokenId,
    status: payment?.outcome ?? "unpaid",
    alreadyPaid: row.earlier?.outcome === "paid",
    blockIndex,
    receipt: receipt && bytesToHex(receipt.bytes),
    idempotencyKey: row.idempotencyKey,
  };
}

/** Formats results as CSV in which a spreadsheet evaluates no user text and rounds no amount. */
export function formatResults(results: readonly RowResult[]): string {
  const records = results.map(
    ({ row, id = "", name, address, amount, tokenId, status, blockIndex, receipt }) => [
      row,
      textCell(id),
      textCell(name),
      address,
      formatTokenAmount(amount, tokenId),
      status,
      blockIndex,
      receipt,
    ],
  );
  return stringify([HEADINGS, ...records], { bom: true, record_delimiter: "windows" });
}

export function isResultFile(content: Uint8Array): boolean {
  return new TextDecoder().decode(content).startsWith(`${HEADINGS.join(",")}\r\n`);
}
