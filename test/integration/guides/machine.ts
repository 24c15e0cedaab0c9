import { mkdirSync, mkdtempDisposableSync, readFileSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect } from "vitest";
import { freePorts } from "../../../packages/node/service/src/run/free-ports.ts";
import { installCommand, Terminal } from "../../testkit/cli/terminal.ts";

const API_KEY = "a1".repeat(32);
const PASSPHRASE = "b2".repeat(32);

/** Returns all code blocks of a page in `docs`. Fails unless they have exactly these languages, so that no new block goes untested. */
export function readBlocks<const Languages extends readonly string[]>(page: string, languages: Languages) {
  const text = readFileSync(new URL(`../../../docs/${page}`, import.meta.url), "utf8");
  const blocks = [...text.matchAll(/^[ >]*```(.*)\n([\s\S]*?)^[ >]*```$/gm)];
  const found = blocks.map(([, language]) => language);
  expect(found, `the code blocks of ${page} have changed; update its test`).toEqual(languages);
  return blocks.map(([, , code = ""]) => code.trim()) as { [Index in keyof Languages]: string };
}

export interface TestedDevnet {
  readonly url: string;
  readonly dataDir: string;
}

export interface Server {
  /** The server's terminal, whose output grows while it runs. */
  readonly terminal: Terminal;
  /** Sends SIGTERM, and fails unless the server exits with status 0. */
  stop(): Promise<void>;
}

/** A reader's machine. It moves the guides' paths into a directory, their ports to free ones, and their networks to a devnet. */
export class Machine implements Disposable {
  /** The URL of the machine's HTTP server. Only one can run at a time. */
  readonly url: string;
  readonly #devnet: TestedDevnet;
  readonly #ports: readonly number[];
  readonly #resources = new DisposableStack();
  readonly #directory = this.#resources.use(mkdtempDisposableSync(join(tmpdir(), "guide-"))).path;
  readonly #path = installCommand(this.#directory);

  static async create(devnet: TestedDevnet): Promise<Machine> {
    return new Machine(devnet, await freePorts(3));
  }

  private constructor(devnet: TestedDevnet, ports: readonly number[]) {
    this.#devnet = devnet;
    this.#ports = ports;
    this.url = `http://127.0.0.1:${ports[0]}`;
    mkdirSync(this.locate("run/secrets"), { recursive: true });
    this.write("run/secrets/wallet-api-key", `${API_KEY}\n`);
    this.write("run/secrets/wallet", `${PASSPHRASE}\n`);
  }

  /** Returns the real location of a path on this machine. */
  locate(path: string): string {
    return join(this.#directory, path);
  }

  read(path: string): string {
    return readFileSync(this.locate(path), "utf8");
  }

  write(path: string, text: string): void {
    writeFileSync(this.locate(path), text);
  }

  /** Runs commands in a new shell that has the first API key, and returns their output. Fails if a command fails. */
  async run(commands: string): Promise<string> {
    const terminal = this.#openTerminal({ MC_API_KEY: API_KEY });
    await terminal.run({ isServer: false, commands: this.#adapt(commands) });
    return terminal.output.trim();
  }

  /** Runs commands that end with a server, in a shell without an API key, and waits until the output matches `started`. */
  async start(commands: string, started = "Ctrl-C"): Promise<Server> {
    const last = commands.lastIndexOf("mobilecoin ");
    const server = commands.slice(last).replace(/ --listen-port \d+/, "");
    // `exec` lets signals reach the server.
    const line = `${commands.slice(0, last)}exec ${server} ${this.#choosePorts(server)}`;
    const terminal = this.#openTerminal();
    await terminal.run({ isServer: true, commands: this.#adapt(line), started });
    return { terminal, stop: () => terminal.run({ isServer: false, commands: "kill $!; wait $!" }) };
  }

  /** Sends a GET request without an API key, and returns its status. */
  async probe(path: string): Promise<number> {
    const response = await fetch(`${this.url}${path}`);
    await response.body?.cancel();
    return response.status;
  }

  async get(path: string): Promise<unknown> {
    return (await fetch(`${this.url}${path}`, { headers: { "X-API-KEY": API_KEY } })).json();
  }

  /** Calls a JSON-RPC method, and returns the whole response. */
  async call(method: string, params?: object, apiKey = API_KEY): Promise<unknown> {
    const response = await fetch(`${this.url}/wallet/v2`, {
      method: "POST",
      headers: { "X-API-KEY": apiKey, "Content-Type": "application/json" },
      body: JSON.stringify({ jsonrpc: "2.0", id: 1, method, params }),
    });
    return response.json();
  }

  /** Returns the options that replace a server's default ports. */
  #choosePorts(server: string): string {
    const [http, grpc, json] = this.#ports;
    if (server.startsWith("mobilecoin ledger-sync")) return "";
    if (server.startsWith("mobilecoin watcher"))
      return `--client-listen-uri insecure-watcher://127.0.0.1:${grpc}/`;
    if (!server.startsWith("mobilecoin wallet-service") || server.includes("--no-mobilecoind"))
      return `--listen-port ${http}`;
    return `--listen-port ${http} --mobilecoind-listen-uri insecure-mobilecoind://127.0.0.1:${grpc}/ --mobilecoind-json-port ${json}`;
  }

  #adapt(commands: string): string {
    const adapted = commands
      .replaceAll(/(?<= )\/(?:run|srv|media)\//g, (path) => this.locate(path))
      .replaceAll(/--network (?:mainnet|testnet)/g, `--network ${this.#devnet.url}`)
      .replaceAll("http://localhost:3100", this.#devnet.url)
      .replaceAll(/http:\/\/(?:localhost|127\.0\.0\.1):9090/g, this.url);
    expect(adapted, "the commands must not leave the devnet").not.toMatch(
      /\b(?:mainnet|testnet)\b|:\/\/\S*\.example/,
    );
    return adapted;
  }

  #openTerminal(env: NodeJS.ProcessEnv = {}): Terminal {
    const terminal = new Terminal(this.#directory, {
      PATH: this.#path,
      HOME: this.#directory,
      // This variable replaces the passphrase prompt.
      MC_PASSWORD: PASSPHRASE,
      // This variable selects the devnet that `--network local` names.
      MOBILECOIN_DATA_DIR: this.#devnet.dataDir,
      AWS_EC2_METADATA_DISABLED: "true",
      ...env,
    });
    return this.#resources.adopt(terminal, () => terminal.close());
  }

  [Symbol.dispose](): void {
    this.#resources.dispose();
  }
}
