import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { parseEnv } from "node:util";
import { createClient } from "@connectrpc/connect";
import { referenceSimulationAuthority, simulatedSigStruct } from "@mobilecoin-ts/attestation";
import { bytesToHex, encodeEd25519PrivateDer } from "@mobilecoin-ts/crypto";
import {
  clientResponderId,
  Devnet,
  devnetAccount,
  type NodePlan,
  nodeArchiveFolder,
  nodeLedgerFolder,
  peerResponderId,
  sigStructFile,
} from "@mobilecoin-ts/devnet";
import { convertLedgerToReference, copyOriginLedger, LedgerStore } from "@mobilecoin-ts/ledger-store";
import { createIdempotencyKey, formatNetwork, openWallet, testnet } from "@mobilecoin-ts/sdk";
import { grpcTransport } from "@mobilecoin-ts/service";
import { ServiceUri } from "@mobilecoin-ts/wire";
import { MobilecoindAPI } from "@mobilecoin-ts/wire/gen/mobilecoind_api_pb";
import { TimestampResultCode } from "@mobilecoin-ts/wire/gen/watcher_pb";
import { afterAll, beforeAll, expect, test, vi } from "vitest";
import { DEFAULT_FEE_RECIPIENT } from "../../../packages/node/consensus/src/enclave/trusted-config.ts";
import { writeReferenceWatcherDb } from "../../../packages/node/ledger-sync/src/testing/reference-watcher-db.ts";
import { mobilecoinHere, startMobilecoin } from "../../testkit/cli/mobilecoin.ts";
import { Operator, readProcedure } from "../../testkit/cli/procedure.ts";
import { installCommand, type Step, type Terminal } from "../../testkit/cli/terminal.ts";

// A devnet that presents the reference's root and enclave identity stands in for a Rust network. It has two nodes, so
// a block proves that the replaced node has attested its peer and takes part in consensus.

const directory = mkdtempSync(join(tmpdir(), "migration-"));
const at = (name: string) => join(directory, name);
const parts = new AsyncDisposableStack();
let devnet: Devnet;
let replaced: NodePlan;
let variables: Readonly<Record<string, string>>;
let terminal: Terminal;
/** The current procedure's remaining steps. */
let steps: Step[] = [];

/**
 * Makes the shell record each command's variables and arguments instead of running it. Short commands then run in this
 * process, which saves most of the test's CPU time.
 */
const RECORD_COMMANDS = `mobilecoin() { { env | sed -n /^MC_/p; printf '%s\\n' -- "$@" ""; } >> commands; }`;

const clientUri = (node: NodePlan) => `insecure-mc://${clientResponderId(node)}/`;

beforeAll(async () => {
  parts.defer(() => rmSync(directory, { recursive: true, force: true }));
  const css = simulatedSigStruct({
    mrEnclave: new Uint8Array(32).fill(0xab),
    productId: 1,
    securityVersion: 10,
  });
  // Replace the signer's key, as a reference build would.
  css.fill(0xcd, 128, 512);
  const simulationRoot = referenceSimulationAuthority({ now: new Date(Date.now() - 3_600_000) });
  devnet = parts.use(
    await Devnet.start(at("network"), {
      topology: "dense2",
      anyPorts: true,
      simulationRoot,
      enclaveSigStruct: css,
    }),
  );
  replaced = devnet.plan.nodes[1]!;
  await devnet.stopNode(replaced.name);
  await convertLedgerToReference(nodeLedgerFolder(replaced), at("rust-ledger"));
  writeReferenceWatcherDb(at("rust-watcher"));
  // The length of a 32-byte key that Intel's SDK has sealed.
  writeFileSync(at("rust-sealed-key"), new Uint8Array(592).fill(4), { mode: 0o600 });
  variables = {
    MC_CHAIN_ID: "local",
    MC_BLOCK_VERSION: `${devnet.plan.blockVersion}`,
    MC_TOKENS: at("network/tokens.json"),
    MC_NETWORK: join(replaced.folder, "network.toml"),
    MC_MSG_SIGNER_KEY: Buffer.from(encodeEd25519PrivateDer(replaced.messageSigningSeed)).toString("base64"),
    MC_PEER_RESPONDER_ID: peerResponderId(replaced),
    MC_CLIENT_RESPONDER_ID: clientResponderId(replaced),
    MC_PEER_LISTEN_URI: `insecure-mcp://127.0.0.1:${replaced.peerPort}/`,
    MC_CLIENT_LISTEN_URI: `insecure-mc://127.0.0.1:${replaced.clientPort}/`,
    MC_LEDGER_PATH: at("rust-ledger"),
    MC_SEALED_BLOCK_SIGNING_KEY: at("rust-sealed-key"),
    MC_FEE_SPEND_PUBLIC_KEY: bytesToHex(DEFAULT_FEE_RECIPIENT.spendPublicKey),
    MC_FEE_VIEW_PUBLIC_KEY: bytesToHex(DEFAULT_FEE_RECIPIENT.viewPublicKey),
  };
});
afterAll(() => parts.disposeAsync());

