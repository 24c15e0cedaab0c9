import { globSync, readFileSync } from "node:fs";

/** The unit of the CPU times in /proc, in microseconds. */
const CLOCK_TICK = 10_000;

interface Selection {
  readonly isEnclaveOnly?: boolean;
  /** The id of a child process to omit. */
  readonly except?: number | undefined;
}

/** Returns the CPU time (µs) and memory (bytes) of this process and its children, which include the enclave. */
export function readUsage({ isEnclaveOnly, except }: Selection = {}): {
  readonly cpu: number;
  readonly memory: number;
} {
  const read = (path: string) => readFileSync(path, "utf8");
  const children = globSync("/proc/self/task/*/children").flatMap((path) => read(path).match(/\d+/g) ?? []);
  let [cpu, memory] = [0, 0];
  for (const pid of isEnclaveOnly ? children : ["self", ...children]) {
    if (Number(pid) === except) continue;
    const [user = 0, system = 0] = read(`/proc/${pid}/stat`)
      .split(") ")
      .at(-1)!
      .split(" ")
      .slice(11, 13)
      .map(Number);
    cpu += (user + system) * CLOCK_TICK;
    // File-backed pages are excluded, because they are mostly the operating system's cache of the ledger.
    memory += 1024 * Number(/RssAnon:\s+(\d+)/.exec(read(`/proc/${pid}/status`))?.[1] ?? 0);
  }
  return { cpu, memory };
}
