import {
  copyFileSync,
  cpSync,
  globSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from "node:fs";
import { tmpdir, userInfo } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { bytesToHex, encodeEd25519PrivateDer } from "@mobilecoin-ts/crypto";
import {
  clientResponderId,
  Devnet,
  devnetAccount,
  NetworkAccess,
  type NetworkPlan,
  nodeArchiveFolder,
  peerResponderId,
} from "@mobilecoin-ts/devnet";
import { LedgerStore } from "@mobilecoin-ts/ledger-store";
import { sleep } from "@mobilecoin-ts/runtime";
import { Wallet } from "@mobilecoin-ts/sdk";
import { afterAll, beforeAll, beforeEach, expect, test } from "vitest";
import { Operator, readProcedure } from "../../testkit/cli/procedure.ts";
import { installCommand } from "../../testkit/cli/terminal.ts";

const unitFiles = fileURLToPath(new URL("../../deploy/systemd", import.meta.url));
/** The delay between payments. */
const PAUSE_MS = 300;
const directory = mkdtempSync(join(tmpdir(), "deployment-"));
const settings = join(directory, "etc");
const network = join(directory, "network");
/** The parent of every server's directory. Node directories follow the devnet layout. */
const state = join(network, "nodes");
const sources = join(settings, "watcher.toml");
const ARCHIVE = join(state, "node0/archive");
const BACKUP = join(directory, "node2.tar.gz");
const PATHS = { LEDGER: "ledger", SEALED_KEY: "signing-key" };
const LONG = { timeout: 900_000 };

let plan: NetworkPlan;
let operator: Operator;

/** Emulates systemd: runs each unit's command in its directory with its environment file, and stops it with SIGTERM. */
const SYSTEMCTL = `#!/bin/bash
action=$1; shift
if [ "$action $1" = "enable --now" ]; then action=start; shift; fi
for unit; do
  name=\${unit#*@}; running='${directory}'/$unit.pid
  if [ $action != start ] && [ -e "$running" ]; then
    kill "$(cat "$running")"
    while [ -e "$running" ]; do sleep 0.05; done
  fi
  [ $action != stop ] && [ ! -e "$running" ] || continue
  command=$(sed -n 's/^ExecStart=//p' '${unitFiles}'/"\${unit%@*}@.service")
  mkdir -p '${state}'/$name
  (
    cd '${state}'/$name; set -a; . '${settings}'/$name.env; set +a
    $command & echo $! > "$running"
    wait; rm "$running"
  ) > '${directory}'/$unit.log 2>&1 < /dev/null &
done
`;

function writeSettings(name: string, variables: Readonly<Record<string, string>>): void {
  const lines = Object.entries(variables).map(([variable, value]) => `${variable}='${value}'\n`);
  writeFileSync(join(settings, `${name}.env`), lines.join(""));
}

/** Replaces the manual's system directories and service user with those of the test. */
function adapt(commands: string): string {
  return commands
    .replaceAll("/etc/mobilecoin", settings)
    .replaceAll("/var/lib/mobilecoin", state)
    .replaceAll("chown -R mobilecoin:", `chown -R ${userInfo().uid}`);
}

const follow = (link: string, inputs: Readonly<Record<string, string>>) =>
  operator.follow(readProcedure(link), inputs, adapt);
const run = (commands: string) => operator.follow({ inputs: [], steps: [{ isServer: false, commands }] });
const listClientUris = () => plan.nodes.map((node) => `insecure-mc://${clientResponderId(node)}`).join();
const readLog = (name: string) =>
  readFileSync(join(directory, `mobilecoin-consensus-node@${name}.log`), "utf8");

/** Returns the inputs that identify a node. */
function identify(index: number) {
  const { name, adminPort } = plan.nodes[index]!;
  return { NAME: name, ADMIN_URI: `insecure-mca://127.0.0.1:${adminPort}/` };
}

async function readLatestBlock(path = join(state, "node0/ledger")) {
  await using store = LedgerStore.open(path, { readOnly: true });
  return store.latestBlock();
}

/** Sends payments until `work` finishes. Fails if a payment fails, or if none is confirmed in that time. */
async function payDuring(work: () => Promise<unknown>): Promise<void> {
  await using ledger = await NetworkAccess.open(plan);
  const wallet = new Wallet({ account: devnetAccount(0), ledger });
  let confirmed = 0;
  const done = new AbortController();
  const paying = (async () => {
    while (!done.signal.aborted) {
      await wallet.sync();
      const payment = await wallet.send({ to: devnetAccount(1).defaultSubaddress, amount: 1_000_000n });
      await payment.confirmed();
      confirmed++;
      // Leave the CPU to the servers most of the time.
      await sleep(PAUSE_MS);
    }
  })();
  try {
    await Promise.race([work(), paying]);
    expect(confirmed).toBeGreaterThan(0);
  } finally {
    done.abort();
    await paying;
  }
}

beforeAll(async () => {
  const devnet = await Devnet.start(network, { topology: "dense3", fog: false, anyPorts: true });
  plan = devnet.plan;
  await devnet.close();
  mkdirSync(settings);
  for (const node of plan.nodes) {
    copyFileSync(join(network, "tokens.json"), join(node.folder, "tokens.json"));
    cpSync(join(network, "attestation"), join(node.folder, "attestation"), { recursive: true });
    writeSettings(node.name, {
      MC_CHAIN_ID: "local",
      MC_BLOCK_VERSION: `${plan.blockVersion}`,
      MC_PEER_RESPONDER_ID: peerResponderId(node),
      MC_CLIENT_RESPONDER_ID: clientResponderId(node),
      MC_PEER_LISTEN_URI: `insecure-mcp://127.0.0.1:${node.peerPort}/`,
      MC_CLIENT_LISTEN_URI: `insecure-mc://127.0.0.1:${node.clientPort}/`,
      MC_ADMIN_LISTEN_URI: `insecure-mca://127.0.0.1:${node.adminPort}/`,
      MC_MSG_SIGNER_KEY: Buffer.from(encodeEd25519PrivateDer(node.messageSigningSeed)).toString("base64"),
      MC_NETWORK: "network.toml",
      MC_TOKENS: "tokens.json",
      MC_LEDGER_PATH: "ledger",
      MC_SEALED_BLOCK_SIGNING_KEY: "signing-key",
      MC_DEST: "archive",
      MC_ENCLAVE_MODE: "worker",
      MC_DEVELOPMENT_ROOT: "attestation",
      MC_SEAL_FOLDER: "seal",
    });
  }
  const [first] = plan.nodes;
  writeFileSync(sources, `[[sources]]\ntx_source_url = "${nodeArchiveFolder(first!)}"\n`);
  writeSettings("watcher", {
    MC_SOURCES_PATH: sources,
    MC_WATCHER_DB: "db",
    MC_CLIENT_LISTEN_URI: "insecure-watcher://127.0.0.1:0/",
  });

  operator = new Operator(directory, { PATH: installCommand(directory) });
  writeFileSync(join(directory, "bin/systemctl"), SYSTEMCTL, { mode: 0o755 });
});

beforeEach(async () => {
  await run(`systemctl start mobilecoin-{consensus-node,ledger-distribution}@node{0,1,2} mobilecoin-watcher@watcher
    mobilecoin consensus-tool wait-for-block --index 0 ${listClientUris()}`);
}, LONG.timeout);

afterAll(() => {
  operator?.[Symbol.dispose]();
  rmSync(directory, { recursive: true, force: true });
});

test("payments continue during a rolling upgrade", LONG, async () => {
  for (const index of plan.nodes.keys())
    await payDuring(() => follow("restarts.md#upgrade-without-downtime", identify(index)));
});

test.for(["a lost disk", "a rollback"])("a node is restored after %s", LONG, async (failure) => {
  const FILES = "network.toml tokens.json attestation";
  await follow("restarts.md#back-up-a-node", { NAME: "node2", FILES, BACKUP });
  await payDuring(async () => {
    // After a rollback, all files exist, and the procedure must not let the node use their votes.
    if (failure === "a lost disk") await follow("drills.md#lose-a-validators-disk", identify(2));
    await follow("restarts.md#restore-a-node", { ...identify(2), ...PATHS, BACKUP, ARCHIVE });
  });
  expect(readLog("node2")).toContain("the wait for lost votes has ended");
  expect(globSync("node2/*.old-*", { cwd: state })).toHaveLength(failure === "a lost disk" ? 0 : 3);
});

test("a node keeps its votes when its ledger is replaced", LONG, async () => {
  await follow("restarts.md#replace-a-ledger", { ...identify(1), LEDGER: "ledger", ARCHIVE });
  expect(readLog("node1")).not.toContain("lost its votes");
});

test("a watcher is restored after a lost disk", LONG, async () => {
  const inputs = {
    NAME: "watcher",
    WATCHER_DB: join(state, "watcher/db"),
    BACKUP: join(directory, "watcher.tar.gz"),
  };
  await follow("archives.md#back-up-a-watcher", { ...inputs, SOURCES: sources });
  await run(`systemctl stop mobilecoin-watcher@watcher\nrm -r '${state}'/watcher '${settings}'/watcher.*`);
  await follow("archives.md#restore-a-watcher", inputs);
  expect(globSync("watcher.*", { cwd: settings }).sort()).toEqual(["watcher.env", "watcher.toml"]);
});

test("restored archives supply a complete ledger copy", LONG, async () => {
  await follow("archives.md#restore-an-archive", { NAME: "node0", ARCHIVE });
  const LEDGER = join(directory, "copy");
  const ARCHIVES = `${ARCHIVE},${join(state, "node2/archive")}`;
  await follow("archives.md#copy-a-ledger", { LEDGER, PEERS: listClientUris(), ARCHIVES });
  expect(await readLatestBlock(LEDGER)).toEqual(await readLatestBlock());
});

test("the network halts and resumes", LONG, async () => {
  const { inputs, steps } = readProcedure("maintenance.md#halt-the-network-for-a-change");
  const N = `${(await readLatestBlock()).index}`;
  for (const step of steps) {
    for (const index of plan.nodes.keys())
      await operator.follow({ inputs, steps: [step] }, { ...identify(index), N }, adapt);
  }
  expect(readLog("node0")).not.toContain("the node has halted");
});

test("a waiver ends the wait for lost votes without a new block", LONG, async () => {
  const unit = "mobilecoin-consensus-node@node1";
  await run(`systemctl stop ${unit}\nrm -r '${state}'/node1/signing-key.votes\nsystemctl start ${unit}`);
  await expect.poll(() => readLog("node1")).toContain("the node has lost its votes");
  await follow("lost-votes.md#waive-the-wait", {
    LEDGER: join(state, "node1/ledger"),
    SEALED_KEY: join(state, "node1/signing-key"),
    ADMIN_URI: identify(1).ADMIN_URI,
    BLOCK_ID: bytesToHex((await readLatestBlock()).id),
  });
  expect(readLog("node1")).toContain("an operator has waived the wait");
});
