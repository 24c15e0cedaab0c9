import { bytesToHex } from "@mobilecoin-ts/crypto";
import { UserError } from "@mobilecoin-ts/operations";

/** Prints the demo as numbered headings and indented lines. */
export class Narrator {
  readonly #print: (line: string) => void;
  #steps = 0;

  constructor(print: (line: string) => void) {
    this.#print = print;
  }

  step(title: string): void {
    this.#steps += 1;
    const heading = `${this.#steps}. ${title}`;
    if (this.#steps > 1) this.#print("");
    this.#print(heading);
    this.#print("-".repeat(heading.length));
  }

  say(line: string): void {
    this.#print(`  ${line}`);
  }

  /** Prints a line that adds detail to the previous line. */
  detail(line: string): void {
    this.#print(`      ${line}`);
  }
}

/** Stops the demo unless `condition` is true. @throws UserError that describes the expectation */
export function expectThat(condition: boolean, expected: string): asserts condition {
  if (!condition) throw new UserError(`demo check failed: expected that ${expected}`);
}

/** Runs `work` and returns its result and its duration in milliseconds. */
export async function timed<T>(
  work: () => Promise<T> | T,
): Promise<{ readonly value: T; readonly ms: number }> {
  const start = performance.now();
  const value = await work();
  return { value, ms: performance.now() - start };
}

export function milliseconds(ms: number): string {
  return ms < 10 ? `${ms.toFixed(1)} ms` : `${Math.round(ms)} ms`;
}

/** Abbreviates bytes to a hex prefix that is long enough to distinguish them from other values. */
export function shortHex(bytes: Uint8Array, length = 8): string {
  return bytes.length <= length ? bytesToHex(bytes) : `${bytesToHex(bytes.subarray(0, length))}…`;
}

export function count(n: number | bigint, noun: string): string {
  return `${n} ${noun}${n === 1 || n === 1n ? "" : "s"}`;
}
