import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { once } from "node:events";
import { closeSync, openSync, readFileSync } from "node:fs";
import { join } from "node:path";
import type { Site } from "./site.ts";

const LOG_LINES_IN_ERRORS = 12;

/** A variable without a value is set to true. */
type Variable =
  | "fog_create"
  | "fog_rebuild"
  | "fog_move_database"
  | "fog_switch_enclaves"
  | "fog_old_machines_are_off"
  | `fog_continue_on=${"first" | "second"}`;

/** Runs the release's playbook as an operator does, and logs each run. */
export class Ansible {
  /** The log files of all runs so far. */
  readonly logs: string[] = [];
  readonly #site: Site;
  readonly #directory: string;

  /** @param directory The directory for the logs. */
  constructor(site: Site, directory: string) {
    this.#site = site;
    this.#directory = directory;
  }

  /** Runs the playbook with the variables, and returns the number of changes. Throws if it fails. */
  async complete(...variables: Variable[]): Promise<number> {
    const { status, changes, ending } = await this.#run(variables);
    assert.equal(status, 0, `the playbook failed:\n${ending}`);
    return changes;
  }

  /** Runs the playbook with the variables. Throws unless it fails with `message`, and reports no change. */
  async expectRejection(message: string, ...variables: Variable[]): Promise<void> {
    const { status, output, changes, ending } = await this.#run(variables);
    assert.notEqual(status, 0, `expected the playbook to fail:\n${ending}`);
    // A verbose run also prints the problems of the checks that pass, but not as messages.
    const messages = output.match(/"msg": ".*/g) ?? [];
    assert.ok(
      messages.some((text) => text.includes(message)),
      `expected a failure with "${message}":\n${ending}`,
    );
    assert.equal(changes, 0, `expected no change:\n${ending}`);
  }

  async #run(variables: readonly Variable[]) {
    const log = join(this.#directory, `ansible-${this.logs.length + 1}.log`);
    this.logs.push(log);
    const words = ["-i", "inventory.yaml", "package/deploy/fog/playbook.yaml"];
    // These flags print every result and every changed file, in which a secret could appear.
    const flags = [
      "--verbose",
      "--diff",
      ...variables.flatMap((name) => ["-e", name.includes("=") ? name : `${name}=true`]),
    ];
    const file = openSync(log, "w");
    const child = spawn("ansible-playbook", [...words, ...flags], {
      cwd: this.#site.directory,
      env: { PATH: process.env.PATH, ...this.#site.environment },
      stdio: ["ignore", file, file],
    });
    closeSync(file);
    const [status] = await once(child, "close");

    const output = readFileSync(log, "utf8");
    const ending = [...output.trimEnd().split("\n").slice(-LOG_LINES_IN_ERRORS), `See ${log}`].join("\n");
    const recaps = [...output.matchAll(/^(?:first|second) +: ok=\d+ +changed=(\d+)/gm)];
    assert.equal(recaps.length, 2, `expected a recap for both machines:\n${ending}`);
    const changes = recaps.reduce((sum, [, count]) => sum + Number(count), 0);
    return { status, output, changes, ending };
  }
}
