import {
  listChildren,
  readPrivateMemory,
  readProcessCpuMs,
  runsThisNode,
  sum,
} from "../../test/testkit/runs/process-tree.ts";

const sumMicroseconds = (pids: readonly number[]) => 1000 * sum(pids.map((pid) => readProcessCpuMs(pid)));

/** Returns the CPU time in microseconds of this process and its children, except for the child with the given id. */
export function readOwnCpuTime(except: number | undefined): number {
  return sumMicroseconds([process.pid, ...listChildren(process.pid)].filter((id) => id !== except));
}

/** Returns the CPU time in microseconds of a server, of its enclave processes, and of the main threads of those. */
export function readCpuTimes(pid: number): Readonly<Record<"host" | "enclave" | "mainThread", number>> {
  const enclaves = listEnclaves(pid);
  return {
    host: sumMicroseconds([pid]),
    enclave: sumMicroseconds(enclaves),
    mainThread: 1000 * sum(enclaves.map((id) => readProcessCpuMs(id, id))),
  };
}

/** Returns the memory of a server and its enclave processes, in bytes. */
export function readServerMemory(pid: number): number {
  return readPrivateMemory([pid, ...listEnclaves(pid)]);
}

export function listEnclaves(pid: number): number[] {
  // The bundler can also be a child process.
  return listChildren(pid).filter(runsThisNode);
}
