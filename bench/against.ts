import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { otherCommit } from "../test/testkit/commits/other-commit.ts";
import type { Answer, Question } from "./contestant.ts";
import type { MeasureOptions } from "./harness.ts";

export interface AgainstResult {
  readonly name: string;
  readonly microseconds: number;
  /** The cost in this commit divided by the cost in the other commit, from alternating rounds. */
  readonly cost: number;
}

/**
 * Measures each case in this commit and in another, alternating between two processes. Skips cases that the other
 * commit lacks.
 */
export async function measureAgainst(
  revision: string,
  names: readonly string[],
  { rounds, roundMilliseconds }: MeasureOptions,
): Promise<AgainstResult[]> {
  const other = otherCommit(revision);
  await using ours = await Contestant.start(process.execPath, here("contestant.ts"));
  await using theirs = await Contestant.start(other.node, other.lend("bench/contestant.ts", "bench"));
  const results: AgainstResult[] = [];
  for (const name of names) {
    process.stderr.write(`${name} ...\n`);
    let best: readonly [number, number] = [Number.POSITIVE_INFINITY, Number.POSITIVE_INFINITY];
    // The first round warms the code up.
    for (let round = 0; round <= rounds; round++) {
      const question = { name, milliseconds: roundMilliseconds };
      const their = await theirs.ask(question);
      const our = await ours.ask(question);
      if (their === undefined || our === undefined) break;
      if (round > 0) best = [Math.min(best[0], our), Math.min(best[1], their)];
    }
    const [our, their] = best;
    if (Number.isFinite(our)) {
      results.push({ name, microseconds: our * 1e6, cost: Number((our / their).toPrecision(3)) });
    }
  }
  return results;
}

function here(name: string): string {
  return join(fileURLToPath(new URL(".", import.meta.url)), name);
}

class Contestant implements AsyncDisposable {
  readonly #process: ChildProcess;
  readonly #ended: Promise<unknown>;

  private constructor(process: ChildProcess) {
    this.#process = process;
    this.#ended = once(process, "exit");
  }

  static async start(node: string, program: string): Promise<Contestant> {
    const contestant = new Contestant(
      spawn(node, [program], { stdio: ["ignore", "inherit", "inherit", "ipc"] }),
    );
    await contestant.#respond();
    return contestant;
  }

  ask(question: Question): Promise<number | undefined> {
    this.#process.send(question);
    return this.#respond();
  }

  async #respond(): Promise<number | undefined> {
    const [response] = (await Promise.race([
      once(this.#process, "message"),
      this.#ended.then(() => {
        throw new Error("a benchmark process exited unexpectedly; see its output above");
      }),
    ])) as [Answer];
    return response.seconds;
  }

  async [Symbol.asyncDispose](): Promise<void> {
    this.#process.kill();
    await this.#ended;
  }
}
