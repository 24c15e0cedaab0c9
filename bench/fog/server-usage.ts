import { readFileSync, readlinkSync } from "node:fs";

/** The unit of the CPU times in `/proc`, in microseconds. */
const TICK = 10_000;

/** Returns the CPU time in microseconds of a server, of its enclave processes, and of the main threads of those. */
export function readCpuTimes(pid: number): Readonly<Record<"host" | "enclave" | "mainThread", number>> {
  return {
    host: readCpuTime(`/proc/${pid}`),
    enclave: sumOverEnclaves(pid, (id) => readCpuTime(`/proc/${id}`)),
    mainThread: sumOverEnclaves(pid, (id) => readCpuTime(`/proc/${id}/task/${id}`)),
  };
}

/** Returns the resident memory of a server's enclave processes, in bytes. */
export function readEnclaveMemory(pid: number): number {
  return sumOverEnclaves(
    pid,
    (id) => 1024 * Number(/VmRSS:\s*(\d+)/.exec(readFileSync(`/proc/${id}/status`, "utf8"))?.[1]),
  );
}

function sumOverEnclaves(pid: number, read: (id: string) => number): number {
  const children: string[] = readFileSync(`/proc/${pid}/task/${pid}/children`, "utf8").match(/\d+/g) ?? [];
  // The bundler can also be a child process.
  const enclaves = children.filter((id) => readlinkSync(`/proc/${id}/exe`) === process.execPath);
  return enclaves.reduce((sum, id) => sum + read(id), 0);
}

function readCpuTime(directory: string): number {
  const stat = readFileSync(`${directory}/stat`, "utf8");
  const [user, system] = stat.slice(stat.lastIndexOf(")")).split(" ").slice(12);
  return (Number(user) + Number(system)) * TICK;
}
