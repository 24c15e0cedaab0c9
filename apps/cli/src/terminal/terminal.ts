import type { Readable, Writable } from "node:stream";
import { escapeLine } from "./escape-controls.ts";

/** A command's streams: results go to `out`, and everything else to `err`. `runWords` makes both escape control characters. */
export interface Terminal {
  readonly out: Writable & { readonly isTTY?: boolean };
  readonly err: Writable & { readonly isTTY?: boolean };
  /** The source of answers to confirmation prompts (default: standard input). */
  readonly input?: Readable & { readonly isTTY?: boolean };
}

/** Prints one line of a result. */
export function printLine(terminal: Terminal, line = ""): void {
  terminal.out.write(`${line}\n`);
}

/** Writes part of a long output, and waits for a slow reader. It rejects if the reader has closed the pipe. */
export function writeAndWait(out: Writable, text: string): Promise<void> {
  return new Promise((resolve, reject) => out.write(text, (error) => (error ? reject(error) : resolve())));
}

/** Prints a machine-readable result as one JSON value, with u64 values as decimal strings. */
export function printJson(terminal: Terminal, value: unknown): void {
  const text = JSON.stringify(value, (_, field) => (typeof field === "bigint" ? field.toString() : field), 2);
  terminal.out.write(`${text}\n`);
}

/** Prints rows with aligned columns. */
export function printTable(terminal: Terminal, rows: readonly (readonly string[])[]): void {
  for (const line of tableLines(rows)) printLine(terminal, line);
}

/** Returns one line for each row, with aligned columns. */
export function tableLines(cells: readonly (readonly string[])[]): string[] {
  const rows = cells.map((row) => row.map(escapeLine));
  const widths: number[] = [];
  for (const row of rows) {
    for (const [i, cell] of row.entries()) widths[i] = Math.max(widths[i] ?? 0, cell.length);
  }
  return rows.map((row) =>
    row
      .map((cell, i) => (i === row.length - 1 ? cell : cell.padEnd(widths[i]!)))
      .join("  ")
      .trimEnd(),
  );
}
