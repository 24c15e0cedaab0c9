import type { Header } from "./read-header.ts";

export interface TableRow {
  /** The row number that a spreadsheet shows. */
  readonly number: number;
  readonly cells: readonly string[];
}

export interface Table extends Header {
  readonly separator: string;
  /** The rows above the header. */
  readonly title: readonly TableRow[];
  /** The rows below the header that are not empty. */
  readonly rows: readonly TableRow[];
}
