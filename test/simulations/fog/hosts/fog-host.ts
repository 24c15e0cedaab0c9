import { basename, join } from "node:path";
import { freePorts } from "../../../../packages/node/service/src/run/free-ports.ts";
import { startShell } from "../../../testkit/cli/mobilecoin.ts";
import type { RunningCommand } from "../../../testkit/cli/running-command.ts";
import { killProcessTree, listProcessTree, readCommandLine } from "../../../testkit/runs/process-tree.ts";
import type { Site } from "../failover/site.ts";
import { Link } from "./link.ts";

/** The TLS files in the site's directory. */
export const CERTIFICATE_FILE = "tls.pem";
export const KEY_FILE = "tls.key";

const EXIT_TIMEOUT_MS = 15_000;

type Links = Readonly<Record<"database" | "chain", Link>>;
type Ports = Readonly<Record<"listen" | "admin" | "peer", number>>;

/** One host's directory and its `mobilecoin fog run` process. */
export class FogHost implements AsyncDisposable {
  /** The name of the host's directory. */
  readonly name: string;
  readonly ports: Ports;
  readonly links: Links;
  readonly #site: Site;
  #supervisor: RunningCommand | undefined;

  private constructor(site: Site, name: string, ports: Ports, links: Links) {
    this.links = links;
    this.name = name;
    this.ports = ports;
    this.#site = site;
  }

  static async create(site: Site, name: string, archivePort: number): Promise<FogHost> {
    const database = site.adopt(await Link.open(join(site.postgres.socketDirectory, ".s.PGSQL.5432")));
    const chain = site.adopt(await Link.open(archivePort));
    const [listen = 0, admin = 0, peer = 0] = await freePorts(3);
    return site.adopt(new FogHost(site, name, { listen, admin, peer }, { database, chain }));
  }

  /** Runs `fog init` or `fog join` with this host's ports. */
  async setUp(words: string): Promise<void> {
    const { listen, admin, peer } = this.ports;
    const addresses = `--listen 127.0.0.1:${listen} --admin 127.0.0.1:${admin} --peer-address 127.0.0.1:${peer}`;
    const { database, chain } = this.links;
    const url = `postgres://postgres@127.0.0.1:${database.port}/${basename(this.#site.shell.cwd)}?sslmode=disable`;
    await this.complete(
      `${words} --database '${url}' --archives http://127.0.0.1:${chain.port}/ ${addresses}`,
    );
  }

  /** Runs a `fog` command without a terminal, and returns its output. @throws Error if it exits with another status */
  async complete(words: string, expected = 0): Promise<string> {
    const site = this.#site;
    const { cwd, env } = site.shell;
    const line = `mobilecoin fog ${words} --dir ${this.name}`;
    const shell = { cwd, env: { ...env, NODE_EXTRA_CA_CERTS: join(cwd, CERTIFICATE_FILE) } };
    const { status, out, err } = await site.waitForExit(line, site.adopt(startShell(`exec ${line}`, shell)));
    if (status !== expected)
      throw new Error(`${line}: expected status ${expected}, got ${status}:\n${out}${err}`);
    return out;
  }

  /** Returns the HTTP status of `/health`. */
  async checkHealth(): Promise<number> {
    const response = await fetch(`https://localhost:${this.ports.listen}/health`);
    await response.text();
    return response.status;
  }

  async waitForHealth(status: number): Promise<void> {
    await this.#site.waitFor(
      `/health on host ${this.name} to return ${status}`,
      async () => (await this.checkHealth()) === status,
    );
  }

  start(): void {
    this.#supervisor = startShell(`exec mobilecoin fog run --dir ${this.name}`, this.#site.shell);
  }

  /** Stops the host with SIGTERM, as systemd does, and checks that it exits normally. */
  async stop(): Promise<void> {
    const supervisor = this.#supervisor;
    if (supervisor?.pid === undefined) throw new Error(`host ${this.name} is not running`);
    process.kill(supervisor.pid, "SIGTERM");
    const { status } = await this.#site.waitForExit(`host ${this.name}`, supervisor);
    this.#site.expect(`the exit status of host ${this.name}`, String(status), "0");
  }

  /** Returns the output since the last start. */
  readLog(): string {
    return this.#supervisor?.readLog() ?? "";
  }

  async waitForLog(pattern: RegExp): Promise<void> {
    await this.#site.waitFor(`host ${this.name} to print ${pattern}`, () => {
      if (this.listProcesses().length === 0) throw new Error(`host ${this.name} has exited`);
      return pattern.test(this.readLog());
    });
  }

  waitUntilReady(): Promise<void> {
    return this.waitForLog(/^Fog is ready/m);
  }

  /** Returns the ids of the supervisor and its descendants, or none if it has exited. */
  listProcesses(): number[] {
    const pid = this.#supervisor?.pid;
    return pid === undefined ? [] : listProcessTree(pid);
  }

  /** Kills the supervisor or a part with SIGKILL, and checks that its descendants exit. Returns the ids of them all. */
  async kill(part?: string): Promise<number[]> {
    const words = part === undefined ? "fog run" : `fog part ${part}`;
    const root = this.listProcesses().find((pid) => readCommandLine(pid).includes(words));
    if (root === undefined) throw new Error(`host ${this.name} is not running ${words}`);
    const tree = listProcessTree(root);
    const hasEnclave = tree.some((pid) => readCommandLine(pid).includes("enclave"));
    this.#site.expect(`${words} has an enclave process`, hasEnclave, true);
    process.kill(root, "SIGKILL");

    const listSurvivors = () => tree.filter((pid) => readCommandLine(pid) !== "");
    const deadline = performance.now() + EXIT_TIMEOUT_MS;
    while (listSurvivors().length > 0 && performance.now() < deadline) await this.#site.pause(20);
    const survivors = listSurvivors();
    const commands = survivors.map(readCommandLine);
    survivors.forEach(killProcessTree);
    if (survivors.length > 0) throw new Error(`these processes outlived ${words}:\n${commands.join("\n")}`);
    return tree;
  }

  async [Symbol.asyncDispose](): Promise<void> {
    this.listProcesses().forEach(killProcessTree);
  }
}
