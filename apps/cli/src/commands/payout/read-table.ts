/** Finds the table in a CSV file, whatever encoding and separator a spreadsheet has saved it with. */
import { DocumentError, decodeText } from "@mobilecoin-ts/documents";
import { CsvError, parse } from "csv-parse/sync";
import { CliError } from "../../core/cli-error.ts";
import { classifyWord, readToken } from "./read-amount.ts";
import { quoteCell, RowError } from "./row-problems.ts";

const MAX_ROWS = 5_000;
/** The number of lines that are searched for the header. */
const MAX_TITLE_LINES = 50;
const SEPARATORS = [",", ";", "\t", "|"];
const LINE_ENDS = ["\r\n", "\n", "\r"];

/** The headings of each column, in lower case. An amount's heading can include its token, as in `Amount (eUSD)`. */
const HEADINGS = {
  id: /^id$/,
  address: /^(?:(?:recipient|wallet)[ _])?address$/,
  amount: /^amount(?:(?: in |[ _]| ?[([])(?<unit>[a-z][^()[\]]*)[)\]]?)?$/,
  token: /^(?:token(?:[ _]?id)?|currency|asset|coin)$/,
  name: /^name$/,
} as const;

export type Column = keyof typeof HEADINGS;

export interface Table {
  readonly separator: string;
  /** The number of cells in the header. */
  readonly width: number;
  readonly columns: Readonly<Record<Column, number | undefined>>;
  /** The tokens and currencies that the text above the header names. */
  readonly titleUnits: readonly string[];
  /** The token in the heading of the amount column, if any. */
  readonly unit: string | undefined;
  /** The rows below the header that are not empty, with the numbers that a spreadsheet shows for them. */
  readonly rows: readonly { readonly number: number; readonly cells: readonly string[] }[];
}

/** Returns the table in a file. @throws CliError if there is no header, the quotes are invalid, or it has too many rows. */
export function readTable(bytes: Uint8Array): Table {
  const text = decode(bytes);
  const lines = text.split(/(?<=\n|\r(?!\n))/, MAX_TITLE_LINES);
  let offset = 0;
  for (const line of lines) {
    offset += line.length;
    for (const separator of SEPARATORS) {
      const headings = readHeadings(line, separator);
      if (!headings.some((heading) => HEADINGS.address.test(heading))) continue;
      if (!headings.some((heading) => HEADINGS.amount.test(heading))) continue;
      const title = text.slice(0, offset - line.length);
      const headerRow = countRows(title, separator) + 1;
      const find = (column: Column) => findColumn(headings, column, headerRow);
      const columns = {
        id: find("id"),
        address: find("address"),
        amount: find("amount"),
        token: find("token"),
        name: find("name"),
      };
      return {
        separator,
        width: headings.length,
        columns,
        titleUnits: [...new Set(title.match(/\p{L}+/gu))].filter(classifyWord),
        unit: readUnit(headings, headerRow),
        rows: readRows(text.slice(offset), separator, headerRow),
      };
    }
  }
  throw new CliError(
    `the first ${MAX_TITLE_LINES} rows have no header with the columns "address" and "amount"`,
    {
      advice:
        "add a header row such as id,address,amount, and separate the cells with commas, semicolons or tabs",
    },
  );
}

function decode(bytes: Uint8Array): string {
  try {
    return decodeText(bytes);
  } catch (cause) {
    if (!(cause instanceof DocumentError)) throw cause;
    // Only names can contain non-ASCII letters, so another legacy encoding cannot change a payment.
    if (!bytes.includes(0)) return new TextDecoder("windows-1252").decode(bytes);
    throw new CliError("the file is not a text file, or is damaged", {
      advice: "save the list from your spreadsheet in CSV format",
    });
  }
}

/** Counts the rows that a spreadsheet shows for a title, in which a quoted cell can span several lines. */
function countRows(title: string, delimiter: string): number {
  const options = { delimiter, record_delimiter: LINE_ENDS, relax_column_count: true };
  try {
    return parse(title, options).length;
  } catch (error) {
    if (!(error instanceof CsvError)) throw error;
    // A title does not have to be valid CSV. Each of its lines is then a row.
    return parse(title, { ...options, quote: false }).length;
  }
}

function cleanCell(cell: string): string {
  return cell.replace(/\p{Cf}/gu, "").trim();
}

function readHeadings(line: string, delimiter: string): readonly string[] {
  try {
    const [cells = []] = parse(line, { delimiter, trim: true });
    return cells.map((cell) => cleanCell(cell).normalize("NFKC").toLowerCase());
  } catch (error) {
    // A title does not have to be valid CSV.
    if (error instanceof CsvError) return [];
    throw error;
  }
}

function findColumn(headings: readonly string[], column: Column, row: number): number | undefined {
  const matches = headings.filter((heading) => HEADINGS[column].test(heading));
  if (matches.length > 1) {
    throw new CliError(
      `row ${row}: expected one ${column} column, got ${matches.map(quoteCell).join(" and ")}`,
      {
        advice: "rename or delete the columns that the payout must ignore",
      },
    );
  }
  return matches[0] === undefined ? undefined : headings.indexOf(matches[0]);
}

function readUnit(headings: readonly string[], row: number): string | undefined {
  const unit = headings.map((heading) => HEADINGS.amount.exec(heading)?.groups?.unit).find(Boolean);
  try {
    if (unit !== undefined) readToken(unit);
    return unit;
  } catch (error) {
    if (!(error instanceof RowError)) throw error;
    throw new CliError(`row ${row}: the heading of the amounts has an ${error.message}`, {
      advice: 'rename the column to "amount", or to "amount (MOB)" with the token to pay',
    });
  }
}

function readRows(text: string, delimiter: string, headerRow: number): Table["rows"] {
  const rows: Table["rows"][number][] = [];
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
