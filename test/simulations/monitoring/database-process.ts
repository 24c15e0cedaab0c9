import { readFileSync } from "node:fs";
import { join } from "node:path";
import { temporaryPostgres } from "../../testkit/postgres/temporary-postgres.ts";
import { listProcessTree } from "../../testkit/runs/process-tree.ts";
import type { Component } from "./server-process.ts";

/** A temporary PostgreSQL server that can be stopped or suspended. */
export class DatabaseProcess implements Component, Disposable {
  readonly name = "database";
  readonly #postgres = temporaryPostgres(undefined, { settings: ["fsync = off"] });
  readonly url: string = this.#postgres.url;
  readonly socketDirectory: string = this.#postgres.socketDirectory;
  #frozen: number[] = [];

  async kill(): Promise<void> {
    this.#postgres.stop();
  }

  freeze(): void {
    const pidFile = join(this.#postgres.socketDirectory, "data/postmaster.pid");
    const postmaster = Number.parseInt(readFileSync(pidFile, "utf8"), 10);
    // A suspended postmaster neither starts nor reaps a backend, so the list stays valid.
    process.kill(postmaster, "SIGSTOP");
    this.#frozen = listProcessTree(postmaster);
    for (const pid of this.#frozen) process.kill(pid, "SIGSTOP");
  }

  async recover(): Promise<void> {
    if (this.#frozen.length === 0) this.#postgres.start();
    else this.#resume();
  }

  #resume(): void {
    for (const pid of this.#frozen.splice(0).reverse()) process.kill(pid, "SIGCONT");
  }

  [Symbol.dispose](): void {
    this.#resume();
    this.#postgres[Symbol.dispose]();
  }
}
