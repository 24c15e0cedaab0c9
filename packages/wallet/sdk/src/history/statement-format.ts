import { encodePrintable } from "@mobilecoin-ts/account";
import { bytesToHex } from "@mobilecoin-ts/crypto";
import { CSV_BOM, formatCsvLine, formatDecimal, formatTimeCells } from "@mobilecoin-ts/documents/internal";
import { textCell } from "@mobilecoin-ts/documents/spreadsheet";
import { tokenFormat } from "../amounts.ts";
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

async function* formatCsv({ balances, pages }: Statement): AsyncGenerator<string> {
  const formatBalances = (side: "opening" | "closing") =>
    balances
      .map((token) => formatRow(token.tokenId, { type: `${side}_balance`, balance: token[side] }))
      .join("");
  yield CSV_BOM + formatCsvLine(COLUMNS) + formatBalances("opening");
  for await (const page of pages) yield page.map(formatMovement).join("");
  yield formatBalances("closing");
}

function formatMovement(movement: Movement): string {
  const { entry, tokenId, amount, fee, balance, comment } = movement;
  const json = toMovementJson(movement);
  const [date, time] = formatTimeCells(entry.time === undefined ? undefined : Number(entry.time) * 1000);
  return formatRow(tokenId, {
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
  });
}

/** Formats a CSV row. Each bigint is an amount of the token. */
function formatRow(
  tokenId: bigint,
  cells: Partial<Record<(typeof COLUMNS)[number], string | bigint | null>>,
): string {
  const token = tokenFormat(tokenId);
  const row = { ...cells, token: token.symbol, token_id: String(tokenId) };
  return formatCsvLine(
    COLUMNS.map((column) => row[column] ?? "").map((cell) =>
      typeof cell === "bigint" ? formatDecimal(cell, token) : cell,
    ),
  );
}
