/** Reads the resource use of a process and its descendants from Linux's `/proc`. */
import { readdirSync, readFileSync, readlinkSync } from "node:fs";

/** The unit of the CPU times in `/proc/PID/stat`, in milliseconds. */
const TICK_MS = 10;

export interface ThreadTime {
  readonly pid: number;
  /** The thread id, which equals `pid` for a process's main thread. */
  readonly id: number;
  readonly name: string;
  readonly cpuMs: number;
}

/** Returns `fallback` if the process or thread that `read` inspects has exited. */
function unlessExited<T>(read: () => T, fallback: T): T {
  try {
    return read();
  } catch (error) {
    if (error instanceof Error && "code" in error && (error.code === "ENOENT" || error.code === "ESRCH"))
      return fallback;
    throw error;
  }
}

const read = (path: string): string => unlessExited(() => readFileSync(`/proc/${path}`, "utf8"), "");
const listThreads = (pid: number): string[] => unlessExited(() => readdirSync(`/proc/${pid}/task`), []);

export function sum(values: readonly number[]): number {
  return values.reduce((total, value) => total + value, 0);
}

export function listChildren(pid: number): number[] {
  return listThreads(pid)
    .flatMap((id) => read(`${pid}/task/${id}/children`).match(/\d+/g) ?? [])
    .map(Number);
}

/** Returns the ids of a process and all its descendants, parents first. */
export function listProcessTree(pid: number): number[] {
  return [pid, ...listChildren(pid).flatMap(listProcessTree)];
}

/** Returns a process's arguments, separated by spaces, or an empty string if it has exited. */
export function readCommandLine(pid: number): string {
  return read(`${pid}/cmdline`).replaceAll("\0", " ").trim();
}

export const runsThisNode = (pid: number): boolean => readlinkSync(`/proc/${pid}/exe`) === process.execPath;

/** Returns the user and system time of a process or thread, and then those of its exited children, in milliseconds. */
function readTimes(path: string): number[] {
  const stat = read(`${path}/stat`);
  // The times are fields 14 to 17. Field 2 is the name, which may contain spaces.
  const fields = stat.slice(stat.lastIndexOf(")") + 2).split(" ");
  return fields.slice(11, 15).map((ticks) => TICK_MS * Number(ticks));
}

/** Returns the CPU time of a process tree in milliseconds, including threads and children that have exited. */
export function readCpuMs(root: number): number {
  return sum(listProcessTree(root).flatMap((pid) => readTimes(`${pid}`)));
}

/** Returns the CPU time of a process without its children, or of one of its threads, in milliseconds. */
export function readProcessCpuMs(pid: number, thread?: number): number {
  return sum(readTimes(thread === undefined ? `${pid}` : `${pid}/task/${thread}`).slice(0, 2));
}

function sumMemory(pids: readonly number[], file: string, fields: RegExp): number {
  const matches = pids.flatMap((pid) => [...read(`${pid}/${file}`).matchAll(fields)]);
  return 1024 * sum(matches.map(([, kilobytes]) => Number(kilobytes)));
}

/** Returns the anonymous memory of the processes in bytes. It excludes mapped files, such as ledgers and executables. */
export function readPrivateMemory(pids: readonly number[]): number {
  return sumMemory(pids, "status", /^(?:RssAnon|RssShmem|VmSwap):\s*(\d+)/gm);
}

/** Returns the processes' proportional set size (PSS) in bytes, which divides each shared page among its users. */
export function readProportionalMemory(pids: readonly number[]): number {
  return sumMemory(pids, "smaps_rollup", /^Pss:\s*(\d+)/gm);
}

/** Returns the sum of the peak resident memory of this process's children, in bytes. */
export function readChildrenPeakMemory(): number {
  return sumMemory(listChildren(process.pid), "status", /^VmHWM:\s*(\d+)/gm);
}

/**
 * Returns a process tree's write calls (`syscw`) and their bytes (`wchar`), including children that have exited. Both
 * include sockets and pipes. `write_bytes` is not used, because it can be five times the bytes that reach the device.
 */
export function readWrites(root: number): { requests: number; bytes: number } {
  const texts = listProcessTree(root).map((pid) => read(`${pid}/io`));
  const total = (field: RegExp) => sum(texts.map((text) => Number(field.exec(text)?.[1] ?? 0)));
  return { requests: total(/^syscw: (\d+)/m), bytes: total(/^wchar: (\d+)/m) };
}

/** Returns the CPU time of each running thread in a process tree. */
export function readThreadTimes(root: number): ThreadTime[] {
  return listProcessTree(root).flatMap((pid) =>
    listThreads(pid).map((id) => ({
      pid,
      id: Number(id),
      name: read(`${pid}/task/${id}/comm`).trim(),
      cpuMs: Number(read(`${pid}/task/${id}/schedstat`).split(" ")[0]) / 1e6,
    })),
  );
}

/** Kills a process and its descendants. */
export function killProcessTree(root: number): void {
  for (const pid of listProcessTree(root)) unlessExited(() => process.kill(pid, "SIGKILL"), false);
}
