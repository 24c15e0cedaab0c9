import type { SpawnOptionsWithoutStdio } from "node:child_process";
import { startShell } from "../../testkit/cli/mobilecoin.ts";
import type { RunningCommand } from "../../testkit/cli/running-command.ts";

/** A part of a deployment that can fail and recover. */
export interface Component {
  readonly name: string;
  /** Ends the component without a graceful shutdown. */
  kill(): Promise<void>;
  /** Suspends the component, which keeps its connections open but responds to nothing. */
  freeze(): void;
  /** Restarts the component after `kill`, or resumes it after `freeze`. */
  recover(): Promise<void>;
}

/** A `mobilecoin` server in its own process, with an admin port. */
export class ServerProcess implements Component, AsyncDisposable {
  readonly name: string;
  /** The server's command, which is also its Prometheus job. */
  readonly job: string;
  readonly adminUrl: string;
  readonly #line: string;
  readonly #shell: SpawnOptionsWithoutStdio;
  #running: RunningCommand | undefined;

  /** @param words The shell words that follow `mobilecoin`. */
  constructor(name: string, words: string, adminPort: number, shell: SpawnOptionsWithoutStdio) {
    this.name = name;
    this.job = words.split(" ", 1).join();
    this.adminUrl = `http://127.0.0.1:${adminPort}/`;
    this.#line = `exec mobilecoin ${words} --admin-listen-uri insecure-mca://127.0.0.1:${adminPort}/`;
    this.#shell = shell;
  }

  async start(): Promise<void> {
    this.#running = startShell(this.#line, this.#shell);
    // A server opens its admin port last.
    await this.#running.says(/insecure-mca:/);
  }

  async kill(): Promise<void> {
    await this.#running?.[Symbol.asyncDispose]();
    this.#running = undefined;
  }

  freeze(): void {
    this.#running?.kill("SIGSTOP");
  }

  async recover(): Promise<void> {
    if (this.#running === undefined) await this.start();
    else this.#running.kill("SIGCONT");
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.kill();
  }
}
