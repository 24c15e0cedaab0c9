import { spawnSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { pause, systemClock } from "@mobilecoin-ts/runtime";

const POLL_INTERVAL_MS = 250;

/**
 * Returns whether this process is a background job of its terminal. The system stops such a job if it reads from the
 * terminal or changes the terminal's mode.
 */
export function isInBackground(): boolean {
  if (process.platform === "win32") return false;
  const [own, foreground] = readProcessGroups().map(Number);
  // Without a terminal, the foreground group is 0 or -1.
  return foreground !== undefined && foreground > 0 && foreground !== own;
}

/** Waits until this process is in the foreground or the signal aborts. It polls, because `fg` sends no signal to a running job. */
export async function waitForForeground(signal: AbortSignal): Promise<void> {
  while (!signal.aborted && isInBackground()) await pause(systemClock, POLL_INTERVAL_MS, signal);
}

/** Returns the ids of this process's group and its terminal's foreground group, which Node.js does not expose. */
function readProcessGroups(): readonly (string | undefined)[] {
  if (process.platform === "linux") {
    // Many containers have no `ps`. The fields follow the command's name, which can contain spaces.
    const stat = readFileSync("/proc/self/stat", "utf8");
    const [_state, _parent, group, _session, _terminal, foreground] = stat
      .slice(stat.lastIndexOf(")") + 2)
      .split(" ");
    return [group, foreground];
  }
  const ps = spawnSync("ps", ["-o", "pgid=", "-o", "tpgid=", "-p", `${process.pid}`], { encoding: "utf8" });
  return ps.status === 0 ? ps.stdout.trim().split(/\s+/) : [];
}
