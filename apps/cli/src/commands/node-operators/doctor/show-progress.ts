import type { WatchCheck } from "@mobilecoin-ts/operations/doctor";
import { interruptible } from "../../../core/interruptible.ts";
import { Progress } from "../../../terminal/progress.ts";

const PROGRESS_INTERVAL_MS = 200;

/** Shows the progress of a network's check, and interrupts it on Ctrl-C. */
export const showProgress: WatchCheck = async (steps, check) => {
  using progress = new Progress();
  using _timer = setInterval(() => {
    const [oldest] = steps.running;
    const line = `${steps.finished} checks done, ${steps.running.size} running${oldest ? `: ${oldest.name}` : ""}`;
    // A line that wraps cannot be redrawn.
    progress.show(line.slice(0, process.stderr.columns || undefined));
  }, PROGRESS_INTERVAL_MS);
  await interruptible("run doctor again for a complete report", check);
};
