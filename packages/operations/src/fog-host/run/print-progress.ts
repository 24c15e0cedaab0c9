import { sleep } from "@mobilecoin-ts/runtime";
import { PeriodicTask } from "@mobilecoin-ts/service";
import type { PartName } from "../parts/host-parts.ts";
import { GROWING_PARTS } from "../planning/capacities.ts";
import type { Run } from "./run-context.ts";

const POLL_MS = 100;
const PROGRESS_INTERVAL_MS = 5_000;

/** Prints the progress of the maps that reload, until shutdown. */
export function printReloads(run: Run): void {
  const { keep, logger } = run;
  const printProgress = watchProgress(run, GROWING_PARTS, { needsDetail: true });
  keep(new PeriodicTask(printProgress, { name: "progress", intervalMs: PROGRESS_INTERVAL_MS, logger }));
}

/** Waits until the parts are ready, and prints their progress. */
export async function waitForParts(run: Run, names: readonly PartName[], title: string): Promise<void> {
  run.print(`${title}.`);
  const printProgress = watchProgress(run, names);
  while (names.some((name) => !run.parts.readState(name).isReady)) {
    printProgress();
    await sleep(POLL_MS, run.signal);
  }
}

/** Returns a function that prints what the unready parts are doing, if that has changed. */
function watchProgress(
  { parts, print }: Run,
  names: readonly PartName[],
  { needsDetail = false } = {},
): () => void {
  let printed = { line: "", at: performance.now() };
  return () => {
    const waiting = parts
      .describe()
      .filter(
        ({ name, ready, detail }) => names.includes(name) && !ready && (detail !== null || !needsDetail),
      );
    const line = waiting.map(({ name, detail }) => `  ${name}: ${detail ?? "starting"}`).join("\n");
    if (line === printed.line || performance.now() - printed.at < PROGRESS_INTERVAL_MS) return;
    printed = { line, at: performance.now() };
    if (line !== "") print(line);
  };
}
