import { chmodSync, cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { parseEnv } from "node:util";
import pg from "pg";
import { afterAll, describe, expect, test } from "vitest";
import { writeOldLedger } from "../../../packages/node/ledger-store/src/testing/old-ledger.ts";
import { serveArchive } from "../../../packages/node/ledger-sync/src/testing/archive-server.ts";
import { freePorts } from "../../../packages/node/service/src/run/free-ports.ts";
import { mobilecoinHere } from "../../testkit/cli/mobilecoin.ts";
import { MANUAL, Operator, readFirstHour, readProcedure } from "../../testkit/cli/procedure.ts";
import { FOG_ADMIN_PORTS, listSeparateFogSteps } from "../../testkit/cli/separate-fog.ts";
import { installCommand, type Step, type Terminal } from "../../testkit/cli/terminal.ts";
import { AlertObserver, doctorFindings, hasPromtool } from "../../testkit/monitoring/observer.ts";
import { startRelay } from "../../testkit/network/relay.ts";

const databases = process.env.MOBILECOIN_TEST_POSTGRES;

const ENCLAVE = "--enclave-mode worker --development-root attestation --seal-folder seal";
const NODES = [4711, 4712, 4713, 4714].map((port) => `insecure-mc://localhost:${port}`).join();
const HOST_ADMIN_PORT = 8600;
const FOG_URL = "insecure-fog://localhost:4622";

const directory = mkdtempSync(join(tmpdir(), "new-network-"));
const at = (file: string) => join(directory, file);
const read = (file: string) => readFileSync(at(file), "utf8");
const PATH = installCommand(directory);
const MC_ADMIN_TOKEN = "practice-token";
const operator = new Operator(directory, { PATH });
const follow = (link: string, inputs: Record<string, string>) => operator.follow(readProcedure(link), inputs);
const startServer = (commands: string) =>
  operator.follow({ inputs: [], steps: [{ isServer: true, commands }] });
const bringUp = readProcedure("deployment.md#bring-up-a-new-network").steps;
const resources = new AsyncDisposableStack();
/** The tutorial's terminal. No other procedure runs in it. */
let tutorial: Terminal;
const runInTutorial = (commands: string) => tutorial.run({ isServer: false, commands });

/** Runs steps in the tutorial's terminal. With `exec`, killing a job stops its Fog server. */
async function continueTutorial(steps: readonly Step[]): Promise<void> {
  for (const step of steps) {
    const commands = step.commands.replace(/^mobilecoin fog( run|-ingest-server|-report-server)/, "exec $&");
    await tutorial.run({ ...step, commands });
  }
}

/** Returns the tutorial's admin ports, as the monitoring page lists them. */
function readAdminPorts(): number[] {
  const page = readFileSync(join(MANUAL, "monitoring.md"), "utf8");
  return /for PORT in ([\d ]+);/.exec(page)?.[1]?.split(" ").map(Number) ?? [];
}

async function expectHealthy(ports: readonly number[]): Promise<void> {
  const urls = ports.map((port) => `http://127.0.0.1:${port}/`);
  const findProblems = async () => (await doctorFindings(...urls)).filter((line) => /^problem/.test(line));
  await expect.poll(findProblems, { interval: 1_000 }).toEqual([]);
}

/** Runs one of the test's own commands in this process to save CPU time, and returns its output. */
async function runHere(...words: string[]): Promise<string> {
  const { status, out, err } = await mobilecoinHere(words);
  expect(status, err).toBe(0);
  return out.trim();
}

async function query(statement: string): Promise<void> {
  const client = new pg.Client({ connectionString: databases });
  await client.connect();
  await client.query(statement).finally(() => client.end());
}

/** Returns a new database's URL. It has a parameter, as production URLs do. */
async function createDatabase(name: string): Promise<string> {
  const database = `${name}_${process.pid}`;
  await query(`CREATE DATABASE ${database}`);
  resources.defer(() => query(`DROP DATABASE ${database} WITH (FORCE)`));
  const url = Object.assign(new URL(`${databases}`), { pathname: database });
  url.searchParams.set("application_name", "manual");
  return url.href;
}

afterAll(async () => {
  operator[Symbol.dispose]();
  await resources.disposeAsync();
  rmSync(directory, { recursive: true, force: true });
});

describe("the first hour's validators", () => {
  test("start and agree on a block", async () => {
    tutorial = await operator.follow({ inputs: [], steps: bringUp });
  });

  /** Returns doctor's findings for a node like the third one, before it starts, with some options overridden. */
  async function doctor(changed: Readonly<Record<string, string>> = {}) {
    const fees = parseEnv(read("fees.env"));
    const options = {
      "--chain-id": "example",
      "--fee-spend-public-key": fees.MC_FEE_SPEND_PUBLIC_KEY ?? "",
      "--fee-view-public-key": fees.MC_FEE_VIEW_PUBLIC_KEY ?? "",
      "--block-version": "4",
      "--tokens": at("tokens.json"),
      "--minting-trust-root": at("trust-root.pem.pub"),
      "--origin-block-path": at("origin-ledger"),
      "--network": at("node3/network.toml"),
      "--ledger-path": at("new/ledger"),
      "--sealed-block-signing-key": at("new/sealed-key"),
      "--peer-responder-id": "localhost:4703",
      "--client-responder-id": "localhost:4713",
      "--msg-signer-key": at("node3/messages.pem"),
      "--peer-listen-uri": "insecure-mcp://127.0.0.1:0/",
      "--client-listen-uri": "insecure-mc://127.0.0.1:0/",
      ...changed,
    };
    const { status, out } = await mobilecoinHere([
      "doctor",
      "--json",
      "consensus-node",
      ...Object.entries(options).flat(),
    ]);
    const { findings } = JSON.parse(out);
    return { status, findings };
  }

  /** The options with which doctor can start an enclave and try the handshake with the peers. */
  const enclave = { "--enclave-mode": "worker", "--development-root": at("attestation") };

  /** Copies a file with one part replaced. */
  function altered(name: string, part: string | RegExp, by: string): string {
    const path = at(`altered-${name.replace("/", "-")}`);
    const content = read(name);
    writeFileSync(path, content.replace(part, by));
    expect(readFileSync(path, "utf8")).not.toBe(content);
    return path;
  }

  test("doctor finds no problems with a valid node", async () => {
    expect(await doctor(enclave)).toEqual({ status: 0, findings: [] });
  });

  test.each<[string, () => Readonly<Record<string, string>>, string, RegExp]>([
    ["a missing file", () => ({ "--network": at("none.toml") }), "--network", /the file .* does not exist/],
    ["an invalid key", () => ({ "--msg-signer-key": "abc" }), "--msg-signer-key", /must be a base64-encoded/],
    [
      "another node's key",
      () => ({ "--msg-signer-key": at("node1/messages.pem") }),
      "--msg-signer-key",
      /the same key/,
    ],
    [
      "an unsatisfiable quorum set",
      () => ({ "--network": altered("node3/network.toml", "threshold = 2", "threshold = 4") }),
      "--network",
      /can never be met/,
    ],
    [
      "an unknown node in the quorum set",
      () => ({
        "--network": altered("node3/network.toml", 'args = "localhost:4701"', 'args = "localhost:1"'),
      }),
      "--network",
      /no key is known for quorum set member localhost:1;/,
    ],
    [
      "an unreachable peer",
      () => ({ "--network": altered("node3/network.toml", /4701/g, "4709") }),
      "insecure-mcp://localhost:4709/",
      /is not responding/,
    ],
    [
      "a mismatched chain id",
      () => ({ "--chain-id": "other" }),
      "insecure-mcp://localhost:4701/",
      /belongs to a network other than/,
    ],
    [
      "a mismatched minimum fee",
      () => ({ "--tokens": altered("tokens.json", "1024", "2048") }),
      "insecure-mcp://localhost:4701/",
      /minimum fees differ/,
    ],
    [
      "unsigned governors",
      () => ({ "--tokens": altered("tokens.json", /,\s*"governors_signature": "\w+"/, "") }),
      "--tokens",
      /not signed by the minting trust root/,
    ],
    [
      "a mismatched block version",
      () => ({ "--block-version": "3" }),
      "insecure-mcp://localhost:4701/",
      /block version/,
    ],
    [
      "a port in use",
      () => ({ "--client-listen-uri": "insecure-mc://127.0.0.1:4711/" }),
      "--client-listen-uri",
      /another process is listening on port 4711/,
    ],
    [
      "a ledger in use",
      () => ({ "--ledger-path": at("node1/ledger") }),
      "--ledger-path",
      /another process is writing/,
    ],
    [
      "a ledger in the reference's format",
      () => {
        writeOldLedger(at("reference"));
        return { "--ledger-path": at("reference") };
      },
      "--ledger-path",
      /mobilecoin ledger convert/,
    ],
  ])("doctor finds %s", async (_name, change, about, what) => {
    const { status, findings } = await doctor(change());
    expect(status).toBe(3);
    expect(findings).toContainEqual({
      kind: "problem",
      about,
      what: expect.stringMatching(what),
      advice: expect.any(String),
    });
  });

  test.skipIf(process.platform === "win32").each(["--sealed-block-signing-key", "--msg-signer-key"])(
    "doctor warns if other users can read %s",
    async (flag) => {
      writeFileSync(at("open-key"), flag === "--msg-signer-key" ? read("node3/messages.pem") : "sealed");
      chmodSync(at("open-key"), 0o644);
      const { status, findings } = await doctor({ ...enclave, [flag]: at("open-key") });
      expect(status).toBe(0);
      expect(findings).toEqual([
        expect.objectContaining({ kind: "warning", what: expect.stringContaining("other users can read") }),
      ]);
    },
  );
});

test("the first hour ends with a payment through a healthy Fog host", { timeout: 900_000 }, async () => {
  await continueTutorial(readFirstHour().slice(bringUp.length));
  expect(readAdminPorts()).toContain(HOST_ADMIN_PORT);
  await expectHealthy(readAdminPorts());
  await runInTutorial("HOST_PID=$(jobs -p '%?fog run'); kill $HOST_PID; wait $HOST_PID");
});

// Each test continues on the network that the previous one leaves, but follows its procedures in new shells.
describe.skipIf(databases === undefined)("separate Fog servers", { timeout: 900_000 }, () => {
  let DATABASE_URL: string;
  let balance = 1;

  const readPublishedKey = (url: string) =>
    runHere("fog-report-cli", "--chain-id", "example", "--fog-url", url, "--no-validate");
  const waitForBalance = (port: number) =>
    runInTutorial(
      `until ask ${port} get_account_status '{"account_id":"'$PHONE'"}' | grep '"unspent":"${balance}000000000000"'; do sleep 0.5; done`,
    );

  /** Pays 1 MOB to the Fog wallet, and waits for its new balance. */
  async function pay() {
    await runInTutorial(
      `until pay $(sed 's/.*"main_address":"\\([^"]*\\).*/\\1/' phone.json) | grep transaction_log; do sleep 1; done`,
    );
    balance++;
    await waitForBalance(4671);
  }

  /** Starts an ingest server without automatic failover. Its client port is `port + 10`. */
  async function startIngest(port: number, database = DATABASE_URL, peerPorts = [port]) {
    const peers = peerPorts.map((peer) => `insecure-igp://localhost:${peer}/`);
    const commands = `echo $BASHPID > ${port}.pid
      DATABASE_URL='${database}' exec mobilecoin fog-ingest-server --ledger-db node1/ledger ${ENCLAVE} \\
        --user-capacity 65536 --pubkey-expiry-window 4 --state-file ${port}.state --local-node-id localhost:${port} \\
        --peers ${peers} --peer-listen-uri insecure-igp://127.0.0.1:${port}/ \\
        --client-listen-uri insecure-fog-ingest://127.0.0.1:${port + 10}/`;
    await startServer(commands);
    return `insecure-fog-ingest://localhost:${port + 10}/`;
  }
  const loseIngest = (port: number) =>
    follow("fog-drills.md#lose-an-ingest-server", { PID: read(`${port}.pid`).trim() });

  test("deliver a payment", async () => {
    DATABASE_URL = await createDatabase("operators");
    await runInTutorial(`export DATABASE_URL='${DATABASE_URL}'`);
    await continueTutorial(listSeparateFogSteps());
  });

  test("every admin port is healthy, and no alert fires", async () => {
    const ports = [...readAdminPorts().filter((port) => port !== HOST_ADMIN_PORT), ...FOG_ADMIN_PORTS];
    expect(ports).toHaveLength(14);
    await expectHealthy(ports);
    if (!hasPromtool()) return;
    const alerts = new AlertObserver(
      ports.map((port) => ({ job: "tutorial", url: `http://127.0.0.1:${port}/metrics` })),
    );
    // The free disk space depends on the test machine.
    expect((await alerts.firingAfter(30)).filter((name) => name !== "DiskNearlyFull")).toEqual([]);
  });

  test("renew the certificate", async () => {
    const chain = read("chain.pem");
    await follow("fog-certificates.md#renew-a-separate-servers-certificate", { CERTIFICATES: directory });
    expect(read("chain.pem")).not.toBe(chain);
  });

  test("replace the report server", async () => {
    await startServer(`DATABASE_URL='${DATABASE_URL}' mobilecoin fog-report-server --chain-id example \\
      --client-listen-uri insecure-fog://127.0.0.1:4623/ --signing-chain chain.pem --signing-key report.key`);
    expect(await readPublishedKey("insecure-fog://localhost:4623")).toBe(await readPublishedKey(FOG_URL));

    await runInTutorial("OLD_PID=$(jobs -p %?fog-report-server); kill $OLD_PID; wait $OLD_PID");
    // The relay acts as a load balancer that switches the public URL to the new server.
    resources.use(await startRelay(4623, { port: 4622 }));
    await follow("deployment-fog.md#upgrade-without-downtime", { NETWORK: "wallets.json" });
    await pay();
  });

  test("back up and restore a running wallet service", async () => {
    // The variable replaces the passphrase prompt.
    using owner = new Operator(directory, { PATH, MC_PASSWORD: "practice" });
    await owner.follow(readProcedure("../wallet-service/backup.md#back-up-and-restore"), {}, (commands) =>
      commands.replaceAll("/srv/wallet", "phone").replaceAll("/srv/", ""),
    );
    const restored = await startServer(
      "MC_PASSWORD=practice mobilecoin wallet-service --network wallets.json --wallet-db restored --listen-port 4672 --no-mobilecoind --no-api-key --no-verify-blocks",
    );
    await waitForBalance(4672);
    restored.close();
  });

  test("mint a token", async () => {
    const inputs = {
      NODE: "insecure-mc://localhost:4711",
      MC_CHAIN_ID: "example",
      TOKEN_ID: "1",
      AMOUNT: "1000",
      RECIPIENT: await operator.run("mobilecoin account address treasury --data-dir accounts"),
      MINTER_KEY: "governor.pem",
    };
    // The test has no terminal on which to confirm.
    await operator.follow(readProcedure("minting.md"), inputs, (commands) =>
      commands.replace("mint-client sign ", "$&--yes "),
    );
    await runInTutorial(
      `until ask 4670 get_account_status '{"account_id":"'$TREASURY'"}' | grep '"unspent":"2000"'; do sleep 0.5; done`,
    );
  });

  test("shard the view server", async () => {
    const terminal = await follow("fog-scaling.md#shard-by-block-range", {
      DATABASE_URL,
      MC_CHAIN_ID: "example",
      ENCLAVE,
      SPLIT: "3",
      CAPACITY: "10000",
    });
    expect(terminal.output).toContain("No problem found");
    terminal.close();
  });

  test("add an ingest machine, let it take over, and rotate its key", async () => {
    cpSync(at("attestation"), at("remote/attestation"), { recursive: true });
    using remote = new Operator(at("remote"), { PATH });
    await using archive = await serveArchive(at("node1/archive"));
    const listed = ["8090", "3226", "3227", "8001", "8002", "8003"];
    const ports = await freePorts(listed.length);
    const ACTIVE = "insecure-fog-ingest://localhost:4641/";
    const ACTIVE_PEER = "insecure-igp://localhost:4631/";
    const BACKUP = `insecure-fog-ingest://127.0.0.1:${ports[1]}/`;
    const PEERS = `${ACTIVE_PEER},insecure-igp://127.0.0.1:${ports[0]}/`;

    // The page says that the order does not matter, so ingest starts before its ledger and its watcher.
    const procedure = readProcedure("deployment-fog.md#add-an-ingest-machine");
    const servers = procedure.steps.filter(({ isServer }) => isServer);
    const steps = procedure.steps.map((step) =>
      step.isServer ? { ...servers.pop()!, started: "Ctrl-C|waiting for the ledger" } : step,
    );
    await remote.follow(
      { ...procedure, steps },
      {
        ADDRESS: "127.0.0.1",
        MC_ADMIN_TOKEN,
        PEERS,
        DATABASE_URL,
        CHAIN_ID: "example",
        NODES,
        ARCHIVES: archive.url,
      },
      (commands) =>
        commands
          .replace(/\b\d{4}\b/g, (port) => `${ports[listed.indexOf(port)]}`)
          .replace("WINDOW=100", "WINDOW=4"),
    );
    await follow("deployment-fog.md#add-a-backup", { ACTIVE, ACTIVE_PEER, BACKUP, PEERS, MC_ADMIN_TOKEN });
    await follow("sgx.md#ingest-servers", { SERVERS: `${ACTIVE} ${BACKUP}` });
    await runInTutorial("kill %?server2.state %?server1.state");
    await pay();

    const cluster = await Promise.all(
      [4633, 4634].map((port) => startIngest(port, DATABASE_URL, [4633, 4634])),
    );
    let isRotating = true;
    const rotation = follow("deployment-fog.md#rotate-the-ingress-key", {
      OLD: BACKUP,
      MC_ADMIN_TOKEN,
      NEW: cluster.join(),
      DATABASE_URL,
    }).finally(() => {
      isRotating = false;
    });
    const produceBlocks = async () => {
      while (isRotating) await pay();
    };
    await Promise.all([rotation, produceBlocks()]);
  });

  test("fail over manually", async () => {
    await loseIngest(4633);
    await follow("fog-server-recovery.md#fail-over-an-ingest-server", {
      BACKUP: "insecure-fog-ingest://localhost:4644/",
      PEERS: "insecure-igp://localhost:4634/",
      FOG_URL,
      MC_CHAIN_ID: "example",
    });
    await pay();
  });

  test("recover from a lost key", async () => {
    await loseIngest(4634);
    const LOST_KEY = await readPublishedKey(FOG_URL);
    const { output } = await follow("fog-server-recovery.md#recover-from-a-lost-key", {
      LOST_KEY,
      NEW: await startIngest(4635),
    });
    expect(JSON.parse(output)).toHaveLength(1);
    await pay();
  });

  test("restore a dump that lacks a block", async () => {
    await follow("fog-backup.md#create-a-dump", { DATABASE_URL, DUMP: "recovery.dump" });
    await pay();
    await loseIngest(4635);
    const restored = await createDatabase("restored");
    await operator.run(`pg_restore --dbname '${restored}' recovery.dump`);
    const SERVER = await startIngest(4635, restored);
    await follow("fog-server-recovery.md#resume-separate-servers", {
      DATABASE_URL: restored,
      SURVIVING: SERVER,
      NODES,
    });
    await follow("fog-server-recovery.md#check-the-keys-of-separate-servers", { SERVER });

    const countBlocks = (url: string) =>
      operator.run(`psql '${url}' -Atc 'SELECT count(DISTINCT block_number) FROM ingested_blocks'`);
    expect(await countBlocks(restored)).toBe(await countBlocks(DATABASE_URL));
  });

  test("bring up an ingest cluster, and let an overseer activate its backup", async () => {
    const empty = await createDatabase("empty");
    await runHere("fog-sql-recovery-db-migrations", "--database-url", empty);
    const start = (port: number) => startIngest(port, empty, [4636, 4637]);
    const SERVER = await start(4636);
    const BACKUP = await start(4637);
    const { output } = await follow("deployment-fog.md#bring-up-an-ingest-cluster", { SERVER, BACKUP });
    expect(output).toContain("No problem found");

    const callBackup = (...words: string[]) => runHere("fog-ingest-client", "--uri", BACKUP, ...words);
    await loseIngest(4636);
    await callBackup("set-peers", "insecure-igp://localhost:4637/");
    await startServer(
      `DATABASE_URL='${empty}' mobilecoin fog-overseer --overseer-listen-port 4666 --ingest-cluster-uris ${BACKUP}`,
    );
    const callOverseer = (method: string, route: string) =>
      operator.run(`curl -fsS -X ${method} http://127.0.0.1:4666/${route}`);
    expect(await callOverseer("GET", "status")).toContain("is disabled");
    expect(await callBackup("get-status")).toContain("Idle");

    await callOverseer("POST", "enable");
    await expect.poll(() => callBackup("get-status"), { interval: 500 }).toContain("Active");
    expect(await callOverseer("POST", "disable")).toContain("successfully disabled");
  });
});
