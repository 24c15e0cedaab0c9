// Vitest stops its workers after every run. This runner never finishes its first run, and serves requests instead.
import { on } from "node:events";
import { relative, sep } from "node:path";
import { pathToFileURL } from "node:url";
import { BroadcastChannel } from "node:worker_threads";
import * as fc from "fast-check";
import { inject, type RunnerTask, type RunnerTestFile, TestRunner, vi } from "vitest";
import { startTests } from "vitest/internal/browser";
import { findTiers, UNIT_POLL } from "../test-run/tiers.ts";
import { CHANNEL, type Hits, type RunRequest, type RunResult } from "./messages.ts";
import { ModuleReloader } from "./module-reloader.ts";

declare module "vitest" {
  interface ProvidedContext {
    instrumentedSources: ReadonlyMap<string, string>;
  }
}

/** The global state that Stryker's instrumented code reads and updates. */
const stryker: {
  activeMutant?: string | undefined;
  currentTestId?: string | undefined;
  hitCount?: number;
  hitLimit?: number | undefined;
  readonly mutantCoverage: { static: Hits; perTest: Record<string, Hits> };
} = { mutantCoverage: { static: {}, perTest: {} } };
Object.assign(globalThis, { __stryker__: stryker });

const sources = inject("instrumentedSources");
const modules = new ModuleReloader(sources);

// biome-ignore lint/style/noDefaultExport: Vitest requires a runner to be the default export.
export default class MutationRunner extends TestRunner {
  #request: RunRequest | undefined;
  #tests: RunnerTask[] = [];
  readonly #defaultPoll = this.config.expect.poll;

  async onBeforeCollect(): Promise<void> {
    if (this.#request !== undefined) return;
    // Remove the hooks that report each test to Vitest's main thread, which would store every result.
    Object.assign(this, { onTaskUpdate: undefined, onCollected: undefined, onCollectStart: undefined });
    // A fixed seed makes coverage repeatable. Shrinking a counterexample would only cost time.
    fc.configureGlobal({ ...fc.readConfigureGlobal(), seed: 1, endOnFailure: true });
    const channel = new BroadcastChannel(CHANNEL);
    channel.postMessage("ready");
    for await (const [{ data }] of on(channel, "message")) channel.postMessage(await this.#run(data));
  }

  override importFile(path: string): Promise<unknown> {
    const url = pathToFileURL(path).href;
    modules.invalidate([url]);
    return import(url);
  }

  onBeforeRunFiles(files: RunnerTestFile[]): void {
    this.#tests = files.flatMap(listTasks).filter(({ type }) => type === "test");
    for (const [position, test] of this.#tests.entries()) {
      // Coverage can only be attributed to a test that runs alone.
      test.concurrent = false;
      if (test.suite !== undefined) test.suite.concurrent = false;
      if (this.#request?.tests?.includes(position) === false) test.mode = "skip";
    }
  }

  override async onBeforeRunTask(test: RunnerTask): Promise<void> {
    if (this.#tests.some(hasFailed)) test.mode = "skip";
    stryker.currentTestId = test.mode === "run" ? test.id : undefined;
    await super.onBeforeRunTask(test);
  }

  override onAfterRunTask(test: RunnerTask): void {
    stryker.currentTestId = undefined;
    super.onAfterRunTask(test);
  }

  async #run(request: RunRequest): Promise<RunResult> {
    const { file, mutant } = request;
    const previous = this.#request?.mutant;
    this.#request = request;
    // A baseline run reloads all instrumented modules, so that its coverage includes their top-level code.
    if (mutant === undefined && request.tests === undefined) modules.invalidate(sources.keys());
    if (mutant?.key !== previous?.key)
      modules.invalidate([mutant, previous].flatMap((one) => one?.url ?? []));
    modules.override = mutant;
    stryker.activeMutant = mutant?.id;
    stryker.hitLimit = mutant?.hitLimit;
    stryker.hitCount = 0;
    const coverage = stryker.mutantCoverage;
    coverage.static = {};
    coverage.perTest = {};

    // One project runs all tiers. With its longer wait, a unit test would time out instead of failing.
    const isUnit = findTiers(relative(this.config.root, file).replaceAll(sep, "/")).includes("unit");
    Object.assign(this.config.expect, { poll: isUnit ? UNIT_POLL : this.#defaultPoll });

    const start = performance.now();
    const tasks = (await startTests([file], this)).flatMap(listTasks);
    vi.useRealTimers();
    vi.restoreAllMocks();
    const failed = this.#tests.find(hasFailed) ?? tasks.findLast(hasFailed);
    return {
      failure: failed && {
        ...(failed.type === "test" && { position: this.#tests.indexOf(failed) }),
        message: `${failed.fullName}: ${failed.result?.errors?.[0]?.message}`,
      },
      milliseconds: performance.now() - start,
      setupHits: coverage.static,
      tests: (mutant === undefined ? this.#tests : []).map(({ id, result }, position) => ({
        position,
        milliseconds: result?.duration ?? 0,
        hits: coverage.perTest[id] ?? {},
      })),
      residentBytes: process.memoryUsage.rss(),
    };
  }
}

function listTasks(task: RunnerTask): RunnerTask[] {
  return task.type === "test" ? [task] : [task, ...task.tasks.flatMap(listTasks)];
}

function hasFailed({ result }: RunnerTask): boolean {
  return result?.state === "fail";
}
