import { type ChildProcess, spawn } from "node:child_process";
import { chmodSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { expect } from "vitest";

/** A checkout of this repository, and the Node.js that runs it. */
export interface Release {
  readonly directory: string;
  readonly node: string;
}

const CURRENT: Release = {
  directory: fileURLToPath(new URL("../../..", import.meta.url)),
  node: process.execPath,
};

/** Without this cache, every command would strip the types from its sources and compile them again. */
const NODE_COMPILE_CACHE = process.env.NODE_COMPILE_CACHE ?? join(CURRENT.directory, ".state/compile-cache");

export interface Step {
  /** Whether the commands keep running, as if in a separate terminal. */
  readonly isServer: boolean;
  readonly commands: string;
  /** The output that shows that a server has started. The default is its Ctrl-C hint. */
  readonly started?: string;
}

/** Returns the shell blocks of the Markdown file at `page`, in order. */
export function stepsOf(page: string): Step[] {
  return parseSteps(readFileSync(page, "utf8"));
}

/** Returns the shell blocks of a Markdown string, in order. */
export function parseSteps(markdown: string): Step[] {
  const blocks = markdown.matchAll(/^( *)```sh( server)?\n([\s\S]*?)^ *```$/gm);
  return [...blocks].map(([, indent = "", kind, commands = ""]) => ({
    isServer: kind !== undefined,
    commands: commands.replaceAll(new RegExp(`^${indent}`, "gm"), ""),
  }));
}

/** A shell that keeps its variables and background jobs between steps. */
export class Terminal {
  readonly #shell: ChildProcess;
  #output = "";
  #steps = 0;

  constructor(directory: string, env: NodeJS.ProcessEnv) {
    this.#shell = spawn("bash", ["-E", "-o", "pipefail"], {
      cwd: directory,
      env: { NODE_COMPILE_CACHE, ...env },
      detached: true,
    });
    const take = (text: string) => {
      this.#output += text;
    };
    this.#shell.stdout?.setEncoding("utf8").on("data", take);
    this.#shell.stderr?.setEncoding("utf8").on("data", take);
    // An unset variable under `set -u` exits the shell without running the trap.
    this.#shell.on("exit", () => take("@@ failed: the shell exited\n"));
    this.#write(`trap 'echo "@@ failed: $BASH_COMMAND"' ERR`);
    // An interrupted test never calls `close`, and Ctrl-C does not reach a detached shell. Its input closes, however.
    this.#write("trap 'kill -KILL -- -$$' EXIT");
  }

  /** The output of the latest step. */
  get output(): string {
    return this.#output.replace(`@@ step ${this.#steps}\n`, "");
  }

  #write(text: string): void {
    this.#shell.stdin?.write(`${text}\n`);
  }

  /** Runs a step to completion, or until it is ready if it is a server. Fails if any command fails. */
  async run({ isServer, commands, started = "Ctrl-C" }: Step): Promise<void> {
    this.#output = "";
    const end = `@@ step ${++this.#steps}`;
    this.#write(isServer ? `( ${commands} ) &` : `${commands}\necho "${end}"`);
    await expect
      .poll(() => this.#output)
      .toMatch(new RegExp(isServer ? `${started}|error:|unbound variable` : `${end}|@@ failed`));
    expect(this.#output).not.toMatch(/@@ failed|error:|unbound variable/);
  }

  /** Kills the shell and its background jobs. */
  close(): void {
    const { pid } = this.#shell;
    try {
      if (pid !== undefined) process.kill(-pid, "SIGKILL");
    } catch (error) {
      // The process group no longer exists if the shell has exited without background jobs.
      if (!(error instanceof Error && "code" in error && error.code === "ESRCH")) throw error;
    }
  }
}

/** Installs or replaces a `mobilecoin` wrapper script and returns a `PATH` that includes it. */
export function installCommand(directory: string, release: Release = CURRENT): string {
  const main = join(release.directory, "apps/cli/src/main.ts");
  const programs = join(directory, "bin");
  mkdirSync(programs, { recursive: true });
  const command = join(programs, "mobilecoin");
  writeFileSync(command, `#!/bin/sh\nexec '${release.node}' '${main}' "$@"\n`);
  chmodSync(command, 0o755);
  return `${programs}:${process.env.PATH}`;
}
