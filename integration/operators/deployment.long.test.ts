import { copyFileSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { encodeEd25519PrivateDer } from "@mobilecoin-ts/crypto";
import {
  clientResponderId,
  Devnet,
  devnetAccount,
  NetworkAccess,
  type NetworkPlan,
  nodeArchiveFolder,
  peerResponderId,
} from "@mobilecoin-ts/devnet";
import { sleep } from "@mobilecoin-ts/runtime";
import { Wallet } from "@mobilecoin-ts/sdk";
import { afterAll, beforeAll, expect, test } from "vitest";
import { installCommand, type Step, stepsOf, Terminal } from "../../testkit/cli/terminal.ts";

const page = fileURLToPath(new URL("../../docs/operators/deployment-consensus.md", import.meta.url));
const unitFiles = fileURLToPath(new URL("../../deploy/systemd", import.meta.url));
/** The delay between payments. */
const PAUSE_MS = 300;
const directory = mkdtempSync(join(tmpdir(), "deployment-"));
const settings = join(directory, "etc");
const network = join(directory, "network");
/** The parent of every server's directory. Node directories follow the devnet layout. */
const state = join(network, "nodes");

let plan: NetworkPlan;
let terminal: Terminal;

/** Emulates systemd: runs each unit's command in its directory with its environment file, and stops it with SIGTERM. */
const SYSTEMCTL = `#!/bin/bash
action=$1; shift
for unit; do
  name=\${unit#*@}; running='${directory}'/$unit.pid
  if [ $action != start ]; then
    kill "$(cat "$running")"
    while [ -e "$running" ]; do sleep 0.05; done
  fi
  [ $action != stop ] || continue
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

/** Replaces the manual's system directories and default ports with those of the test. */
function here({ isServer, commands }: Step): Step {
  const text = commands
    .replaceAll("/etc/mobilecoin", settings)
    .replaceAll("/var/lib/mobilecoin", state)
    // Another process may be using the default ports.
    .replaceAll(
      /127\.0\.0\.1:340(\d)/g,
      (_, node: string) => `127.0.0.1:${plan.nodes[Number(node)]!.adminPort}`,
    );
  return { isServer, commands: text };
}

beforeAll(async () => {
  const devnet = await Devnet.start(network, { topology: "dense3", fog: false, anyPorts: true });
  plan = devnet.plan;
  await devnet.close();
  mkdirSync(settings);
  for (const node of plan.nodes) {
    copyFileSync(join(network, "tokens.json"), join(node.folder, "tokens.json"));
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
      MC_DEVELOPMENT_ROOT: join(network, "attestation"),
      MC_SEAL_FOLDER: join(network, "seal"),
    });
  }
  const [first] = plan.nodes;
  const sources = join(settings, "watcher.toml");
  writeFileSync(sources, `[[sources]]\ntx_source_url = "${nodeArchiveFolder(first!)}"\n`);
  writeSettings("watcher", {
    MC_SOURCES_PATH: sources,
    MC_WATCHER_DB: "db",
    MC_CLIENT_LISTEN_URI: "insecure-watcher://127.0.0.1:0/",
  });

  terminal = new Terminal(directory, { ...process.env, PATH: installCommand(directory) });
  writeFileSync(join(directory, "bin/systemctl"), SYSTEMCTL, { mode: 0o755 });
});

afterAll(() => {
  terminal?.close();
  rmSync(directory, { recursive: true, force: true });
});

// Thirty processes and a continuously paying wallet are too slow for every run of the suite.
test("payments continue while servers are replaced, backed up and restored with the manual's commands", {
  timeout: 900_000,
}, async () => {
  const units = [
    ...plan.nodes.flatMap(({ name }) => [
      `mobilecoin-consensus-node@${name}`,
      `mobilecoin-ledger-distribution@${name}`,
    ]),
    "mobilecoin-watcher@watcher",
  ];
  const uris = plan.nodes.map((node) => `insecure-mc://${clientResponderId(node)}`);
  const start = `systemctl start ${units.join(" ")}\nmobilecoin consensus-tool wait-for-block --index 0 ${uris.join()}`;
  await terminal.run({ isServer: false, commands: start });
  await using ledger = await NetworkAccess.open(plan);
  const wallet = new Wallet({ account: devnetAccount(0), ledger });
  const paid: bigint[] = [];
  const done = new AbortController();
  const paying = (async () => {
    while (!done.signal.aborted) {
      await wallet.sync();
      const payment = await wallet.send({ to: devnetAccount(1).defaultSubaddress, amount: 1_000_000n });
      paid.push(await payment.confirmed());
      // Leave the CPU to the servers most of the time.
      await sleep(PAUSE_MS);
    }
  })();
  try {
    const steps = stepsOf(page);
    expect(steps.length).toBeGreaterThan(8);
    for (const step of steps) {
      const before = paid.length;
      await Promise.race([terminal.run(here(step)), paying]);
      if (step.commands.includes("--for voting")) expect(paid.length).toBeGreaterThan(before);
    }
  } finally {
    done.abort();
    await paying;
  }
});
