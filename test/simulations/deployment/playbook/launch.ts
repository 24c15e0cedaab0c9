/** Prepares the playbook's test outside its sandbox, and removes everything but the cache afterwards. */
import { execFileSync, spawnSync } from "node:child_process";
import {
  copyFileSync,
  mkdtempDisposableSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmdirSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { readManifest } from "../../../../scripts/package/workspace.ts";
import { eventually } from "../../../testkit/time/wait-until.ts";
import { ROOT } from "../paths.ts";
import { findMissingPrograms, type LaunchOptions, runInSandbox } from "../sandbox/launch.ts";
import { buildDebianRoot, readMirror, writeAdditions } from "./base-root.ts";
import type { Handover } from "./handover.ts";
import { relay } from "./relay.ts";

const PROGRAMS = ["debootstrap", "ansible-playbook", "apt-get", "ssh", "ip", "setpriv", "openssl", "curl"];

export interface PlaybookOptions extends LaunchOptions {
  readonly scenario: Handover["scenario"];
  /** The packed release. By default, the checkout is packed. */
  readonly tarball: string | undefined;
  readonly isKept: boolean;
}

/** Returns the reason why this machine cannot boot the Debian machines, or undefined if it can. */
export function findPlaybookObstacle(): string | undefined {
  if (process.platform !== "linux" || process.getuid?.() !== 0) return "root on Linux is required";
  const missing = findMissingPrograms(PROGRAMS);
  if (missing.length > 0) return `install ${missing.join(", ")}`;
  if (findOwnCgroup() === undefined) return "the cgroup2 filesystem must be mounted";
  const probe = spawnSync("unshare", ["--mount", "--net", "--cgroup", "true"]);
  return probe.status === 0 ? undefined : "this machine does not allow root to create namespaces";
}

/** Runs one of the playbook's scenarios in a new sandbox. Throws if its preparation fails. */
export async function runPlaybookScenario(options: PlaybookOptions): Promise<void> {
  options.print("  preparing the Debian root and the package, which can take several minutes");
  await buildDebianRoot(options.signal);

  await using resources = new AsyncDisposableStack();
  const directory = resources.use(mkdtempDisposableSync(join(tmpdir(), "playbook-"))).path;
  const tarball = join(directory, "release.tgz");
  copyFileSync(options.tarball ?? pack(), tarball);

  const registry = new URL(execFileSync("npm", ["config", "get", "registry"], { encoding: "utf8" }).trim());
  const additions = join(directory, "additions");
  writeAdditions(additions, registry);

  const registries = [readMirror(), registry].map((url, index) => ({
    host: url.hostname,
    port: Number(url.port || (url.protocol === "https:" ? 443 : 80)),
    socket: join(directory, `registry-${index}`),
  }));
  for (const { host, port, socket } of registries)
    resources.use(await relay({ path: socket }, { host, port }));

  // systemd needs a control group. This one only groups processes: it enables no controller and sets no limit.
  const cgroup = mkdtempSync(join(findOwnCgroup() ?? "", "playbook-"));
  resources.defer(() => eventually(() => removeCgroup(cgroup), { timeoutMs: 60_000 }));

  const { scenario, isKept } = options;
  const pidFile = join(directory, "pid");
  const handover: Handover = { scenario, directory, additions, tarball, cgroup, registries, pidFile, isKept };
  await runInSandbox(scenario, options, { input: JSON.stringify(handover), isPrivileged: true, pidFile });
}

function pack(): string {
  execFileSync(process.execPath, ["scripts/run.mjs", "package"], {
    cwd: ROOT,
    stdio: ["ignore", "ignore", 2],
  });
  const { name, version } = readManifest(ROOT);
  return join(ROOT, "dist", `${name}-${version}.tgz`);
}

/** Returns the directory of this process's group in the unified hierarchy, which may exist next to cgroup v1. */
function findOwnCgroup(): string | undefined {
  const mount = /^\S+ (\S+) cgroup2 rw/m.exec(readFileSync("/proc/self/mounts", "utf8"))?.[1];
  const path = /^0::(.*)$/m.exec(readFileSync("/proc/self/cgroup", "utf8"))?.[1];
  return mount === undefined || path === undefined ? undefined : join(mount, path);
}

/** Removes a control group and those below it. Throws while one still has a process. */
function removeCgroup(directory: string): void {
  for (const entry of readdirSync(directory, { withFileTypes: true })) {
    if (entry.isDirectory()) removeCgroup(join(directory, entry.name));
  }
  rmdirSync(directory);
}
