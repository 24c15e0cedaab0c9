import { spawnSync } from "node:child_process";
import { cpSync, globSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";

const DEPLOY = join(import.meta.dirname, "../../../deploy");
const SYSTEM_PATHS =
  /(?<![\w.}])\/(etc|opt|mnt|run|var\/lib|var\/log|var\/run|usr\/lib\/x86_64-linux-gnu)\//g;

/** Runs the scripts in `deploy/fog` with their system paths in a temporary directory, and with stand-ins for programs. */
export class ScriptedMachine implements Disposable {
  readonly root: string = mkdtempSync(join(tmpdir(), "fog-machine-"));

  /** Creates a machine with a shell script for each stand-in. */
  constructor(standIns: Readonly<Record<string, string>>) {
    cpSync(DEPLOY, this.locate("deploy"), { recursive: true });
    for (const file of globSync("deploy/fog/*.{sh,cron}", { cwd: this.root }))
      this.write(file, this.read(file).replaceAll(SYSTEM_PATHS, `${this.root}/$1/`));
    mkdirSync(this.locate("home"));

    // Flushing the disk would wait for the writes of other tests.
    const programs = { sync: ":", mv: 'PATH=$SYSTEM_PATH exec mv "$@"', ...standIns };
    for (const [name, body] of Object.entries(programs)) {
      const log = `echo "${name} $*" >>"$ROOT/calls"`;
      const crash = '[ "$(wc -l <"$ROOT/calls")" != "$CRASH_AT" ] || { kill -KILL $PPID; exit 1; }';
      this.write(`bin/${name}`, `#!/bin/sh\n${log}\n${crash}\n${body}\n`, 0o755);
    }
  }

  locate(path: string): string {
    return join(this.root, path);
  }

  read(path: string): string {
    return readFileSync(this.locate(path), "utf8");
  }

  write(path: string, text: string, mode = 0o644): void {
    mkdirSync(dirname(this.locate(path)), { recursive: true });
    writeFileSync(this.locate(path), text, { mode });
  }

  /** Returns the contents of the files below a directory by their relative paths, with the machine's root removed. */
  readTree(directory: string): Record<string, string> {
    const { stdout } = spawnSync("find", [this.locate(directory), "-type", "f", "-printf", "%P\n"]);
    const paths = String(stdout).split("\n").filter(Boolean);
    return Object.fromEntries(
      paths.map((path) => [path, this.read(join(directory, path)).replaceAll(this.root, "")]),
    );
  }

  /** Runs a shell, and returns its outcome with the calls to stand-ins. The call with the number `CRASH_AT` kills it. */
  run(words: readonly string[], variables: Readonly<Record<string, string>> = {}) {
    this.write("calls", "");
    const env = {
      ROOT: this.root,
      HOME: this.locate("home"),
      PATH: `${this.locate("bin")}:${process.env.PATH}`,
      SYSTEM_PATH: process.env.PATH,
      ...variables,
    };
    const { status, stdout, stderr } = spawnSync("sh", words, { cwd: this.root, env, encoding: "utf8" });
    return { status, stdout, stderr, calls: this.read("calls").split("\n").filter(Boolean) };
  }

  [Symbol.dispose](): void {
    rmSync(this.root, { recursive: true });
  }
}
