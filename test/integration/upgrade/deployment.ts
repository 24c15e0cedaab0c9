/** Runs pages of the operator manual on free ports, with each server as a unit that the pages control with `systemctl`. */
import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { freePorts } from "../../../packages/node/service/src/run/free-ports.ts";
import { Operator, type Procedure } from "../../testkit/cli/procedure.ts";
import { installCommand, type Release, type Step, Terminal } from "../../testkit/cli/terminal.ts";

/** The manual uses the ports from 4600 to 4799. */
const MANUAL_PORTS = { first: 4600, count: 200, pattern: /\b4[67]\d\d\b/g };

/** A replacement for `systemctl start`, `stop` and `restart`. A start fails if the server exits before it is running. */
const SYSTEMCTL = `action=$1; shift
cd units
if [ $action = is-active ]; then kill -0 $(< $1.pid); exit; fi
if [ $action != start ]; then
  for unit; do kill $(< $unit.pid) || exit; done
  for unit; do
    until [ -s $unit.status ]; do sleep 0.1; done
    [ $(< $unit.status) = 0 ] || exit
    cat $unit.log >> $unit.earlier.log
  done
fi
if [ $action = stop ]; then exit 0; fi
for unit; do
  : > $unit.log; : > $unit.status
  (
    env -i bash -c "cd ..; source units/$unit.env; source units/$unit" & echo $! > $unit.pid
    wait $!; echo $? > $unit.status
  ) >> $unit.log 2>&1 < /dev/null &
done
for unit; do
  until grep -qE 'Ctrl-C|waiting for the lease' $unit.log; do
    if [ -s $unit.status ]; then tail -n 3 $unit.log; exit 1; fi
    sleep 0.2
  done
done`;

/** A replacement for `journalctl --unit UNIT --since TIME`. It prints the whole log of the unit's latest run. */
const JOURNALCTL = "cat units/$2.log";

/** The units' instance names. `#` is the server's number. */
const INSTANCES: Readonly<Record<string, string>> = {
  "consensus-node": "node#",
  "ledger-distribution": "node#",
  "fog-ingest-server": "ingest#",
  "wallet-service": "wallet#",
  watcher: "watcher",
};

export class Deployment implements Disposable {
  readonly directory: string;
  readonly #operator: Operator;
  readonly #terminal: Terminal;
  readonly #ports: readonly number[];
  readonly #counts = new Map<string, number>();

  private constructor(directory: string, env: NodeJS.ProcessEnv, ports: readonly number[]) {
    this.directory = directory;
    this.#operator = new Operator(directory, { PATH: env.PATH });
    this.#terminal = new Terminal(directory, env);
    this.#ports = ports;
  }

  static async create(directory: string, release: Release, env: NodeJS.ProcessEnv): Promise<Deployment> {
    mkdirSync(join(directory, "units"), { recursive: true });
    const ports = await freePorts(MANUAL_PORTS.count);
    const PATH = installCommand(directory, release);
    for (const [name, script] of Object.entries({ systemctl: SYSTEMCTL, journalctl: JOURNALCTL }))
      writeFileSync(join(directory, "bin", name), `#!/bin/bash\n${script}\n`, { mode: 0o755 });
    return new Deployment(directory, { ...env, PATH }, ports);
  }

  /** Runs a procedure in a new `set -eu` shell that has only its inputs, and returns the last step's output. */
  async follow(procedure: Procedure, inputs: Readonly<Record<string, string>>): Promise<string> {
    return (await this.#operator.follow(procedure, inputs)).output;
  }

  /** Replaces the manual's ports, including those that a loop over the four nodes writes as `470$N` or `471{1,2,3,4}`. */
  mapPorts(text: string): string {
    return text
      .replace(/\S*471\{1,2,3,4\}\S*/g, (word) =>
        [1, 2, 3, 4].map((node) => word.replace(/\{.*\}/, `${node}`)).join(" "),
      )
      .replace(
        /\b(47\d)\$N/g,
        (_, prefix) => `$((N == 1 ? ${prefix}1 : N == 2 ? ${prefix}2 : N == 3 ? ${prefix}3 : ${prefix}4))`,
      )
      .replace(MANUAL_PORTS.pattern, (port) => String(this.#ports[Number(port) - MANUAL_PORTS.first]));
  }

  shell(commands: string): Promise<void> {
    return this.#terminal.run({ isServer: false, commands: this.mapPorts(commands) });
  }

  /** Runs a step. A server step becomes a unit with the shell's variables, or one unit per node if it is a loop. */
  run({ isServer, commands }: Step): Promise<void> {
    if (!isServer) return this.shell(commands);
    const [, body] = /^for N in 1 2 3 4; do (.*) & done/.exec(commands) ?? [];
    const scripts = body === undefined ? [commands] : [1, 2, 3, 4].map((node) => `N=${node}\n${body}`);
    const units = scripts.map((script) => this.#addUnit(script)).join(" ");
    return this.shell(`for UNIT in ${units}; do export -p > units/$UNIT.env; done\nsystemctl start ${units}`);
  }

  #addUnit(script: string): string {
    const [, program] = /^mobilecoin (\S+)/m.exec(script) ?? [];
    if (program === undefined) throw new Error(`expected a mobilecoin command, got: ${script}`);
    const count = (this.#counts.get(program) ?? 0) + 1;
    this.#counts.set(program, count);
    const unit = `mobilecoin-${program}@${(INSTANCES[program] ?? "fog").replace("#", String(count))}`;
    writeFileSync(
      join(this.directory, "units", unit),
      this.mapPorts(script).replace(/^mobilecoin /m, "exec $&"),
    );
    return unit;
  }

  [Symbol.dispose](): void {
    this.#operator[Symbol.dispose]();
    this.#terminal.close();
  }
}
