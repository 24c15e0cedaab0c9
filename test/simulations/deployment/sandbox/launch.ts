import { spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, rmdirSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { postgresPrograms } from "../images/stand-ins.ts";
import { outcomeOf, resultLine } from "../results.ts";

/**
 * The namespaces of the sandbox. Its network has no route to the outside. When its first process exits, the kernel kills
 * all others and removes their mounts and network devices.
 */
const NAMESPACES = ["--net", "--mount-proc", "--pid", "--fork", "--kill-child"];
const UNSHARE = ["--user", "--map-root-user", ...NAMESPACES];
const PATH = `${process.env.PATH}:/usr/sbin:/sbin`;

export interface LaunchOptions {
  /** The directory with the deployment files under test. */
  readonly deploy: string;
  readonly print: (line: string) => void;
  /** An abort kills every process in the sandbox. */
  readonly signal: AbortSignal;
}

interface ScenarioOptions {
  /** An argument for the scenario. */
  readonly input?: string;
  /** Whether to omit the user namespace, so that the scenario can have many users. This requires root. */
  readonly isPrivileged?: boolean;
  /** A file for the ID of a process whose network and mount namespaces are the sandbox's. */
  readonly pidFile?: string;
}

function succeeds(command: string, ...args: string[]): boolean {
  return spawnSync(command, args, { env: { PATH } }).status === 0;
}

/** Returns the programs that the sandbox would not find. */
export function findMissingPrograms(programs: readonly string[]): string[] {
  return programs.filter((program) => !succeeds("/bin/sh", "-c", `command -v ${program}`));
}

/** Returns the reason why this machine cannot run the deployments, or undefined if it can. */
export function missingPrerequisite(): string | undefined {
  if (process.platform !== "linux") return "Linux namespaces are required";
  const missing = findMissingPrograms(["unshare", "nsenter", "ip", "bash", "curl", "openssl", "haproxy"]);
  if (missing.length > 0) return `install ${missing.join(", ")}`;
  if (postgresPrograms() === undefined) return "install the PostgreSQL server";
  const probe = "ip link add type bridge && ip link add type veth && unshare --map-user=1 --map-group=1 true";
  if (succeeds("unshare", ...UNSHARE, "sh", "-c", probe)) return undefined;
  return "this machine does not allow user namespaces with their own network devices";
}

/** Runs a scenario in a new sandbox and prints its output. */
export async function runInSandbox(
  scenario: string,
  { deploy, print, signal }: LaunchOptions,
  { input = "", isPrivileged = false, pidFile }: ScenarioOptions = {},
): Promise<void> {
  // The sandbox mounts its own filesystem here, so the directory stays empty.
  const directory = mkdtempSync(join(tmpdir(), "deployment-test-"));
  const main = [process.execPath, join(import.meta.dirname, "main.ts"), scenario, deploy, directory];
  const child = spawn("unshare", [...(isPrivileged ? NAMESPACES : UNSHARE), ...main, input], {
    env: { PATH, NODE_COMPILE_CACHE: process.env.NODE_COMPILE_CACHE },
    stdio: ["pipe", "pipe", "inherit"],
    detached: true,
  });
  if (pidFile !== undefined) writeFileSync(pidFile, `${child.pid}`);
  signal.addEventListener("abort", () => child.kill("SIGKILL"));
  let hasFailed = false;
  createInterface(child.stdout).on("line", (line) => {
    hasFailed ||= outcomeOf(line) === "failed";
    print(line);
  });
  const [status] = await once(child, "close");
  rmdirSync(directory);
  if (status !== 0 && !hasFailed && !signal.aborted) {
    print(resultLine("failed", `${scenario}: the sandbox exited with status ${status}`));
  }
}
