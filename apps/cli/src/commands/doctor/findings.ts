import { reasonOf } from "@mobilecoin-ts/runtime";
import { printJson, printLine, type Terminal } from "../../terminal/terminal.ts";

/** An issue that the doctor found. */
export interface Finding {
  /**
   * The severity. A `problem` stops a server from working, now or later. A `warning` flags a condition that may be
   * intentional.
   */
  readonly kind: "problem" | "warning";
  /** The affected option, file or server. */
  readonly about: string;
  readonly what: string;
  /** The suggested fix. */
  readonly advice: string;
}

/** The items that the doctor checked and the issues that it found. */
export class Findings {
  readonly all: Finding[] = [];
  /** The checks that could not be performed, each with the reason. */
  readonly skipped: string[] = [];
  readonly #checked: string[] = [];

  problem(about: string, what: string, advice: string): void {
    this.all.push({ kind: "problem", about, what, advice });
  }

  warning(about: string, what: string, advice: string): void {
    this.all.push({ kind: "warning", about, what, advice });
  }

  /** Records that an item was checked, so that a report with no issues still shows what was covered. */
  checked(item: string): void {
    this.#checked.push(item);
  }

  /** Records that a check was not performed, so that a report with no issues does not imply that it passed. */
  skip(checkAndReason: string): void {
    this.skipped.push(checkAndReason);
  }

  /** Records that an item was checked, and adds the findings of that check. */
  include(item: string, { all, skipped }: Findings): void {
    this.checked(item);
    this.all.push(...all);
    this.skipped.push(...skipped);
  }

  /** Calls `read` and returns its result. If it throws, records the error as a problem and returns undefined. */
  trying<T>(about: string, read: () => T, advice: string): T | undefined {
    try {
      return read();
    } catch (error) {
      this.problem(about, reasonOf(error), advice);
      return undefined;
    }
  }

  get isHealthy(): boolean {
    return this.all.every(({ kind }) => kind !== "problem");
  }

  print(terminal: Terminal, asJson: boolean): void {
    if (asJson) {
      printJson(terminal, {
        ok: this.isHealthy,
        checked: this.#checked,
        skipped: this.skipped,
        findings: this.all,
      });
      return;
    }
    for (const { kind, about, what, advice } of this.all) {
      printLine(terminal, `${kind}: ${about}: ${what}`);
      printLine(terminal, `  ${advice}`);
    }
    const count = (kind: Finding["kind"]) => this.all.filter((finding) => finding.kind === kind).length;
    const describe = (kind: Finding["kind"]) => `${count(kind)} ${kind}${count(kind) === 1 ? "" : "s"}`;
    const result = this.isHealthy ? "No problem found" : `${describe("problem")} found`;
    const warnings = count("warning") === 0 ? "" : `, ${describe("warning")}`;
    printLine(terminal, `${result}${warnings}. Checked: ${this.#checked.join("; ")}.`);
    for (const item of this.skipped) printLine(terminal, `Not checked: ${item}.`);
  }
}
