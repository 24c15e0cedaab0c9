/**
 * A network with Fog, built from `mobilecoin` processes as the operator manual describes, but on free ports. Three validators
 * publish archives. Fog reads a ledger that `ledger-sync` maintains, and gets its timestamps from a watcher.
 */
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { parseEnv } from "node:util";
import { type Network, parseNetwork } from "@mobilecoin-ts/sdk";
import { z } from "zod";
import { freePorts } from "../../../packages/node/service/src/run/free-ports.ts";
import { startShell } from "../../testkit/cli/mobilecoin.ts";
import { readProcedure } from "../../testkit/cli/procedure.ts";
import { FOG_SETTINGS } from "../../testkit/cli/separate-fog.ts";
import { installCommand } from "../../testkit/cli/terminal.ts";
import { DatabaseProcess } from "./database-process.ts";
import { type Component, ServerProcess } from "./server-process.ts";

const NODES = ["node1", "node2", "node3"];
const INGEST_SERVERS = ["ingest1", "ingest2"];
const ENCLAVE = "--enclave-mode worker --development-root attestation --seal-folder seal";
const SYNCED_LEDGER = "--ledger-db copy --watcher-db watcher";
const CAPACITY = "--omap-capacity 10000";
const LAST_RANGE_END = 100_000;
const PORT_COUNT = 48;

/** Returns the shell blocks of a manual page that do not start a server. */
function readCommands(page: string): string[] {
  return readProcedure(page).steps.flatMap(({ isServer, commands }) => (isServer ? [] : [commands]));
}

export class FogDeployment implements AsyncDisposable {
  readonly #directory: string;
  readonly #env: NodeJS.ProcessEnv;
  readonly #freePorts: number[];
  readonly #ports = new Map<string, number>();
  readonly #servers = new Map<string, ServerProcess>();
  readonly #database = new DatabaseProcess();
  /** Suspended processes would ignore Ctrl-C. */
  readonly #onInterrupt = (): void => void this[Symbol.asyncDispose]();

  private constructor(directory: string, ports: readonly number[]) {
    this.#directory = directory;
    this.#freePorts = [...ports];
    process.prependOnceListener("SIGINT", this.#onInterrupt);
    this.#env = {
      // Without a cache, compiling the sources takes most of each process's startup time.
      NODE_COMPILE_CACHE: join(directory, "compile-cache"),
      ...process.env,
      ...FOG_SETTINGS,
      PATH: installCommand(directory),
      // `npm run` sets this variable, against which the commands resolve relative paths.
      INIT_CWD: directory,
      DATABASE_URL: this.#database.url,
      MC_CHAIN_ID: "example",
    };
  }

  /** Starts the network in a new directory, with `ingest1` active and with one process each for view and ledger. */
  static async start(directory: string): Promise<FogDeployment> {
    mkdirSync(directory);
    await using resources = new AsyncDisposableStack();
    const deployment = resources.use(new FogDeployment(directory, await freePorts(PORT_COUNT)));
    const certificates = readCommands("fog-certificates.md#create-report-certificates").join("");
    await Promise.all([
      deployment.#startValidators(),
      deployment.#run(`${certificates}mobilecoin fog-sql-recovery-db-migrations`),
    ]);
    await deployment.#startLedgerCopy();
    await deployment.#startFog();
    await deployment.#describeNetwork();
    resources.move();
    return deployment;
  }

