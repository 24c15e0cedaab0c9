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
import { fileURLToPath, pathToFileURL } from "node:url";
import { formatNetworkConfig, type NetworkConfig, parseNetworkConfig } from "@mobilecoin-ts/consensus";
import { bytesToHex, encodeEd25519PrivateDer } from "@mobilecoin-ts/crypto";
import {
  clientResponderId,
  Devnet,
  devnetAccount,
  NetworkAccess,
  type NetworkPlan,
  type NodePlan,
  nodeArchiveFolder,
  peerResponderId,
} from "@mobilecoin-ts/devnet";
import { LedgerStore } from "@mobilecoin-ts/ledger-store";
import { sleep } from "@mobilecoin-ts/runtime";
import { createIdempotencyKey, type OpenWallet, openWallet } from "@mobilecoin-ts/sdk";
import { ServiceUri } from "@mobilecoin-ts/wire";
import { afterAll, beforeAll, beforeEach, expect, test } from "vitest";
import { freePorts } from "../../../packages/node/service/src/run/free-ports.ts";
import { mobilecoinHere } from "../../testkit/cli/mobilecoin.ts";
import { Operator, readProcedure, sliceProcedure } from "../../testkit/cli/procedure.ts";
import { installCommand } from "../../testkit/cli/terminal.ts";

const unitFiles = fileURLToPath(new URL("../../../deploy/systemd", import.meta.url));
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
/** The indices of the nodes with which the network starts. */
const PLANNED = [0, 1, 2];
const LONG = { timeout: 900_000 };

let plan: NetworkPlan;
/** The three planned nodes, and a fourth one that joins later. */
let nodes: readonly NodePlan[];
let operator: Operator;

/** Emulates systemd: runs each unit's command in its directory with its environment file, and stops it with SIGTERM. */
const SYSTEMCTL = `#!/bin/bash
action=$1; shift
if [ "$action $1" = "enable --now" ]; then action=start; shift; fi
if [ "$action $1" = "disable --now" ]; then action=stop; shift; fi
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

const follow = (link: string, inputs: Readonly<Record<string, string>>, start = 0, end?: number) =>
  operator.follow(sliceProcedure(readProcedure(link), start, end), inputs, adapt);
const run = (commands: string) => operator.follow({ inputs: [], steps: [{ isServer: false, commands }] });
const listClientUris = () => plan.nodes.map((node) => `insecure-mc://${clientResponderId(node)}`).join();
const readLog = (name: string) =>
  readFileSync(join(directory, `mobilecoin-consensus-node@${name}.log`), "utf8");

/** Returns the inputs that identify a node. */
const identify = (index: number) => ({ NAME: `node${index}` });

async function readLatestBlock(path = join(state, "node0/ledger")) {
  await using store = LedgerStore.open(path, { readOnly: true });
  return store.latestBlock();
}

async function pay(wallet: OpenWallet): Promise<void> {
  await wallet.sync();
  const payment = await wallet.pay(
    { to: devnetAccount(1).defaultSubaddress, amount: 1_000_000n },
    { idempotencyKey: createIdempotencyKey() },
  );
  await payment.confirmed();
}

