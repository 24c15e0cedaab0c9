import { resolve } from "node:path";
import { pathToFileURL } from "node:url";
import type { RunResult } from "./messages.ts";
import type { Mutant } from "./mutants.ts";
import type { TestProcess } from "./test-process.ts";

export type Outcome = "killed" | "timed out" | "survived" | "not covered" | "undecided";

interface TestFile {
  readonly path: string;
  readonly baseline: RunResult;
  /** Whether a test fails if the others are skipped. If so, the file always runs whole. */
  hasDependentTests: boolean;
}

type Test = RunResult["tests"][number] & {
  readonly file: TestFile;
  readonly killed: Mutant[];
};

/** The factor by which the number of tests grows in each round. The first round runs only the most promising test. */
const ROUND_GROWTH = 5;
/** The distance within which mutants are likely to be killed by the same test. */
const NEARBY_LINES = 8;

/** Selects the tests that cover each mutant, and runs them until one fails. */
export class MutantTester {
  readonly #process: TestProcess;
  readonly #tests: Test[] = [];
  readonly #mutants: readonly Mutant[];
  /** The number of tests that execute each mutant, keyed by mutant id. */
  readonly #testCounts = new Map<string, number>();

  constructor(process: TestProcess, mutants: readonly Mutant[]) {
    this.#mutants = mutants;
    this.#process = process;
  }

  /** Runs a test file without mutants to measure its coverage. Throws if it fails. */
  async addTestFile(path: string): Promise<void> {
    const file = { path, baseline: await this.#runBaseline(path), hasDependentTests: false };
    this.#tests.push(...file.baseline.tests.map((test) => ({ ...test, file, killed: [] })));
    for (const id of file.baseline.tests.flatMap(({ hits }) => Object.keys(hits))) {
      this.#testCounts.set(id, (this.#testCounts.get(id) ?? 0) + 1);
    }
  }

  /** Returns a mutant's outcome after running at most `maxTests` of the tests that cover it. */
  async test(mutant: Mutant, maxTests: number): Promise<Outcome> {
    const covering = this.#rankCoveringTests(mutant);
    if (covering.length === 0) return "not covered";
    const queue = covering.slice(0, maxTests);
    for (let size = 1; queue.length > 0; size *= ROUND_GROWTH) {
      for (const [file, tests] of Map.groupBy(queue.splice(0, size), (test) => test.file)) {
        const outcome = await this.#runTests(mutant, file, tests);
        if (outcome !== "survived") return outcome;
      }
    }
    return covering.length > maxTests ? "undecided" : "survived";
  }

  /**
   * Returns the tests that execute a mutant, most promising first. A test ranks higher if it is quick, is named after
   * the mutated file, has killed a nearby mutant, or reaches nearby code that few others reach, such as a `throw`.
   */
  #rankCoveringTests({ id, file, line }: Mutant): Test[] {
    const weigh = (other: Mutant | undefined) =>
      other?.file === file ? 1 / (1 + Math.abs(other.line - line)) : 0;
    const nearby = this.#mutants.filter((other) => weigh(other) > 1 / NEARBY_LINES);
    const stem = resolve(file).replace(/\.ts$/, "");
    return this.#tests
      .filter((test) => id in test.hits || id in test.file.baseline.setupHits)
      .map((test) => {
        const reached = nearby.filter((other) => other.id in test.hits);
        const rarity = Math.max(
          0.001,
          ...reached.map((other) => weigh(other) / this.#testCounts.get(other.id)!),
        );
        const relevance =
          (rarity + weigh(test.killed.at(-1))) * (resolve(test.file.path).startsWith(stem) ? 3 : 1);
        return { test, priority: relevance / Math.sqrt(test.milliseconds + 20) };
      })
      .sort((a, b) => b.priority - a.priority)
      .map(({ test }) => test);
  }

  async #runTests(mutant: Mutant, file: TestFile, tests: readonly Test[]): Promise<Outcome> {
    const { id } = mutant;
    const { path, baseline, hasDependentTests } = file;
    const hits = baseline.tests.reduce(
      (sum, test) => sum + (test.hits[id] ?? 0),
      baseline.setupHits[id] ?? 0,
    );
    const result = await this.#process.run(
      {
        file: path,
        tests: hasDependentTests ? undefined : tests.map(({ position }) => position),
        mutant: { ...mutant, url: pathToFileURL(mutant.file).href, hitLimit: 10_000 + 100 * hits },
      },
      15_000 + 3 * baseline.milliseconds,
    );
    if (result === undefined) return "timed out";
    const { failure } = result;
    if (failure === undefined) return "survived";
    const killer = tests.find(({ position }) => position === failure.position);
    if (killer?.killed.length === 0 && !hasDependentTests && !(await this.#passesAlone(killer))) {
      file.hasDependentTests = true;
      this.#process.stop();
      await this.#runBaseline(path);
      return this.#runTests(mutant, file, tests);
    }
    killer?.killed.push(mutant);
    return "killed";
  }

  async #passesAlone({ file, position }: Test): Promise<boolean> {
    const result = await this.#process.run({ file: file.path, tests: [position] });
    return result !== undefined && result.failure === undefined;
  }

  async #runBaseline(file: string): Promise<RunResult> {
    const result = await this.#process.run({ file });
    if (result !== undefined && result.failure === undefined) return result;
    const reason = result?.failure?.message ?? `${file} timed out or crashed`;
    throw new Error(`a test fails without mutants; fix it, or select others with --tests\n${reason}`);
  }
}