  /** The servers that belong to the deployment, including those that have failed. */
  get servers(): ServerProcess[] {
    return [...this.#servers.values()];
  }

  /** The description that wallets use. */
  get network(): Network {
    return parseNetwork(this.#read("wallets.json"));
  }

  /** The recovery phrase of the account that owns the origin block, and the ledger of `node3`, in which to find its funds. */
  get treasury(): { mnemonic: string; ledger: string } {
    const file = JSON.parse(this.#read("accounts/accounts/treasury.json"));
    const { mnemonic } = z.object({ mnemonic: z.string() }).parse(file);
    return { mnemonic, ledger: join(this.#directory, "node3/ledger") };
  }

  /** Returns the database or a server by name. Throws if the deployment has no such component. */
  findComponent(name: string): Component {
    const component = name === this.#database.name ? this.#database : this.#servers.get(name);
    if (component === undefined) throw new Error(`the deployment has no component named ${name}`);
    return component;
  }

  /** Replaces the view and ledger servers with routers on the same ports. Each has two stores, which meet at `boundary`. */
  async shard(boundary: bigint): Promise<void> {
    const ranges = [`0-${boundary}`, `${boundary}-${LAST_RANGE_END}`];
    const services = [
      { name: "view", store: "fog-view-store", source: "", routerFlags: "" },
      {
        name: "ledger",
        store: "key-image-store",
        source: SYNCED_LEDGER,
        routerFlags: "--oblivious-outputs off",
      },
    ];
    await Promise.all(
      services.map(async ({ name, store, source, routerFlags }) => {
        const uris = await Promise.all(
          ranges.map(async (range, i) => {
            const storeName = `${name}-store${i + 1}`;
            const listen = this.#listen(storeName, store);
            await this.#start(
              storeName,
              `${store} ${listen} --sharding-strategy ${range} ${CAPACITY} ${source}`,
            );
            return `insecure-${store}://${this.#address(storeName)}/?sharding_strategy=${range}`;
          }),
        );
        await this.findComponent(name).kill();
        this.#servers.delete(name);
        const listen = this.#listen(name, `fog-${name}`);
        await this.#start(
          `${name}-router`,
          `fog-${name}-router ${listen} --shard-uris '${uris}' ${source} ${routerFlags}`,
        );
      }),
    );
  }

  async #startValidators(): Promise<void> {
    const nodes = NODES.map(
      (node) =>
        `[[nodes]]\nname = "${node}"\npeer_uri = "insecure-mcp://${this.#address(`${node}-peer`)}/"\n` +
        `public_key = "${node}/messages.pem.pub"\narchive = "${node}/archive"\n`,
    );
    writeFileSync(join(this.#directory, "description.toml"), nodes.join(""));
    const [createOrigin] = readCommands("deployment.md#create-the-networks-files");
    await this.#run(`${createOrigin}
      mobilecoin network new-key ${NODES.map((node) => `${node}/messages.pem`).join(" ")}
      mobilecoin network configure description.toml`);
    const fees = parseEnv(this.#read("fees.env"));
    const startNode = async (node: string) => {
      const key = this.#read(`${node}/messages.pem`).split("\n")[1];
      const words = [
        `consensus-node --network ${node}/network.toml --ledger-path ${node}/ledger --origin-block-path origin-ledger`,
        `--block-version 4 --msg-signer-key ${key} --sealed-block-signing-key ${node}/sealed-key`,
        `--fee-spend-public-key ${fees.MC_FEE_SPEND_PUBLIC_KEY} --fee-view-public-key ${fees.MC_FEE_VIEW_PUBLIC_KEY}`,
        `--peer-responder-id ${this.#address(`${node}-peer`)}`,
        `--peer-listen-uri insecure-mcp://127.0.0.1:${this.#port(`${node}-peer`)}/ ${this.#listen(node, "mc")}`,
      ];
      await this.#start(node, words.join(" "));
      const distribution = `ledger-distribution --ledger-path ${node}/ledger --dest ${node}/archive`;
      await this.#start(node.replace("node", "distribution"), distribution);
    };
    await Promise.all(NODES.map(startNode));
  }

  async #startLedgerCopy(): Promise<void> {
    const sources = NODES.map((node) => `[[sources]]\ntx_source_url = "./${node}/archive"\n`);
    writeFileSync(join(this.#directory, "watcher.toml"), sources.join(""));
    const peers = NODES.map(
      (node) => `--peer insecure-mc://${this.#address(node)}/ --tx-source-url ${node}/archive`,
    );
    const listen = `--client-listen-uri insecure-watcher://127.0.0.1:${this.#port("watcher")}/`;
    await Promise.all([
      // Blocks follow each other faster than on a public network, and the reports are valid for only a few.
      this.#start("sync", `ledger-sync --ledger-db copy ${peers.join(" ")} --poll-interval 1`),
      this.#start("watcher", `watcher serve --sources-path watcher.toml --watcher-db watcher ${listen}`),
    ]);
  }

  async #startFog(): Promise<void> {
    const peers = INGEST_SERVERS.map((name) => `insecure-igp://${this.#address(`${name}-peer`)}/`);
    const startIngest = (name: string) => {
      const words = [
        `fog-ingest-server --local-node-id ${this.#address(`${name}-peer`)} --peers ${peers}`,
        `--peer-listen-uri insecure-igp://127.0.0.1:${this.#port(`${name}-peer`)}/`,
        `--client-listen-uri insecure-fog-ingest://127.0.0.1:${this.#port(name)}/`,
        `--state-file ${name}.state ${SYNCED_LEDGER} ${ENCLAVE}`,
      ];
      return this.#start(name, words.join(" "));
    };
    const report = `--client-listen-uri insecure-fog://127.0.0.1:${this.#port("report")}/`;
    await Promise.all([
      ...INGEST_SERVERS.map(startIngest),
      this.#start("report", `fog-report-server ${report} --signing-chain chain.pem --signing-key report.key`),
      this.#start("view", `fog-view ${this.#listen("view", "fog-view")} ${CAPACITY}`),
      this.#start(
        "ledger",
        `fog-ledger ${this.#listen("ledger", "fog-ledger")} ${CAPACITY} --oblivious-outputs off`,
      ),
    ]);
    await this.#run(
      `mobilecoin fog-ingest-client --uri insecure-fog-ingest://${this.#address("ingest1")}/ activate`,
    );
  }

  async #describeNetwork(): Promise<void> {
    const programs = ["consensus", "fog-ingest", "fog-view", "fog-ledger"];
    await Promise.all(
      programs.map((name) => this.#run(`mobilecoin enclave measure --program ${name} --css ${name}.css`)),
    );
    const describe = [
      "mobilecoin network describe --name Example --trusted-identities trusted.json",
      "--development-root attestation/development-root.pem --fog-authority root.pem",
      `--node ${NODES.map((node) => `insecure-mc://${this.#address(node)}/`).join(" ")}`,
      `--fog-view insecure-fog-view://${this.#address("view")}/`,
      `--fog-ledger insecure-fog-ledger://${this.#address("ledger")}/`,
      `--fog-report insecure-fog://${this.#address("report")}`,
    ];
    await this.#run(`mobilecoin enclave trust ${programs.map((name) => `${name}=${name}.css`).join(" ")} > trusted.json
      ${describe.join(" ")} > wallets.json`);
  }

  /** Returns the flags of a server whose enclave serves clients. */
  #listen(name: string, scheme: string): string {
    const uri = `insecure-${scheme}://127.0.0.1:${this.#port(name)}/`;
    return `--client-responder-id ${this.#address(name)} --client-listen-uri ${uri} ${ENCLAVE}`;
  }

  #address(name: string): string {
    return `localhost:${this.#port(name)}`;
  }

  /** Returns the port with this name, which is assigned on first use. */
  #port(name: string): number {
    const port = this.#ports.get(name) ?? this.#freePorts.pop();
    if (port === undefined) throw new Error(`the deployment needs more than ${PORT_COUNT} ports`);
    this.#ports.set(name, port);
    return port;
  }

  #start(name: string, words: string): Promise<void> {
    const shell = { cwd: this.#directory, env: this.#env };
    const server = new ServerProcess(name, words, this.#port(`${name}-admin`), shell);
    this.#servers.set(name, server);
    return server.start();
  }

  async #run(commands: string): Promise<void> {
    const shell = startShell(`set -e\n${commands}`, { cwd: this.#directory, env: this.#env });
    shell.end("");
    await shell.succeeds();
  }

  #read(file: string): string {
    return readFileSync(join(this.#directory, file), "utf8");
  }

  async [Symbol.asyncDispose](): Promise<void> {
    process.off("SIGINT", this.#onInterrupt);
    const exits = this.servers.map((server) => server.kill());
    this.#database[Symbol.dispose]();
    await Promise.all(exits);
  }
}
