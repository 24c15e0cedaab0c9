import { spawn } from "node:child_process";
import { once } from "node:events";
import type { Readable } from "node:stream";
import { setTimeout } from "node:timers/promises";
import {
  killProcessTree,
  listProcessTree,
  readCpuMs,
  readPrivateMemory,
  readWrites,
} from "../../../test/testkit/runs/process-tree.ts";

/** Sampling takes CPU time from the measured program, so it is infrequent. */
const SAMPLE_MS = 200;
const POLL_MS = 100;
/**
 * Runs a command, reports its success on descriptor 3, and waits. The shell inherits the command's counters, so the
 * last sample includes the writes just before the exit.
 */
const RUN_AND_WAIT = '"$@" 3>&- </dev/null && echo >&3 && read -r _';

export interface Usage {
  readonly seconds: number;
  readonly cpuSeconds: number;
  readonly privateBytes: number;
  readonly writtenBytes: number;
  readonly writeRequests: number;
  /** The response times of the program's API while it worked, in milliseconds and in ascending order. */
  readonly responseMs: readonly number[];
  /** The memory that the program says it needs, if it plans its memory. */
  readonly plannedBytes?: number;
}

/** Makes one request to a program's API. */
type TimedCall = <T>(request: () => Promise<T>) => Promise<T>;

/**
 * Waits until a server has finished its work. `poll` repeats a check until it returns true, and `stdout` emits the server's
 * output as strings.
 */
export type Driver = (
  timed: TimedCall,
  poll: (check: () => Promise<boolean>) => Promise<void>,
  stdout: Readable,
) => Promise<void>;

/**
 * Runs a command until it exits or `drive` resolves, and returns what its process tree has used.
 *
 * @throws Error with the end of the command's output if it fails.
 */
export async function measureProgram(
  [program = "", ...words]: readonly string[],
  drive?: Driver,
): Promise<Usage> {
  const started = performance.now();
  const child = spawn("sh", ["-c", RUN_AND_WAIT, "sh", program, ...words], {
    stdio: ["pipe", "pipe", "pipe", "pipe"],
  });
  let output = "";
  for (const stream of [child.stdout, child.stderr]) {
    stream.setEncoding("utf8").on("data", (text: string) => {
      output = (output + text).slice(-2_000);
    });
  }
  await once(child, "spawn");
  const pid = child.pid ?? Number.NaN;
  const peak = { cpuMs: 0, privateBytes: 0, writtenBytes: 0, writeRequests: 0 };
  const sample = (): void => {
    peak.cpuMs = Math.max(peak.cpuMs, readCpuMs(pid));
    peak.privateBytes = Math.max(peak.privateBytes, readPrivateMemory(listProcessTree(pid)));
    const { bytes, requests } = readWrites(pid);
    peak.writtenBytes = Math.max(peak.writtenBytes, bytes);
    peak.writeRequests = Math.max(peak.writeRequests, requests);
  };
  const sampler = setInterval(sample, SAMPLE_MS);
  const isRunning = () => child.exitCode === null && child.signalCode === null;
  const kill = () => isRunning() && killProcessTree(pid);
  process.on("exit", kill);
  const responseMs: number[] = [];
  const timed: TimedCall = async (request) => {
    const sentAt = performance.now();
    const response = await request();
    responseMs.push(performance.now() - sentAt);
    return response;
  };
  const poll = async (check: () => Promise<boolean>): Promise<void> => {
    while (isRunning() && !(await check())) await setTimeout(POLL_MS);
  };
  const exited = once(child, "exit");
  try {
    const succeeded = once(child.stdio[3]!, "data").then(() => [0]);
    const ended = Promise.race([exited, succeeded]).then(([status]) => {
      if (status !== 0 || drive !== undefined)
        throw new Error(`${program} exited with ${status}:\n${output}`);
    });
    await Promise.race([ended, ...(drive === undefined ? [] : [drive(timed, poll, child.stdout)])]);
    const seconds = (performance.now() - started) / 1_000;
    if (isRunning()) sample();
    const { cpuMs, ...counts } = peak;
    return { seconds, cpuSeconds: cpuMs / 1_000, ...counts, responseMs: responseMs.sort((a, b) => a - b) };
  } finally {
    clearInterval(sampler);
    kill();
    process.off("exit", kill);
    await exited;
  }
}
