/**
 * Compares the packed CLI, test kit and devnet with another installed release. Requires Linux.
 *
 * Run `npm run package`, install the other release with `npm install --prefix DIRECTORY TARBALL`, and run `npm run -s
 * bench -- apps --tools DIRECTORY/node_modules/mobilecoin-ts`.
 *
 * It reports the start time and peak memory of the test kit (one validator) and the devnet (three), the idle devnet's
 * CPU time, and the median times of `account balance`, `send` and a payment inside the test network. Unmeasured first
 * runs fill the caches.
 */
import { execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync, mkdtempSync, rmSync, symlinkSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { createInterface } from "node:readline";
import { sleep } from "@mobilecoin-ts/runtime";
import { VERSION } from "@mobilecoin-ts/runtime/version";
import { z } from "zod";
import { median } from "../../test/testkit/runs/median.ts";
import { readChildrenPeakMemory } from "../../test/testkit/runs/process-tree.ts";
import { readCpuTimes } from "../fog/process-usage.ts";

const ROOT = join(import.meta.dirname, "../..");
/** The wait before the idle measurement, which would otherwise include V8's collections of the startup garbage. */
const SETTLE_MS = 45_000;
const IDLE_MS_PER_RUN = 5_000;

type Measurements = Record<string, number>;

interface Installation {
  readonly directory: string;
  readonly env: NodeJS.ProcessEnv;
}

/**
 * Returns each measurement of the package in `dist/` and of the package in `otherDirectory`, with their ratio.
 *
 * @throws Error if either package is missing.
 */
export async function compareTools(otherDirectory: string, runs: number): Promise<object> {
  const tarball = join(ROOT, `dist/mobilecoin-ts-${VERSION}.tgz`);
  if (!existsSync(tarball)) throw new Error(`${tarball} does not exist: run npm run package`);
  if (!existsSync(join(otherDirectory, "lib/entries")))
    throw new Error(`${otherDirectory} is not an installed package: specify its node_modules/mobilecoin-ts`);

  using cleanup = new DisposableStack();
  const scratch = mkdtempSync(join(tmpdir(), "mobilecoin-tools-"));
  cleanup.defer(() => rmSync(scratch, { recursive: true, force: true }));
  execFileSync("tar", ["-xzf", tarball, "-C", scratch, "--exclude=*.d.ts"]);
  symlinkSync(join(ROOT, "node_modules"), join(scratch, "node_modules"));

  const other = await measureTools(resolve(otherDirectory), scratch, runs);
  const current = await measureTools(join(scratch, "package"), scratch, runs);
  const round = (value: number): number => Number(value.toPrecision(3));
  return Object.fromEntries(
    Object.entries(current).map(([name, value]) => [
      name,
      { other: round(other[name]!), current: round(value), ratio: round(value / other[name]!) },
    ]),
  );
}

async function measureTools(directory: string, scratch: string, runs: number): Promise<Measurements> {
  process.stderr.write(`${directory} ...\n`);
  const home = mkdtempSync(join(scratch, "home-"));
  // Omit this process's variables, because `npm run` sets NODE_COMPILE_CACHE, which users do not.
  const env = {
    PATH: process.env.PATH,
    XDG_CACHE_HOME: home,
    TMPDIR: home,
    MOBILECOIN_DATA_DIR: join(home, "data"),
  };
  const installation = { directory, env };
  // The first start fills the enclave and compile caches.
  measureKit(installation, 0);
  return { ...measureKit(installation, 3 * runs), ...(await measureDevnet(installation, runs)) };
}

function measureKit({ directory, env }: Installation, payments: number): Measurements {
  const args = [join(import.meta.dirname, "kit-client.ts"), directory, `${payments}`];
  const output = execFileSync(process.execPath, args, { env, encoding: "utf8" });
  return z.record(z.string(), z.number()).parse(JSON.parse(output));
}

async function measureDevnet({ directory, env }: Installation, runs: number): Promise<Measurements> {
  const cli = join(directory, "bin/mobilecoin.mjs");
  const timeCommand = (createCommand: (run: number) => string): number => {
    const times = Array.from({ length: runs + 1 }, (_, run) => {
      const started = performance.now();
      execFileSync(process.execPath, [cli, ...createCommand(run).split(" ")], { env, stdio: "pipe" });
      return performance.now() - started;
    });
    return median(times.slice(1));
  };

  const started = performance.now();
  const child = spawn(process.execPath, [cli, "devnet", "--no-prompt"], {
    env,
    stdio: ["ignore", "pipe", "inherit"],
  });
  const exited = once(child, "exit");
  const readCpuMs = (): number => {
    const { host, enclave } = readCpuTimes(child.pid!);
    return (host + enclave) / 1000;
  };
  try {
    await new Promise<void>((resolve, reject) => {
      createInterface(child.stdout)
        .on("line", (line) => line.startsWith("Running.") && resolve())
        .on("close", () => reject(new Error("the devnet did not start; see its output above")));
    });
    const start = { "devnet.start (ms)": performance.now() - started, "devnet.start.cpu (ms)": readCpuMs() };

    await sleep(SETTLE_MS);
    const beforeIdle = readCpuMs();
    const idleMs = runs * IDLE_MS_PER_RUN;
    await sleep(idleMs);
    return {
      ...start,
      "devnet.peak-memory (MB)": readChildrenPeakMemory() / 2 ** 20,
      "devnet.idle (% of a core)": (100 * (readCpuMs() - beforeIdle)) / idleMs,
      "cli.balance (ms)": timeCommand(() => "account balance fog-0"),
      // The command rejects an equal payment without a key.
      "cli.send (ms)": timeCommand((run) => `send --from devnet-0 --to fog-0 --amount ${run + 1} --yes`),
    };
  } finally {
    child.kill();
    await exited;
  }
}
