import { encodePrintable } from "@mobilecoin-ts/account";
import { bytesToHex } from "@mobilecoin-ts/crypto";
import { CSV_BOM, formatCsvLine, formatDecimal, formatTimeCells } from "@mobilecoin-ts/documents/internal";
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
export function formatStatement(statement: Statement, format: "csv" | "json"): AsyncGenerator<string> {
  return format === "csv" ? formatCsv(statement) : formatJson(statement);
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

async function* formatCsv({ balances, tokens, pages }: Statement): AsyncGenerator<string> {
  const hasListedToken = balances.some(
    ({ tokenId }) => findToken(tokenId, { tokens }) !== findToken(tokenId, undefined),
  );
  const formatRow = (tokenId: bigint, cells: Cells) => {
    const unit = getDefaultUnit(tokenId);
    const row = { ...cells, token: unit.symbol, token_id: String(tokenId) };
    const token = findToken(tokenId, { tokens }) ?? unit;
    const display = hasListedToken ? [token.symbol, row.amount, row.fee, row.balance] : [];
    return formatCsvLine([
      ...COLUMNS.map((column) => formatCell(row[column], unit)),
      ...display.map((cell) => formatCell(cell, token)),
    ]);
  };
  const formatBalances = (side: "opening" | "closing") =>
    balances
      .map((token) => formatRow(token.tokenId, { type: `${side}_balance`, balance: token[side] }))
      .join("");
  const header = hasListedToken ? [...COLUMNS, ...DISPLAY_COLUMNS] : COLUMNS;
  yield CSV_BOM + formatCsvLine(header) + formatBalances("opening");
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

function formatCell(cell: Cells["amount"], unit: Token): string {
  return typeof cell === "bigint" ? formatDecimal(cell, unit) : (cell ?? "");
}
