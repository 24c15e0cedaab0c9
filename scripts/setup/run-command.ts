import { spawn } from "node:child_process";
import { once } from "node:events";
import type { Command } from "./npm-command.ts";

/**
 * Runs a command until it has exited, and returns its process id and whether it succeeded. If `signal` aborts, it kills
 * the process, because npm would first wait for its downloads. The caller removes what a killed process leaves behind.
 */
export async function runCommand(
  command: Command,
  signal: AbortSignal,
): Promise<{ pid: number | undefined; isOk: boolean }> {
  signal.throwIfAborted();
  const child = spawn(...command);
  const kill = () => child.kill("SIGKILL");
  signal.addEventListener("abort", kill);
  try {
    await once(child, "exit");
    return { pid: child.pid, isOk: child.exitCode === 0 };
  } finally {
    signal.removeEventListener("abort", kill);
  }
}
