import { join } from "node:path";
import { monitorEventLoopDelay } from "node:perf_hooks";
import { MemoryReports } from "@mobilecoin-ts/fog/testing";
import { SeededRandom } from "../../../../packages/protocol/scp/src/simulator/random.ts";
import { startShell } from "../../../testkit/cli/mobilecoin.ts";
import { installCommand } from "../../../testkit/cli/terminal.ts";
import { DatabaseProcess } from "../../monitoring/database-process.ts";
import { RESTORE_SCENARIOS } from "./restore.ts";
import { ROTATION_SCENARIOS } from "./rotation.ts";
import { type Scenario, Site, type SiteOptions } from "./site.ts";
import { TAKEOVER_SCENARIOS } from "./takeover.ts";

/** One fault usually causes many similar failures. */
const MAX_PROBLEMS = 5;

export interface RunOptions {
  readonly dataDir: string;
  readonly seed: number;
  readonly concurrency: number;
  readonly signal: AbortSignal;
  readonly print: (line: string) => void;
}

export interface ScenarioResult {
  readonly name: string;
  readonly payments: number;
  readonly checks: number;
  readonly takeoverSeconds: number | undefined;
  /** The failed checks. */
  readonly wrong: readonly string[];
}

/** Returns the scenarios whose names contain one of `filters`, or a sample of them. */
export function selectScenarios(
  filters: readonly string[],
  sample: number | undefined,
  seed: number,
): Scenario[] {
  const matching = [...TAKEOVER_SCENARIOS, ...ROTATION_SCENARIOS, ...RESTORE_SCENARIOS].filter(({ name }) =>
    filters.some((text) => name.includes(text)),
  );
  return new SeededRandom(seed).shuffled(matching).slice(0, sample);
}

/** Runs each scenario on a new chain and database, and prints one line for each. */
export async function runScenarios(
  scenarios: readonly Scenario[],
  options: RunOptions,
): Promise<ScenarioResult[]> {
  const { dataDir, seed, concurrency, signal, print } = options;
  const env = {
    NODE_COMPILE_CACHE: join(dataDir, "compile-cache"),
    ...process.env,
    PATH: installCommand(dataDir),
  };
  // Only a process that exits normally fills the compile cache, which shortens the start of every server.
  await startShell("mobilecoin fog-ingest-server --help", { env }).ended;
  const fog = (await MemoryReports.create()).fogAt("insecure-fog://localhost");
  using resources = new DisposableStack();
  // Creating a server blocks this process, and with it the relays, so all are created before the first scenario.
  const servers = scenarios.slice(0, concurrency).map(() => resources.use(new DatabaseProcess()));
  // A suspended server could not be stopped on Ctrl-C.
  signal.addEventListener("abort", () => resources.dispose(), { once: true });
  const queue = scenarios.entries();
  const results: ScenarioResult[] = [];
  const work = async (postgres: DatabaseProcess): Promise<void> => {
    for (const [index, scenario] of queue) {
      if (signal.aborted) return;
      const startedAt = performance.now();
      const directory = join(dataDir, `site_${index}`);
      const result = await runScenario(scenario, {
        directory,
        postgres,
        env,
        fog,
        signal,
        timeoutMs: scenario.timeoutMs,
        random: new SeededRandom(seed),
      });
      results.push(result);
      const { name, payments, checks, takeoverSeconds, wrong } = result;
      const takeover = takeoverSeconds === undefined ? "" : `, takeover in ${takeoverSeconds.toFixed(1)} s`;
      const seconds = Math.round((performance.now() - startedAt) / 1_000);
      const outcome = wrong.length === 0 ? "passed" : `FAILED (${wrong[0]})`;
      print(
        `${name}: ${outcome} after ${seconds} s, ${payments} payments, ${checks} balance checks${takeover}`,
      );
    }
  };
  await Promise.all(servers.map(work));
  return results;
}

async function runScenario(
  { name, run }: Scenario,
  options: Omit<SiteOptions, "onProblem">,
): Promise<ScenarioResult> {
  const problems = new Set<string>();
  const delay = monitorEventLoopDelay();
  delay.enable();
  await using site = new Site({ ...options, onProblem: (problem) => problems.add(problem) });
  const takeoverSeconds = await run(site).catch((error: unknown) => void problems.add(String(error)));
  const wrong = [...problems].slice(0, MAX_PROBLEMS);
  delay.disable();
  // The relays run in this process, so an overloaded machine looks like a database outage to every server.
  if (wrong.length > 0)
    wrong.push(`the longest pause of the simulation's process was ${(delay.max / 1e9).toFixed(1)} s`);
  return {
    name,
    payments: site.chain.payments.length,
    checks: site.users.checkCount,
    takeoverSeconds,
    wrong,
  };
}
