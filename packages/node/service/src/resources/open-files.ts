import { openSync, readdirSync, readSync } from "node:fs";
import { resourceExhaustionOf } from "@mobilecoin-ts/runtime";

/** `/proc/self/limits`, which stays open so that it can be read when no descriptor is available. */
let limitsFile: number | undefined;

/** Returns the process's current limit on open files, or undefined on systems other than Linux. */
export function openFileLimit(): number | undefined {
  try {
    limitsFile ??= openSync("/proc/self/limits", "r");
    const buffer = Buffer.alloc(4096);
    const text = buffer.toString("latin1", 0, readSync(limitsFile, buffer, 0, buffer.length, 0));
    const [, limit] = /^Max open files +(\d+)/m.exec(text) ?? [];
    return limit === undefined ? undefined : Number(limit);
  } catch {
    return undefined;
  }
}

/**
 * Returns the number of files and sockets that the process has open. Counting needs a descriptor, so the result is
 * `exhausted` if none is available. It is undefined on systems other than Linux.
 */
export function countOpenFiles(): number | "exhausted" | undefined {
  try {
    // The list includes the descriptor that is used to read it.
    return readdirSync("/proc/self/fd").length - 1;
  } catch (error) {
    return resourceExhaustionOf(error) === undefined ? undefined : "exhausted";
  }
}