/** Opens a new shell for a section of the page. Fails if the previous section has steps left. */
async function openProcedure(anchor: string, inputs: Record<string, string>, env: NodeJS.ProcessEnv = {}) {
  expect(steps).toEqual([]);
  const procedure = readProcedure(`migration.md#${anchor}`);
  const operator = parts.use(new Operator(directory, { ...env, PATH: installCommand(directory) }));
  terminal = await operator.follow({ ...procedure, steps: [] }, inputs);
  steps = [...procedure.steps];
}

/** Runs the procedure's remaining steps, up to and including the first one that matches. */
async function followUntil(last: RegExp): Promise<void> {
  const count = steps.findIndex(({ commands }) => last.test(commands)) + 1;
  expect(count).toBeGreaterThan(0);
  for (const { isServer, commands } of steps.splice(0, count)) {
    writeFileSync(at("commands"), "");
    // `exec` runs the real command, and makes `$!` the server's own process id.
    await terminal.run({
      isServer,
      commands: isServer ? `exec ${commands}` : `${RECORD_COMMANDS}\n${commands}`,
    });
    for (const recorded of readFileSync(at("commands"), "utf8").split("\n\n").slice(0, -1)) {
      const [environment = "", words = ""] = recorded.split(/^--\n/m);
      expect(await runWith(parseEnv(environment), words.split("\n"))).toMatchObject({ status: 0 });
    }
  }
}

/** Runs a command in this process, with additional environment variables. */
function runWith(environment: NodeJS.Dict<string>, words: readonly string[]) {
  for (const [name, value] of Object.entries(environment)) vi.stubEnv(name, value);
  return mobilecoinHere(words).finally(() => vi.unstubAllEnvs());
}

/** Sends a payment and returns the index of its block. */
async function pay(): Promise<bigint> {
  await using wallet = await openWallet({ account: devnetAccount(0), network: devnet.ledger });
  const payment = await wallet.pay(
    { to: devnetAccount(1).defaultSubaddress, amount: 1n },
    { idempotencyKey: createIdempotencyKey() },
  );
  return await payment.confirmed();
}

/** Returns the error of a node that has the converted ledger, but otherwise the Rust node's configuration. */
async function startupError(...flags: readonly string[]): Promise<string> {
  const { err } = await runWith(variables, [
    ...["consensus-node", "--ledger-path", at("ledger"), "--log", "silent", "--enclave-workers", "0"],
    ...["--enclave-mode", "worker", "--simulation-root", "reference", "--seal-folder", at("seal"), ...flags],
  ]);
  return err;
}

