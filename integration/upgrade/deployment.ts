/** Runs pages of the operator manual on free ports, with each server as a unit that the pages control with `systemctl`. */
import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { freePorts } from "../../packages/devnet/src/ports.ts";
import { installCommand, type Release, type Step, Terminal } from "../../testkit/cli/terminal.ts";

/** The manual uses the ports from 4600 to 4799. */
const MANUAL_PORTS = { first: 4600, count: 200, pattern: /\b4[67]\d\d\b/g };

/** A replacement for `systemctl start`, `stop` and `restart`. A start fails if the server exits before it is running. */
const SYSTEMCTL = `systemctl() {
  local action=$1 unit; shift
  if [ $action != start ]; then
    for unit; do kill $(< units/$unit.pid) || return; done
    for unit; do wait $(< units/$unit.pid) || return; cat units/$unit.log >> units/$unit.earlier.log; done
  fi
  if [ $action = stop ]; then return; fi
  for unit; do : > units/$unit.log; bash units/$unit >> units/$unit.log 2>&1 < /dev/null & echo $! > units/$unit.pid; done
  for unit; do
    until grep -qE 'Ctrl-C|waiting for the lease' units/$unit.log; do
      kill -0 $(< units/$unit.pid) 2> /dev/null || { tail -n 3 units/$unit.log; return 1; }
      sleep 0.2
    done
  done
}`;

/** A replacement for `journalctl --unit UNIT --since TIME`. It prints the whole log of the unit's latest run. */
const JOURNALCTL = "journalctl() { cat units/$2.log; }";

/** The instance names that the manual uses. `#` is the server's number. */
const INSTANCES: Readonly<Record<string, string>> = {
  "consensus-node": "node#",
  "ledger-distribution": "node#",
  "fog-ingest-server": "ingest#",
  "wallet-service": "wallet#",
  watcher: "watcher",
};

export class Deployment implements Disposable {
  readonly directory: string;
  readonly #terminal: Terminal;
  readonly #ports: readonly number[];
  readonly #counts = new Map<string, number>();

  private constructor(directory: string, terminal: Terminal, ports: readonly number[]) {
    this.directory = directory;
    this.#terminal = terminal;
    this.#ports = ports;
  }

  static async create(directory: string, release: Release, env: NodeJS.ProcessEnv): Promise<Deployment> {
    mkdirSync(join(directory, "units"), { recursive: true });
    const ports = await freePorts(MANUAL_PORTS.count);
    const terminal = new Terminal(directory, { ...env, PATH: installCommand(directory, release) });
    const deployment = new Deployment(directory, terminal, ports);
    await deployment.shell(`${SYSTEMCTL}\n${JOURNALCTL}`);
    return deployment;
  }

  /** Replaces the manual's ports, including those that a loop over the three nodes writes as `470$N`. */
  mapPorts(text: string): string {
    return text
      .replace(/\b(47\d)\$N/g, (_, prefix) => `$((N == 1 ? ${prefix}1 : N == 2 ? ${prefix}2 : ${prefix}3))`)
      .replace(MANUAL_PORTS.pattern, (port) => String(this.#ports[Number(port) - MANUAL_PORTS.first]));
  }

  shell(commands: string): Promise<void> {
    return this.#terminal.run({ isServer: false, commands: this.mapPorts(commands) });
  }

  /** Runs a step. A server step becomes a unit, or one unit per node if it is a loop. */
  run({ isServer, commands }: Step): Promise<void> {
    if (!isServer) return this.shell(commands);
    const [, body] = /^for N in 1 2 3; do (.*) & done/.exec(commands) ?? [];
    const scripts = body === undefined ? [commands] : [1, 2, 3].map((node) => `N=${node}\n${body}`);
    return this.shell(`systemctl start ${scripts.map((script) => this.#addUnit(script)).join(" ")}`);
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
    this.#terminal.close();
  }
}
