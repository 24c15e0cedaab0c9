import { execFileSync } from "node:child_process";
import { mkdirSync, mkdtempSync, rmSync } from "node:fs";
import { join } from "node:path";
import { reasonOf } from "@mobilecoin-ts/runtime";
import { eventually } from "../../../testkit/time/wait-until.ts";
import { LOGS } from "../paths.ts";
import { Network } from "./network.ts";

/** The time after which a check counts as hung. It allows for a machine that is heavily overloaded. */
const CHECK_TIMEOUT_MINUTES = 15;
const RETRY_MS = 500;

/** The checks of a scenario, in order. Each has a title and a function that throws if the check fails. */
export type Checks = Iterable<readonly [title: string, run: () => unknown]>;

/** The files, network and failure state that all processes of one scenario share. */
export class Sandbox {
  /** The directory with the deployment files under test. */
  readonly deploy: string;
  readonly logs: string;
  readonly network: Network;
  readonly #directory: string;
  readonly #failure = Promise.withResolvers<never>();
  /** The last error of each pending `eventually` call. */
  readonly #waiting = new Map<symbol, string>();

  constructor(scenario: string, deploy: string, directory: string) {
    this.deploy = deploy;
    this.#directory = directory;
    this.logs = join(LOGS, scenario);
    rmSync(this.logs, { recursive: true, force: true });
    mkdirSync(this.logs, { recursive: true });
    execFileSync("mount", ["--types", "tmpfs", "sandbox", directory]);
    this.network = new Network(join(directory, "hosts"));
  }

  newDirectory(): string {
    return mkdtempSync(join(this.#directory, "directory-"));
  }

  /** Fails the current check, for example because a server has exited. */
  fail(error: unknown): void {
    this.#failure.reject(error);
  }

  progress(text: string): void {
    process.stdout.write(`  ${Math.round(process.uptime())} s: ${text}\n`);
  }

  /** Runs a check, and returns its result. Throws if the check throws or hangs, or if `fail` is called. */
  async supervise<T>(run: () => T | Promise<T>): Promise<T> {
    const timer = setTimeout(() => {
      const reasons = [`timed out after ${CHECK_TIMEOUT_MINUTES} minutes`, ...this.#waiting.values()];
      this.fail(new Error(reasons.join("\n")));
    }, CHECK_TIMEOUT_MINUTES * 60_000);
    return await Promise.race([this.#failure.promise, run()]).finally(() => clearTimeout(timer));
  }

  /** Retries a function until it no longer throws, and returns its result. Reports a long wait with its last error. */
  eventually<T>(attempt: () => T | Promise<T>): Promise<T> {
    const id = Symbol();
    let failures = 0;
    const reportedAttempt = async (): Promise<T> => {
      try {
        return await attempt();
      } catch (error) {
        this.#waiting.set(id, reasonOf(error));
        if (++failures % 120 === 0) this.progress(`still waiting: ${reasonOf(error)}`);
        throw error;
      }
    };
    return eventually(reportedAttempt, { intervalMs: RETRY_MS }).finally(() => this.#waiting.delete(id));
  }
}
