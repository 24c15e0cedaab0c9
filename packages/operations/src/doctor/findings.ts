import { isDeepStrictEqual } from "node:util";
import { reasonOf } from "@mobilecoin-ts/runtime";
import { type Advice, type AdviceCode, readAdvice } from "../health/advice.ts";
import type { Observations, Verdict } from "./observations.ts";

/** The value that `--json` prints. */
interface Report extends Observations {
  readonly ok: boolean;
  readonly interrupted: boolean;
  readonly checked: readonly string[];
  readonly skipped: Findings["skipped"];
  readonly findings: readonly Finding[];
}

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

/** A finding with the code of its fix, which is not printed. */
export interface CodedFinding extends Finding {
  readonly code?: AdviceCode | undefined;
}

/** Data that a server presents to any client, from which a verification can be repeated. */
interface Evidence {
  readonly about: string;
  readonly kind: "attestation" | "reportCertificate";
  readonly base64: string;
}

/** The items that the doctor checked and the issues that it found. */
export class Findings {
  readonly all: CodedFinding[] = [];
  /** The checks that could not be performed, each with the reason. */
  readonly skipped: string[] = [];
  readonly observed: Observations = { servers: [], enclaves: [], archives: [] };
  readonly evidence: Evidence[] = [];
  isInterrupted = false;
  readonly #checked: string[] = [];

  problem(about: string, what: string, advice: Advice): void {
    this.#add("problem", about, what, advice);
  }

  warning(about: string, what: string, advice: Advice): void {
    this.#add("warning", about, what, advice);
  }

  #add(kind: Finding["kind"], about: string, what: string, advice: Advice): void {
    const { text, code } = readAdvice(advice);
    this.all.push({ kind, about, what, advice: text, code });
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
  include(item: string, other: Findings): void {
    this.checked(item);
    this.merge(other);
  }

  /** Adds the results of one server's check, without duplicates. */
  merge(other: Findings, rewrite = (finding: CodedFinding) => finding): void {
    addDistinct(this.all, other.all.map(rewrite));
    addDistinct(this.skipped, other.skipped);
    addDistinct(this.observed.enclaves, other.observed.enclaves);
    addDistinct(this.evidence, other.evidence);
  }

  addEvidence(about: string, kind: Evidence["kind"], bytes: Uint8Array): void {
    this.evidence.push({ about, kind, base64: Buffer.from(bytes).toString("base64") });
  }

  /** Passes every text that can quote a server or a library through `hide`. */
  redact(hide: (message: string) => string): void {
    for (const [i, finding] of this.all.entries()) this.all[i] = { ...finding, what: hide(finding.what) };
    const clean = (verdict: Verdict) =>
      verdict.reason === undefined ? verdict : { ...verdict, reason: hide(verdict.reason) };
    const { enclaves } = this.observed;
    for (const [i, enclave] of enclaves.entries())
      enclaves[i] = { ...enclave, trust: clean(enclave.trust), signerTrust: clean(enclave.signerTrust) };
  }

  /** Calls `read` and returns its result. If it throws, records the error as a problem and returns undefined. */
  trying<T>(about: string, read: () => T, advice: Advice): T | undefined {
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

  /** Returns the value that `--json` prints. */
  toReport(): Report {
    return {
      ok: this.isHealthy && !this.isInterrupted,
      interrupted: this.isInterrupted,
      checked: this.#checked,
      skipped: this.skipped,
      findings: this.all.map(({ kind, about, what, advice }) => ({ kind, about, what, advice })),
      ...this.observed,
    };
  }
}

function addDistinct<T>(list: T[], items: readonly T[]): void {
  for (const item of items) if (!list.some((known) => isDeepStrictEqual(known, item))) list.push(item);
}
