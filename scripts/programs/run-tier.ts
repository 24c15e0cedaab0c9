/**
 * Runs the parts of each of a tier's queues in turn, even if an earlier one failed. A part may use the time that earlier parts
 * left, and the sum of all budgets limits the whole tier.
 */
import { UNDECLARED_SKIP_FIX } from "../test-run/declared-skips.ts";
import { recordDurations } from "../test-run/durations.ts";
import { listMissing } from "../test-run/requirements.ts";
import type { Catalog, NamedPart } from "./program.ts";
import { runProgram } from "./run-program.ts";

const MINUTE_MS = 60_000;

export interface TierOptions {
  readonly tier: string;
  readonly parts: readonly NamedPart[];
  readonly seed: number;
  readonly isStrict: boolean;
  readonly hasBudget: boolean;
}

/** Runs the parts, prints their times, their problems and the total counts, and sets the exit status. */
export async function runTier(catalog: Catalog, options: TierOptions, durationsFile?: string): Promise<void> {
  const { tier, parts, seed, isStrict, hasBudget } = options;
  const total = { passed: 0, failed: 0, skipped: 0 };
  let times = "";
  let problems = "";
  let isInterrupted = false;

  const {
    alone = [],
    background = [],
    foreground = [],
  } = Object.groupBy(parts, ({ queue }) => queue ?? "foreground");
  // These queues share the cores, so each one may take the time of both.
  const shared = sumBudgets(foreground) + sumBudgets(background);
  const sharedDeadline = performance.now() + shared * MINUTE_MS;
  await Promise.all([runQueue(foreground, shared), runQueue(background, shared)]);
  if (!isInterrupted) await runQueue(alone, sumBudgets(alone), sharedDeadline);
  if (isInterrupted) {
    process.stdout.write(`${times}${problems}`);
    process.exit(130);
  }
  const { passed, failed, skipped } = total;
  process.stdout.write(`\n${times}${problems}\n${passed} passed, ${failed} failed, ${skipped} skipped\n`);
  process.exitCode = failed === 0 ? 0 : 1;

  /** Runs the parts in turn, and divides the time among them in proportion to their budgets. */
  async function runQueue(
    queue: readonly NamedPart[],
    totalMinutes: number,
    earlierDeadline = 0,
  ): Promise<void> {
    const scale = sumBudgets(queue) === 0 ? 1 : totalMinutes / sumBudgets(queue);
    let deadline = earlierDeadline;
    for (const part of queue) {
      const start = performance.now();
      const minutes = scale * (part.minutes ?? Infinity);
      deadline = hasBudget ? Math.max(deadline, start) + minutes * MINUTE_MS : Infinity;
      await runPart(part, deadline);
      if (isInterrupted) return;
      const used = ((performance.now() - start) / MINUTE_MS).toFixed(1).padStart(5);
      times += `${part.name.padEnd(16)}${used}${minutes === Infinity ? "" : ` of ${minutes.toFixed(1)}`} min\n`;
    }
  }

  async function runPart({ name, entry, needs = [], runs }: NamedPart, deadline: number): Promise<void> {
    const fail = (count: number, subject: string, ...reasons: string[]): void => {
      // A repeated part has no time left over from earlier parts.
      const repeat = `${catalog.tierCommand} ${tier} ${name} --seed ${seed} --no-budget${isStrict ? " --strict" : ""}`;
      const text = `\nFAILED ${[subject, ...reasons, `to repeat it: ${repeat}`].join("\n  ")}\n`;
      total.failed += count;
      problems += text;
      // The summary may be an hour away.
      process.stderr.write(text);
    };
    const missing = listMissing(needs);
    if (isStrict && missing.length > 0) return fail(1, name, ...missing);
    for (const message of missing) problems += `\n${name} is ${message}\n`;

    for (const run of runs) {
      const args = run.replaceAll("SEED", String(seed)).match(/\S+/g) ?? [];
      const command = [`npm run ${catalog.command} --`, name, ...args].join(" ");
      process.stdout.write(`\n> ${command}\n`);
      const start = performance.now();
      const result = await runProgram([entry, ...args], deadline - start);
      isInterrupted ||= result.ending === "interrupted";
      if (isInterrupted) return;
      const seconds = (performance.now() - start) / 1000;
      recordDurations([{ tier, name: `${name} ${run}`.trim(), seconds }], durationsFile);
      const rejected = isStrict ? result.skipped - result.declaredSkips : 0;
      total.passed += result.passed;
      total.skipped += result.skipped - rejected;
      if (result.ending === "timedOut")
        return fail(result.failed + rejected, command, "stopped at the end of its time budget");
      if (result.failed > 0) fail(result.failed, command);
      if (rejected > 0) fail(rejected, command, `skipped ${rejected} in strict mode: ${UNDECLARED_SKIP_FIX}`);
      else if (result.skipped > 0) problems += `\nskipped ${result.skipped} in ${command}\n`;
    }
  }
}

function sumBudgets(parts: readonly NamedPart[]): number {
  return parts.reduce((sum, { minutes = 0 }) => sum + minutes, 0);
}
