import { chmodSync, cpSync, globSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { bytesToHex, decodeEd25519PublicDer, decodePem } from "@mobilecoin-ts/crypto";
import pg from "pg";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { freePorts } from "../../packages/devnet/src/ports.ts";
import { writeOldLedger } from "../../packages/node/ledger-store/src/testing/old-ledger.ts";
import { serveArchive } from "../../packages/node/ledger-sync/src/testing/archive-server.ts";
import { mobilecoinHere } from "../../testkit/cli/mobilecoin.ts";
import {
  installCommand,
  listFirstHour,
  type Step,
  stepsOf,
  Terminal,
  UPGRADE_PAGES,
} from "../../testkit/cli/terminal.ts";
import { AlertObserver, doctorFindings, hasPromtool } from "../../testkit/monitoring/observer.ts";

const manual = fileURLToPath(new URL("../../docs/operators", import.meta.url));
const databases = process.env.MOBILECOIN_TEST_POSTGRES;

const REMOTE_INGEST_PAGE = "tasks/remote-ingest.md";

/** The pages to run, starting with the first hour. Each continues from the state that the previous one leaves. */
const pages: ReadonlySet<string> = new Set([
  ...listFirstHour(manual),
  ...globSync("tasks*/*.md", { cwd: manual, exclude: [...UPGRADE_PAGES, REMOTE_INGEST_PAGE] }).sort(),
  "deployment-fog.md",
]);
const isAboutNodes = (page: string): boolean => page.startsWith("tasks-network/");

async function query(statement: string): Promise<void> {
  const client = new pg.Client({ connectionString: databases });
  await client.connect();
  await client.query(statement).finally(() => client.end());
}

/** Gives the enclosing suite a new directory, a new database and a terminal that uses both. */
function useOperatorMachine(name: string) {
  const directory = mkdtempSync(join(tmpdir(), "new-network-"));
  const database = `${name}_${process.pid}`;
  const databaseUrl = databases && Object.assign(new URL(databases), { pathname: database }).href;
  let terminal: Terminal;

  beforeAll(async () => {
    if (databases !== undefined) await query(`CREATE DATABASE ${database}`);
    terminal = new Terminal(directory, {
      ...process.env,
      PATH: installCommand(directory),
      DATABASE_URL: databaseUrl,
    });
  });
  afterAll(async () => {
    terminal.close();
    if (databases !== undefined) await query(`DROP DATABASE ${database} WITH (FORCE)`);
    rmSync(directory, { recursive: true, force: true });
  });

  return {
    databaseUrl,
    at: (file: string) => join(directory, file),
    run: (commands: string) => terminal.run({ isServer: false, commands }),
    async carryOut(page: string): Promise<void> {
      const steps = stepsOf(join(manual, page));
      expect(steps.length).toBeGreaterThan(0);
      for (const step of steps) await terminal.run(step);
    },
  };
}

describe("the operator manual's first hour and tasks", () => {
  const { at, carryOut } = useOperatorMachine("operators");
  const read = (name: string) => readFileSync(at(name), "utf8");

  test.each([...pages].filter(isAboutNodes))("%s", carryOut);

  /** Returns doctor's findings for a node like the third one, before it starts, with some options overridden. */
  async function doctor(changed: Readonly<Record<string, string>> = {}) {
    const options = {
      "--chain-id": "example",
      "--block-version": "4",
      "--tokens": at("tokens.json"),
      "--minting-trust-root": bytesToHex(
        decodeEd25519PublicDer(decodePem("PUBLIC KEY", read("trust-root.pem.pub"))),
      ),
      "--origin-block-path": at("origin"),
      "--network": at("node3/network.toml"),
      "--ledger-path": at("new/ledger"),
      "--sealed-block-signing-key": at("new/sealed-key"),
      "--peer-responder-id": "localhost:4703",
      "--client-responder-id": "localhost:4713",
      "--msg-signer-key": keyOf("node3"),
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

  const keyOf = (node: string) => read(`${node}/messages.pem`).split("\n")[1]!;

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
      () => ({ "--msg-signer-key": keyOf("node1") }),
      "--msg-signer-key",
      /the same key/,
    ],
    [
      "an unsatisfiable quorum set",
      () => ({ "--network": altered("node3/network.toml", "threshold = 1", "threshold = 3") }),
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

  test.skipIf(process.platform === "win32")(
    "doctor warns about secrets that other users can read",
    async () => {
      writeFileSync(at("open-key"), "sealed");
      chmodSync(at("open-key"), 0o644);
      const { status, findings } = await doctor({ ...enclave, "--sealed-block-signing-key": at("open-key") });
      expect(status).toBe(0);
      expect(findings).toEqual([
        expect.objectContaining({ kind: "warning", what: expect.stringContaining("other users can read") }),
      ]);
    },
  );

  // These run after the doctor tests because they advance the nodes' ledgers.
  test.skipIf(databases === undefined).each([...pages].filter((page) => !isAboutNodes(page)))("%s", carryOut);
});

// This suite shares the file because the first hour uses fixed ports.
describe.skipIf(databases === undefined)("an ingest server on another machine", () => {
  const first = useOperatorMachine("remote_ingest");

  test.each(listFirstHour(manual))("%s", first.carryOut);

  test("every admin port that the first hour opens is healthy, and no alert fires", async () => {
    const page = readFileSync(join(manual, "monitoring.md"), "utf8");
    const ports = /for PORT in ([\d ]+);/.exec(page)?.[1]?.split(" ") ?? [];
    expect(ports).toHaveLength(12);
    const urls = ports.map((port) => `http://127.0.0.1:${port}/`);
    const findProblems = async () => (await doctorFindings(...urls)).filter((line) => /^problem/.test(line));
    await expect.poll(findProblems, { timeout: 30_000 }).toEqual([]);
    if (!hasPromtool()) return;
    const alerts = new AlertObserver(urls.map((url) => ({ job: "tutorial", url: `${url}metrics` })));
    // The free disk space depends on the test machine.
    expect((await alerts.firingAfter(30)).filter((name) => name !== "DiskNearlyFull")).toEqual([]);
  });

  test(REMOTE_INGEST_PAGE, async () => {
    await using resources = new AsyncDisposableStack();
    const directory = mkdtempSync(join(tmpdir(), "remote-ingest-"));
    resources.defer(() => rmSync(directory, { recursive: true, force: true }));
    cpSync(first.at("attestation"), join(directory, "attestation"), { recursive: true });
    const terminal = new Terminal(directory, { ...process.env, PATH: installCommand(directory) });
    resources.defer(() => terminal.close());

    const serve = async (node: string) => resources.use(await serveArchive(first.at(`${node}/archive`))).url;
    const [peerPort, clientPort, watcherPort, ...adminPorts] = await freePorts(6);
    const addresses = Object.entries({
      "mc://node1.example": "insecure-mc://localhost:4711",
      "mc://node2.example": "insecure-mc://localhost:4712",
      "mc://node3.example": "insecure-mc://localhost:4713",
      "https://archive1.example/": await serve("node1"),
      "https://archive2.example/": await serve("node2"),
      "fog://fog.example": "insecure-fog://localhost:4622",
      "postgres://fog:PASSWORD@db.internal/recovery": `${first.databaseUrl}`,
      "ingest1.internal:8090": "localhost:4631",
      "ingest1.internal:3226": "localhost:4641",
      "ingest2.internal:8090": `localhost:${peerPort}`,
      "ingest2.internal:3226": `localhost:${clientPort}`,
      "10.0.0.32:8090": `127.0.0.1:${peerPort}`,
      "10.0.0.32:3226": `127.0.0.1:${clientPort}`,
      "10.0.0.32:8001": `127.0.0.1:${adminPorts[0]}`,
      "10.0.0.32:8002": `127.0.0.1:${adminPorts[1]}`,
      "10.0.0.32:8003": `127.0.0.1:${adminPorts[2]}`,
      "127.0.0.1:3227": `127.0.0.1:${watcherPort}`,
    });
    const run = (commands: string) => {
      const local = addresses.reduce((text, [from, to]) => text.replaceAll(from, to), commands);
      expect(local).not.toMatch(/\.example|\.internal|10\.0\.0\./);
      return terminal.run({ isServer: false, commands: local });
    };
    const start = (commands: string) => run(`( ${commands} ) >> servers.log 2>&1 &`);
    const readLog = () => readFileSync(join(directory, "servers.log"), "utf8");

    const steps = stepsOf(join(manual, REMOTE_INGEST_PAGE));
    const isIngest = ({ commands }: Step) => commands.includes("mobilecoin fog-ingest-server");
    for (const step of steps.filter(({ isServer }, i) => !isServer && i < steps.findIndex(isIngest)))
      await run(step.commands);
    // The page says that the order does not matter, so ingest starts before its ledger and its watcher.
    for (const step of steps.filter(isIngest)) await start(step.commands);
    await expect.poll(readLog).toMatch(/waiting for|error:/);
    expect(readLog()).toContain("waiting for the ledger or watcher database");
    for (const step of steps.filter((step) => step.isServer && !isIngest(step))) await start(step.commands);
    await expect.poll(readLog).toContain("Fog ingest server");
    for (const step of steps.slice(steps.findIndex(isIngest) + 1)) await run(step.commands);

    await first.run("kill %?4631");
    await run(`mobilecoin fog-ingest-client --uri $NEW set-peers insecure-igp://ingest2.internal:8090/
      mobilecoin fog-ingest-client --uri $NEW activate`);
    await first.run(`pay $(sed 's/.*"main_address":"\\([^"]*\\).*/\\1/' phone.json) | grep transaction_log
      until ask 4671 get_account_status '{"account_id":"'$PHONE'"}' | grep '"unspent":"2000000000000"'; do sleep 0.5; done`);
  });
});
