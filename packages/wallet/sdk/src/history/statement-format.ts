import { encodePrintable } from "@mobilecoin-ts/account";
import { bytesToHex } from "@mobilecoin-ts/crypto";
import {
  CSV_BOM,
  formatCsvAmount,
  formatCsvLine,
  formatTimeCells,
  type NumberFormat,
} from "@mobilecoin-ts/documents/internal";
import { textCell } from "@mobilecoin-ts/documents/spreadsheet";
import type { Token } from "../network/network.ts";
import { findToken, getDefaultUnit } from "../tokens.ts";
import { isCancellationEntry } from "./entry.ts";
import type { Movement, Statement } from "./statement.ts";

const COLUMNS = [
  "date",
  "time",
  "block_index",
  "type",
  "token",
  "token_id",
  "amount",
  "fee",
  "balance",
  "subaddress_index",
  "counterparties",
  "idempotency_key",
  "comment",
  "id",
] as const;

/** The columns that are appended if the statement has a token that only the network's token list names. */
const DISPLAY_COLUMNS = ["display_token", "display_amount", "display_fee", "display_balance"];

/** The cells of a CSV row. Each bigint is an amount of the row's token. */
type Cells = Partial<Record<(typeof COLUMNS)[number], string | bigint | null>>;

/** Yields a statement as text. The closing balances come last, so an interrupted statement lacks them. */
export function formatStatement(
  statement: Statement,
  format: "csv" | "json",
  numbers: NumberFormat = "point",
): AsyncGenerator<string> {
  return format === "csv" ? formatCsv(statement, numbers) : formatJson(statement);
}

/** Returns the JSON form of a movement. Amounts are strings in smallest units. */
export function toMovementJson({ entry, tokenId, amount, fee, balance, comment }: Movement) {
  const kind = isCancellationEntry(entry) ? "cancellation" : entry.kind;
  return {
    id: entry.id,
    block_index: String(entry.blockIndex),
    time: entry.time?.toString() ?? null,
    type: entry.isIncomplete ? "incomplete" : kind.replace(/[A-Z]/g, "_$&").toLowerCase(),
    token_id: String(tokenId),
    amount: String(amount),
    fee: fee?.toString() ?? null,
    balance: String(balance),
    subaddress_index: entry.subaddressIndex?.toString() ?? null,
    counterparties: entry.counterparties.map(
      ({ contact, address, addressHash }) =>
        contact ?? (address ? encodePrintable({ kind: "publicAddress", address }) : bytesToHex(addressHash)),
    ),
    idempotency_key: entry.paymentId ?? null,
    comment,
  };
}

async function* formatJson({ start, end, balances, pages }: Statement): AsyncGenerator<string> {
  const formatBalances = (side: "opening" | "closing") =>
    JSON.stringify(
      balances.map((token) => ({ value: String(token[side]), token_id: String(token.tokenId) })),
    );
  yield `{"first_block_index":"${start}","next_block_index":"${end}","opening_balances":${formatBalances("opening")},"movements":[`;
  let separator = "\n";
  for await (const page of pages) {
    if (page.length === 0) continue;
    yield separator + page.map((movement) => JSON.stringify(toMovementJson(movement))).join(",\n");
    separator = ",\n";
  }
  yield `\n],"closing_balances":${formatBalances("closing")}}\n`;
}

async function* formatCsv(statement: Statement, numbers: NumberFormat): AsyncGenerator<string> {
  const { tokens, pages } = statement;
  // Without a closing balance, a period without funds would look like an interrupted download.
  const balances =
    statement.balances.length > 0 ? statement.balances : [{ tokenId: 0n, opening: 0n, closing: 0n }];
  const hasListedToken = balances.some(
    ({ tokenId }) => findToken(tokenId, { tokens }) !== findToken(tokenId, undefined),
  );
  const formatRow = (tokenId: bigint, cells: Cells) => {
    const unit = getDefaultUnit(tokenId);
    const row = { ...cells, token: unit.symbol, token_id: String(tokenId) };
    const token = findToken(tokenId, { tokens }) ?? unit;
    const display = hasListedToken ? [token.symbol, row.amount, row.fee, row.balance] : [];
    return formatCsvLine(
      [
        ...COLUMNS.map((column) => formatCell(row[column], unit, numbers)),
        ...display.map((cell) => formatCell(cell, token, numbers)),
      ],
      numbers,
    );
  };
  const formatBalances = (side: "opening" | "closing") =>
    balances
      .map((token) => formatRow(token.tokenId, { type: `${side}_balance`, balance: token[side] }))
      .join("");
  const header = hasListedToken ? [...COLUMNS, ...DISPLAY_COLUMNS] : COLUMNS;
  yield CSV_BOM + formatCsvLine(header, numbers) + formatBalances("opening");
  for await (const page of pages)
    yield page.map((movement) => formatRow(movement.tokenId, toCells(movement))).join("");
  yield formatBalances("closing");
}

function toCells(movement: Movement): Cells {
  const { entry, amount, fee, balance, comment } = movement;
  const json = toMovementJson(movement);
  const [date, time] = formatTimeCells(entry.time === undefined ? undefined : Number(entry.time) * 1000);
  return {
    ...json,
    date,
    time,
    amount,
    fee: fee ?? null,
    balance,
    counterparties: textCell(json.counterparties.join(" ")),
    idempotency_key: textCell(entry.paymentId ?? ""),
    comment: textCell(comment),
    id: textCell(entry.id),
  };
}

function formatCell(cell: Cells["amount"], unit: Token, numbers: NumberFormat): string {
  return typeof cell === "bigint" ? formatCsvAmount(cell, unit, numbers) : (cell ?? "");
}
