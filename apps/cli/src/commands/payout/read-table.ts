/** Finds the table in a CSV file, whatever encoding and separator a spreadsheet has saved it with. */

import { getBOMEncoding, TextDecoder } from "@exodus/bytes/encoding-lite.js";
import type { TokenSource } from "@mobilecoin-ts/sdk/internal/values";
import { CsvError, parse } from "csv-parse/sync";
import { chardet } from "jschardet";
import { CliError } from "../../core/cli-error.ts";
import { type ColumnOptions, explainMissingHeader, isHeader, readHeader } from "./read-header.ts";
import type { Table, TableRow } from "./table.ts";
import { rejectAddressesAbove, rejectAddressesBeside } from "./unpaid-addresses.ts";

const MAX_ROWS = 5_000;
/** The number of lines that are searched for the header. */
const MAX_TITLE_LINES = 50;
const SEPARATORS = [",", ";", "\t", "|"];
const LINE_ENDS = ["\r\n", "\n", "\r"];
/** As many line breaks as a UTF-8 character can have bytes after its first. */
const PADDING = Buffer.from("\n\n\n");
/** The encodings of a file without a byte order mark. */
const ENCODINGS = ["utf-8", "windows-1252"];

/**
 * Returns the table in a file.
 *
 * @throws CliError if there is no header, the quotes are invalid, it has too many rows, or a recipient is outside the table.
 */
export function readTable(bytes: Uint8Array, options: ColumnOptions, network: TokenSource): Table {
  const text = decode(bytes);
  const lines = text.split(/(?<=\n|\r(?!\n))/, MAX_TITLE_LINES);
  const candidates: (readonly string[])[] = [];
  let offset = 0;
  for (const line of lines) {
    offset += line.length;
    for (const separator of SEPARATORS) {
      const headings = readHeadings(line, separator);
      candidates.push(headings);
      if (!isHeader(headings, options)) continue;
      const title = readTitle(text.slice(0, offset - line.length), separator);
      const headerRow = title.length + 1;
      rejectAddressesAbove(title, { number: headerRow, cells: headings });
      const rows = readRows(text.slice(offset), separator, headerRow);
      rejectAddressesBeside(headings, rows, options);
      return { ...readHeader(headings, headerRow, options, network), separator, title, headerRow, rows };
    }
  }
  throw explainMissingHeader(candidates, options, network);
}

/** Returns a list's text. Invalid characters are rejected, because a replaced one could be a currency sign. */
function decode(bytes: Uint8Array): string {
  // The whole file is checked against only two encodings, so that valid UTF-8 is never read as anything else. The line
  // breaks stop the library from treating a title such as "BMW" as an image's signature, or a final "é" as cut-off UTF-8.
  const sample = Buffer.concat([PADDING, bytes, PADDING]);
  const { encoding } = chardet.detect(sample, { includeEncodings: ENCODINGS, maxBytes: sample.length });
  const label = getBOMEncoding(bytes) ?? encoding ?? "utf-8";
  try {
    // The built-in decoder of some Node.js releases loses the euro sign of Windows-1252.
    const text = new TextDecoder(label, { fatal: true }).decode(bytes);
    if (!text.includes("\0")) return text;
  } catch (error) {
    // The decoder throws a TypeError for an invalid character, which is reported below.
    if (!(error instanceof TypeError)) throw error;
  }
  const lines = new TextDecoder(label).decode(bytes).split(/\r\n?|\n/);
  const line = lines.findIndex((text) => text.includes("\0") || text.includes("\uFFFD")) + 1;
  throw new CliError(`line ${line}: the file is not a text file in one supported encoding, or is damaged`, {
    advice: "save the list from your spreadsheet in CSV format, with UTF-8 encoding",
  });
}

/** Returns the rows that a spreadsheet shows for a title, in which a quoted cell can span several lines. */
function readTitle(title: string, delimiter: string): readonly TableRow[] {
  const read = (quote: boolean) =>
    parse(title, { delimiter, record_delimiter: LINE_ENDS, relax_column_count: true, quote }).map(
      (cells, index) => ({ number: index + 1, cells: cells.map(cleanCell) }),
    );
  try {
    return read(true);
  } catch (error) {
    if (!(error instanceof CsvError)) throw error;
    // A title does not have to be valid CSV. Each of its lines is then a row.
    return read(false);
  }
}

function cleanCell(cell: string): string {
  return cell.replace(/\p{Cf}/gu, "").trim();
}

function readHeadings(line: string, delimiter: string): readonly string[] {
  try {
    const [cells = []] = parse(line, { delimiter, trim: true });
    return cells.map(cleanCell);
  } catch (error) {
    // A title does not have to be valid CSV.
    if (error instanceof CsvError) return [];
    throw error;
  }
}

function readRows(text: string, delimiter: string, headerRow: number): readonly TableRow[] {
  const rows: TableRow[] = [];
  let number = headerRow;
  const collect = (record: string[]) => {
    const cells = record.map(cleanCell);
    number++;
    if (cells.some((cell) => cell !== "")) rows.push({ number, cells });
    if (rows.length <= MAX_ROWS) return null;
    throw new CliError(`the file has more than ${MAX_ROWS} rows`, {
      advice: "split it into several files, and pay each with its own run name",
    });
  };
  try {
    parse(text, {
      delimiter,
      record_delimiter: LINE_ENDS,
      relax_column_count: true,
      trim: true,
      on_record: collect,
    });
  } catch (error) {
    if (!(error instanceof CsvError)) throw error;
    throw new CliError(`row ${number + 1}: a quotation mark is misplaced or not closed`, {
      advice:
        'enclose the whole cell in quotation marks, and double those inside it, as in "Ann ""Annie"" Lee"',
    });
  }
  return rows;
}
