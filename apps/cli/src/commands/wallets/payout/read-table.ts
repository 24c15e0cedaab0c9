/** Finds the table in a CSV file, whatever separator a spreadsheet has saved it with. */

import { DocumentError, decodeText } from "@mobilecoin-ts/documents";
import { UserError } from "@mobilecoin-ts/operations";
import type { TokenSource } from "@mobilecoin-ts/sdk/internal/values";
import { CsvError, parse } from "csv-parse/sync";
import { type ColumnOptions, explainMissingHeader, isHeader, readHeader } from "./read-header.ts";
import type { Table, TableRow } from "./table.ts";
import { rejectAddressesAbove, rejectAddressesBeside } from "./unpaid-addresses.ts";

const MAX_ROWS = 5_000;
/** The number of lines that are searched for the header. */
const MAX_TITLE_LINES = 50;
const SEPARATORS = [",", ";", "\t", "|"];
const LINE_ENDS = ["\r\n", "\n", "\r"];
/** The invisible characters, except for the joiners that are part of an emoji or of a name in a script such as Persian. */
const INVISIBLE = /(?!(?<=[^\p{ASCII}\p{Cf}\s])\p{Join_Control}[^\p{ASCII}\p{Cf}\s])\p{Cf}/gu;

export interface TableOptions extends ColumnOptions {
  /** The encoding of a file without a byte order mark. Defaults to UTF-8. */
  readonly encoding?: string;
}

/**
 * Returns the table in a file.
 *
 * @throws UserError if the text or its quotes are invalid, there is no header, it has too many rows, or a recipient is
 * outside the table.
 */
export function readTable(bytes: Uint8Array, options: TableOptions, network: TokenSource): Table {
  const text = decode(bytes, options);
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
      return { ...readHeader(headings, headerRow, options, network), separator, title, rows };
    }
  }
  throw explainMissingHeader(candidates, options, network);
}

/** Returns a list's text. @throws UserError that names the first line that is invalid in its encoding. */
function decode(bytes: Uint8Array, { encoding }: TableOptions): string {
  try {
    return decodeText(bytes, { encoding });
  } catch (error) {
    if (!(error instanceof DocumentError)) throw error;
    throw new UserError(
      `line ${error.place.line}: the file is not valid ${encoding ?? "UTF-8"} text, so it has another encoding, is damaged, or is not a CSV file`,
      {
        advice:
          "save the list as CSV with UTF-8 encoding, or name the encoding of a file without a byte order mark, as in --encoding windows-1252; this command sent nothing",
      },
    );
  }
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
  return cell.replace(INVISIBLE, "").trim();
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
    throw new UserError(`the file has more than ${MAX_ROWS} rows`, {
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
    throw new UserError(`row ${number + 1}: a quotation mark is misplaced or not closed`, {
      advice:
        'enclose the whole cell in quotation marks, and double those inside it, as in "Ann ""Annie"" Lee"',
    });
  }
  return rows;
}
