/**
 * The shared driver for commands that run a simulation over many seeds, with one thread per core. Progress is written
 * to standard error. The exit status is 1 if a run failed, 2 if an argument is invalid, and 130 if the command is
 * interrupted. An interrupted command still reports the completed runs.
 */
import { availableParallelism } from "node:os";
import { parseArgs } from "node:util";
import { Worker } from "node:worker_threads";
import { onStopSignal } from "../../../packages/node/service/src/run/stop-signals.ts";

const MAX_SEED = 0xffff_ffff;
const MAX_WORKERS = 256;
const PROGRESS_MS = 5000;

export interface SeedRun {
  readonly seed: number;
  readonly seconds: number;
}

export interface SeedSweep<Run extends SeedRun> {
  /** The simulation's name in `npm run simulate`. */
  readonly command: string;
  /** The arguments that remain after the command has removed its own options. Default: all arguments. */
  readonly args?: string[];
  /** A worker thread that receives a seed and responds with the result of its run. */
  readonly worker: URL;
  /** Returns a run's counters, in report order. They are summed over all runs. */
  readonly counts: (run: Run) => Readonly<Record<string, number>>;
  /** Describes a run's failure, or returns undefined if it passed. */
  readonly describeFailure: (run: Run) => string | undefined;
  /** Returns the options that fix whatever the environment selected for a seed, so that its run repeats elsewhere. */
  readonly listRepeatOptions?: (seed: number) => readonly string[];
}

interface SeedOptions {
  readonly first: number;
  readonly count: number;
  readonly threads: number;
  readonly json: boolean;
}

function readOptions(command: string, args: string[] | undefined): SeedOptions {
  const fail = (message: string): never => {
    process.stderr.write(
      `${command}: ${message}\nusage: npm run -s simulate -- ${command} [--seeds N] [--from SEED] [--workers N] [--json]\n`,
    );
    process.exit(2);
  };
  const parse = () => {
    const text = { type: "string" } as const;
    try {
      return parseArgs({
        args,
        options: { seeds: text, from: text, workers: text, json: { type: "boolean" } },
      }).values;
    } catch (error) {
      return fail(error instanceof Error ? error.message : String(error));
    }
  };
  const integer = (name: string, text: string, low: number, high: number): number => {
    const value = Number(text);
    if (!/^\d+$/.test(text) || value < low || value > high) fail(`--${name} must be ${low} to ${high}`);
    return value;
  };
  const { seeds = "100", from = "1", workers = String(availableParallelism()), json = false } = parse();
  const first = integer("from", from, 0, MAX_SEED);
  const count = integer("seeds", seeds, 1, MAX_SEED - first + 1);
  return { first, count, threads: Math.min(count, integer("workers", workers, 1, MAX_WORKERS)), json };
}

/** Returns a line with the command that runs only this seed, with the sweep's other options. */
function formatRepeat<Run extends SeedRun>(
  { command, listRepeatOptions }: SeedSweep<Run>,
  seed: number,
): string {
  const sweep = [command, ...process.argv.slice(2), ...(listRepeatOptions?.(seed) ?? [])].join(" ");
  return `  to repeat it: npm run -s simulate -- ${sweep.replace(/ --(from|seeds)[ =]\d+/g, "")} --from ${seed} --seeds 1`;
}

/** Runs the seeds specified on the command line, and sets the exit status. */
export function runSeeds<Run extends SeedRun>(simulation: SeedSweep<Run>): void {
  const { first, count, threads, json } = readOptions(simulation.command, simulation.args);
  const start = performance.now();
  const secondsSince = () => Math.round((performance.now() - start) / 100) / 10;
  const totals: Record<string, number> = {};
  const wrong: { readonly seed: number; readonly line: string }[] = [];
  let slowest = { seed: first, seconds: 0 };
  let runs = 0;
  let isInterrupted = false;
  let nextSeed = first;
  const running = new Map<Worker, number>();

  const tally = (run: Run): void => {
    runs += 1;
    for (const [name, value] of Object.entries(simulation.counts(run)))
      totals[name] = (totals[name] ?? 0) + value;
    const { seed, seconds } = run;
    if (seconds > slowest.seconds) slowest = { seed, seconds: Math.round(seconds * 10) / 10 };
    const failure = simulation.describeFailure(run);
    if (failure === undefined) return;
    const line = `  seed ${seed} ${failure}\n${formatRepeat(simulation, seed)}`;
    wrong.push({ seed, line });
    process.stderr.write(`${line}\n`);
  };

  const finish = (): void => {
    clearInterval(progress);
    const seconds = secondsSince();
    wrong.sort((a, b) => a.seed - b.seed);
    if (json) {
      const seeds = wrong.map(({ seed }) => seed);
      console.log(
        JSON.stringify({ runs, ...totals, from: first, seconds, interrupted: isInterrupted, slowest, seeds }),
      );
    } else {
      console.log(`seeds ${first} to ${nextSeed - 1}, ${seconds} s${isInterrupted ? ", interrupted" : ""}`);
      console.log([["runs", runs], ...Object.entries(totals)].map((total) => total.join(" ")).join("  "));
      for (const { line } of wrong) console.log(line);
    }
    process.exitCode = isInterrupted ? 130 : wrong.length > 0 ? 1 : 0;
  };

  const feed = (worker: Worker): void => {
    if (nextSeed >= first + count || isInterrupted) {
      running.delete(worker);
      void worker.terminate();
      if (running.size === 0) finish();
      return;
    }
    running.set(worker, nextSeed);
    worker.postMessage(nextSeed++);
  };

  const progress = setInterval(() => {
    const slow = [...running.values()].join(", ");
    process.stderr.write(
      `${runs} of ${count} runs, ${secondsSince()} s; ${wrong.length} failed; current seeds: ${slow}\n`,
    );
  }, PROGRESS_MS);

  onStopSignal((again) => {
    if (again) process.exit(130);
    isInterrupted = true;
    for (const worker of running.keys()) void worker.terminate();
    finish();
  });

  for (let i = 0; i < threads; i++) {
    const worker = new Worker(simulation.worker);
    worker.on("message", (run: Run) => {
      tally(run);
      feed(worker);
    });
    worker.on("error", (error: Error) => {
      const seed = running.get(worker) ?? first;
      process.stderr.write(
        `${simulation.command}: seed ${seed} crashed: ${error.stack}\n${formatRepeat(simulation, seed)}\n`,
      );
      process.exit(1);
    });
    feed(worker);
  }
}