test("the ledger is converted", async () => {
  await openProcedure(
    "replace-a-validator",
    { DATA: directory, CONSENSUS_ENCLAVE_CSS: sigStructFile(devnet.dataDir) },
    { ...variables, MC_ENCLAVE_MODE: "worker", MC_ENCLAVE_WORKERS: "0" },
  );
  await followUntil(/ledger convert/);
});

test("a node names the sealed key file that it cannot use, and leaves it unchanged", async () => {
  const before = readFileSync(at("rust-sealed-key"));
  expect(await startupError()).toContain(`cannot unseal the block signing key in ${at("rust-sealed-key")}:`);
  expect(readFileSync(at("rust-sealed-key"))).toEqual(before);
});

test("the enclave receives the fee recipient", async () => {
  expect(await startupError("--fee-view-public-key", "ff".repeat(32))).toMatch(/fee recipient/);
});

test("the replacement takes part in consensus", async () => {
  await followUntil(/^mobilecoin consensus-node/);
  expect(await pay()).toBe(1n);
  await using ledger = LedgerStore.open(at("ledger"), { readOnly: true });
  await expect.poll(() => ledger.blockCount()).toBe(2n);
});

test("the network continues with the ledger that was converted back", async () => {
  await terminal.run({ isServer: false, commands: "kill $! && wait $!" });
  await openProcedure("go-back", { DATA: directory });
  await followUntil(/--to-reference/);
  rmSync(nodeLedgerFolder(replaced), { recursive: true });
  await copyOriginLedger(nodeLedgerFolder(replaced), at("reference-ledger"));
  await devnet.startNode(replaced.name);
  expect((await devnet.status()).map(({ blockCount }) => blockCount)).toEqual([2n, 2n]);
  expect(await pay()).toBe(2n);
});

test("mobilecoind returns signatures from the converted watcher database and from the archives", async () => {
  await openProcedure("convert-a-watcher-database", { MC_WATCHER_DB: at("rust-watcher"), DATA: directory });
  await followUntil(/watcher convert/);
  expect(steps).toEqual([]);
  const archive = nodeArchiveFolder(devnet.plan.nodes[0]!);
  const consensus = devnet.plan.nodes.map(clientUri);
  writeFileSync(
    at("network.json"),
    formatNetwork({
      ...{ name: "Local", chainId: "local", asOf: "2026-01-01", tokens: [] },
      ...{ consensus, fogView: [], fogLedger: [], trust: testnet.trust },
    }),
  );
  await using daemon = startMobilecoin([
    ...["mobilecoind", "--chain-id", "local", "--network", at("network.json"), "--tx-source-url", archive],
    ...["--ledger-db", at("synced"), "--watcher-db", at("watcher-db"), "--mobilecoind-db", at("monitors")],
    ...["--listen-uri", "insecure-mobilecoind://127.0.0.1:0/", "--poll-interval", "1", "--num-workers", "1"],
    "--no-api-key",
  ]);
  const [, uri = ""] = await daemon.says(/mobilecoind at (\S+)/);
  using transport = grpcTransport(new ServiceUri("mobilecoind", uri));
  const getBlock = (block: bigint) => createClient(MobilecoindAPI, transport).getBlock({ block });
  await expect.poll(async () => (await getBlock(2n)).signatures).toHaveLength(3);

  const { signatures, timestamp, timestampResultCode } = await getBlock(2n);
  expect([timestampResultCode, timestamp]).toEqual([TimestampResultCode.TimestampFound, 1_700_000_229n]);
  const { signer, signedAt } = devnet.store.blockData(2n).signature!;
  expect(signatures.find(({ srcUrl }) => srcUrl === pathToFileURL(`${archive}/`).href)).toMatchObject({
    filename: "00/00/00/00/00/00/00/0000000000000002.pb",
    signature: { signer: { data: signer }, signedAt },
  });
  expect(await getBlock(0n)).toMatchObject({
    signatures: [],
    timestampResultCode: TimestampResultCode.BlockIndexOutOfBounds,
  });
});