/** Sends payments until `work` finishes. Fails if a payment fails, or if none is confirmed in that time. */
async function payDuring(work: () => Promise<unknown>): Promise<void> {
  await using ledger = await NetworkAccess.open(plan);
  await using wallet = await openWallet({ account: devnetAccount(0), network: ledger });
  let confirmed = 0;
  const done = new AbortController();
  const paying = (async () => {
    while (!done.signal.aborted) {
      await pay(wallet);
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

/** Sends a payment, and waits until the specified nodes have the same block for it. */
async function expectAgreement(...indices: readonly number[]): Promise<void> {
  await using ledger = await NetworkAccess.open({ ...plan, nodes: indices.map((index) => nodes[index]!) });
  await using wallet = await openWallet({ account: devnetAccount(0), network: ledger });
  await pay(wallet);
  const block = ledger.store.latestBlock();
  for (const store of ledger.stores) await expect.poll(() => store.latestBlock()).toEqual(block);
}

/** Waits until a node passes a check, and returns the output. Runs in this process to save CPU time. */
async function check(index: number, condition: "voting" | "safe-to-stop"): Promise<string> {
  const result = await mobilecoinHere([
    "consensus-tool",
    "check",
    "--environment-file",
    join(settings, `node${index}.env`),
    "--for",
    condition,
    "--wait",
    "600",
  ]);
  expect(result).toMatchObject({ status: 0 });
  return result.out;
}

async function restart(index: number, whileDown?: () => Promise<void>): Promise<void> {
  await run(`systemctl stop mobilecoin-consensus-node@node${index}`);
  await whileDown?.();
  await run(`systemctl start mobilecoin-consensus-node@node${index}`);
  await check(index, "voting");
}

/** Restarts the planned nodes one at a time. `whileLastIsDown` runs when the others have their new settings. */
async function restartInTurn(whileLastIsDown?: () => Promise<void>): Promise<void> {
  for (const index of PLANNED) {
    await check(index, "safe-to-stop");
    await restart(index, index === PLANNED.at(-1) ? whileLastIsDown : undefined);
  }
}

const readNetwork = (index: number) =>
  parseNetworkConfig(readFileSync(join(state, `node${index}/network.toml`), "utf8"), "toml");

function writeNetwork(index: number, config: NetworkConfig): void {
  writeFileSync(join(state, `node${index}/network.toml`), formatNetworkConfig(config, "toml"));
}

/** Edits the network files of the three planned nodes. */
function editNetworks(edit: (config: NetworkConfig, index: number) => Partial<NetworkConfig>): void {
  for (const index of PLANNED) {
    const config = readNetwork(index);
    writeNetwork(index, { ...config, ...edit(config, index) });
  }
}

/** Returns a node's peer URI with the public key that `network new-key` has printed. */
function createPeerUri(node: NodePlan, output: string): ServiceUri {
  const key = /^[0-9a-f]{64}/m.exec(output)?.[0];
  return new ServiceUri("consensusPeer", `insecure-mcp://${peerResponderId(node)}/?consensus-msg-key=${key}`);
}

beforeAll(async () => {
  const devnet = await Devnet.start(network, { topology: "dense3", fog: false, anyPorts: true });
  plan = devnet.plan;
  await devnet.close();
  mkdirSync(settings);
  const [clientPort = 0, peerPort = 0, adminPort = 0] = await freePorts(3);
  const folder = join(state, "node3");
  mkdirSync(folder);
  // The fourth node has a copy of the first one's key until its procedure creates a new one.
  nodes = [...plan.nodes, { ...plan.nodes[0]!, name: "node3", folder, clientPort, peerPort, adminPort }];
  for (const node of nodes) {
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
  await run(
    "systemctl start mobilecoin-{consensus-node,ledger-distribution}@node{0,1,2} mobilecoin-watcher@watcher",
  );
  const result = await mobilecoinHere(["consensus-tool", "wait-for-block", "--index", "0", listClientUris()]);
  expect(result).toMatchObject({ status: 0 });
}, LONG.timeout);

afterAll(() => {
  operator?.[Symbol.dispose]();
  rmSync(directory, { recursive: true, force: true });
});

test("payments continue during a rolling restart, and a validator joins and leaves", LONG, async () => {
  const original = PLANNED.map(readNetwork);
  const added = nodes[3]!;
  const trustOthers = (index: number) => {
    const others = nodes.toSpliced(index, 1);
    const members = others.map((node) => ({ kind: "node" as const, responderId: peerResponderId(node) }));
    const txSourceUrls = others.map((node) => `${pathToFileURL(nodeArchiveFolder(node))}/`);
    return { quorumSet: { threshold: 2, members }, txSourceUrls };
  };
  const peers = new Map(original.flatMap((config) => config.broadcastPeers).map((uri) => [uri.href, uri]));
  writeNetwork(3, { broadcastPeers: [...peers.values()], knownPeers: [], ...trustOthers(3) });

  const inputs = { ...identify(3), ARCHIVE };
  const { output } = await follow("consensus.md#add-a-validator", inputs, 0, 1);
  editNetworks(({ broadcastPeers }) => ({
    broadcastPeers: [...broadcastPeers, createPeerUri(added, output)],
  }));
  for (const index of PLANNED)
    await payDuring(() => follow("restarts.md#upgrade-without-downtime", identify(index)));
  await follow("consensus.md#add-a-validator", inputs, 1);
  editNetworks((_, index) => trustOthers(index));
  // A quorum is now three nodes, so this block needs the new node's votes.
  await restartInTurn(() => expectAgreement(0, 1, 3));
  await expect.poll(() => check(2, "voting")).toContain(`peer ${peerResponderId(added)}: voting`);

  editNetworks((_, index) => ({ quorumSet: original[index]!.quorumSet }));
  await restartInTurn();
  await follow("consensus.md#remove-a-validator", identify(3));
  expect(globSync("*@node3.pid", { cwd: directory })).toEqual([]);
  editNetworks((_, index) => original[index]!);
  await restartInTurn(() => expectAgreement(0, 1));
  expect(await check(2, "voting")).not.toContain(peerResponderId(added));
});

test("a node votes with a new message-signing key", LONG, async () => {
  const inputs = identify(0);
  const { output } = await follow("consensus.md#replace-a-message-signing-key", inputs, 0, 1);
  await follow("consensus.md#replace-a-message-signing-key", inputs, 1);
  const changed = createPeerUri(nodes[0]!, output);
  editNetworks(({ broadcastPeers }) => ({
    broadcastPeers: broadcastPeers.map((uri) => (uri.responderId === changed.responderId ? changed : uri)),
  }));

  // The network has no spare node, so the page omits the `safe-to-stop` checks.
  await restart(1);
  await restart(2, () => expectAgreement(0, 1));
  await expect.poll(() => check(2, "voting")).toContain(`peer ${changed.responderId}: voting`);

  const backup = await follow("restarts.md#back-up-a-node", { ...inputs, FILES: "network.toml", BACKUP });
  expect(backup.output).toMatch(/node0\/messages-\d+\.pem$/m);
});

test.for(["a lost disk", "a rollback"])("a node is restored after %s", LONG, async (failure) => {
  const FILES = "network.toml tokens.json attestation";
  await follow("restarts.md#back-up-a-node", { NAME: "node2", FILES, BACKUP });
  await payDuring(async () => {
    // After a rollback, all files exist, and the procedure must not let the node use their votes.
    if (failure === "a lost disk") await follow("restarts.md#lose-a-validators-disk", identify(2));
    await follow("restarts.md#restore-a-node", { ...identify(2), BACKUP, ARCHIVE });
  });
  expect(readLog("node2")).toContain("the wait for lost votes has ended");
  expect(globSync("node2/*.old-*", { cwd: state })).toHaveLength(failure === "a lost disk" ? 0 : 3);
});

test("a node keeps its votes when its ledger is replaced", LONG, async () => {
  await follow("restarts.md#replace-a-ledger", { ...identify(1), ARCHIVE });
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
  const { inputs, steps } = readProcedure("consensus.md#halt-the-network-for-a-change");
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
  await follow("restarts.md#waive-the-wait", {
    ...identify(1),
    BLOCK_ID: bytesToHex((await readLatestBlock()).id),
  });
  expect(readLog("node1")).toContain("an operator has waived the wait");
});
