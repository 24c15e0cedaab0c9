import { existsSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { Writable } from "node:stream";
import { DEFAULT_FEE_RECIPIENT } from "@mobilecoin-ts/consensus/internal";
import { bytesToHex, ed25519PublicKey, encodeEd25519PrivateDer } from "@mobilecoin-ts/crypto";
import { Command } from "commander";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { describeFailure } from "../../../core/describe-failure.ts";
import { addConsensusNodeCommand } from "./command.ts";

let directory: string;
beforeAll(() => {
  directory = mkdtempSync(join(tmpdir(), "consensus-node-command-"));
  const network = { broadcast_peers: [], tx_source_urls: [], quorum_set: { threshold: 0, members: [] } };
  writeFileSync(join(directory, "network.json"), JSON.stringify(network));
});
afterAll(() => rmSync(directory, { recursive: true }));

const GRAMINE = { "enclave-mode": "gramine", "development-root": undefined, "seal-folder": undefined };

type Changes = Readonly<Record<string, string | true | undefined>>;

/** Runs the command and returns the error that prevents it from starting. */
async function errorOutputOf(changed: Changes): Promise<string> {
  const at = (name: string) => join(directory, name);
  const options: Changes = {
    "chain-id": "local",
    "peer-responder-id": "localhost:1",
    "client-responder-id": "localhost:2",
    "msg-signer-key": Buffer.from(encodeEd25519PrivateDer(new Uint8Array(32))).toString("base64"),
    network: at("network.json"),
    "ledger-path": at("ledger"),
    "sealed-block-signing-key": at("sealed-key"),
    "development-root": at("attestation"),
    "seal-folder": at("seal"),
    ...changed,
  };
  let stderr = "";
  const sink = new Writable({
    write(chunk, _encoding, done) {
      stderr += chunk;
      done();
    },
  });
  const program = new Command("mobilecoin").exitOverride();
  addConsensusNodeCommand(program, { terminal: { out: sink, err: sink } });
  program.commands[0]?.exitOverride().configureOutput({
    writeErr: (text) => {
      stderr += text;
    },
  });
  const args = Object.entries(options).flatMap(([name, value]) =>
    value === undefined ? [] : value === true ? [`--${name}`] : [`--${name}`, value],
  );
  try {
    await program.parseAsync(["consensus-node", ...args], { from: "user" });
  } catch (error) {
    return stderr + describeFailure(error);
  }
  throw new Error("the node started unexpectedly");
}

test.each<[string, Changes, RegExp]>([
  ["a simulated enclave in a public network", { "chain-id": "main" }, /development root/],
  ["a missing network file", { network: "/nowhere/network.toml" }, /cannot be read/],
  ["an invalid key, without echoing it", { "msg-signer-key": "SECRETVALUE" }, /private Ed25519 key/],
  ["an invalid secret, without echoing it", { "client-auth-token-secret": "SECRETVALUE" }, /64 hex/],
  ["a missing origin ledger", { "origin-block-path": "/nowhere" }, /does not exist/],
  [
    "an invalid CORS origin",
    { "cors-origins": "https://a.example, b.example" },
    /"b.example" is not a valid origin/,
  ],
  ["an unknown block version", { "block-version": "5" }, /0 to 4/],
  ["gramine without a manifest", GRAMINE, /requires --gramine-manifest/],
  ["an unsigned manifest", { ...GRAMINE, "gramine-manifest": "none" }, /none\.manifest\.sgx/],
  [
    "a manifest with a simulated enclave",
    { "gramine-manifest": "none" },
    /--gramine-manifest .* --enclave-mode process/,
  ],
  [
    "simulation keys with a hardware enclave",
    { "enclave-mode": "gramine" },
    /--development-root .* --enclave-mode gramine/,
  ],
  [
    "a simulation root with a hardware enclave",
    { ...GRAMINE, "simulation-root": "reference" },
    /--simulation-root does not apply to --enclave-mode gramine/,
  ],
  [
    "another identity for a hardware enclave",
    { ...GRAMINE, "enclave-css": "any.css" },
    /--enclave-css does not apply to --enclave-mode gramine/,
  ],
  [
    "the reference's simulation root in a public network",
    { "chain-id": "main", "development-root": undefined, "simulation-root": "reference" },
    /chain main requires Intel's root/,
  ],
  ["two attestation roots", { "simulation-root": "reference" }, /two different attestation roots/],
  ["a missing SIGSTRUCT", { "enclave-css": "/nowhere.css" }, /nowhere\.css is not an enclave SIGSTRUCT/],
  ["only a fee view key", { "fee-view-public-key": "00".repeat(32) }, /must be used together/],
  ["only a fee spend key", { "fee-spend-public-key": "00".repeat(32) }, /must be used together/],
])("refuses %s", async (_, changed, reason) => {
  const errorOutput = await errorOutputOf(changed);
  expect(errorOutput).toMatch(reason);
  expect(errorOutput).not.toContain("SECRETVALUE");
});

test("warns about unknown keys in its configuration files and continues", async () => {
  const tokens = join(directory, "tokens.json");
  writeFileSync(tokens, '\uFEFF{ "tokens": [{ "token_id": 0, "minimum_fees": 1000000 }] }');
  const stderr = await errorOutputOf({ tokens, "origin-block-path": "/nowhere" });
  expect(stderr).toMatch(
    /^warning: .*tokens\.json, line 1, column 31: .*minimum_fees .* did you mean minimum_fee\?$/m,
  );
  expect(stderr).toMatch(/does not exist/);
});

/** Stops a node after the checks of its settings, and before it starts an enclave. */
const MISSING_ORIGIN = { "origin-block-path": "/nowhere" };

test("requires fee keys except on the chain local, and prints the default ones", async () => {
  const spend = bytesToHex(DEFAULT_FEE_RECIPIENT.spendPublicKey);
  const view = bytesToHex(DEFAULT_FEE_RECIPIENT.viewPublicKey);
  const example = { ...MISSING_ORIGIN, "chain-id": "example" };
  const refusal = await errorOutputOf(example);
  expect(refusal).toContain(`MC_FEE_SPEND_PUBLIC_KEY=${spend}`);
  expect(refusal).toContain(`MC_FEE_VIEW_PUBLIC_KEY=${view}`);
  expect(refusal).toContain("all nodes must change them together");

  const keys = { "fee-spend-public-key": spend, "fee-view-public-key": view };
  expect(await errorOutputOf({ ...example, ...keys })).toMatch(/does not exist/);
  expect(await errorOutputOf(MISSING_ORIGIN)).toMatch(/does not exist/);
});

describe("a quorum set that allows disjoint quorums", () => {
  const WARNING = /^warning: .*\{localhost:1, b:1\} and \{c:1, d:1\}.*\n.*does not exist/m;

  function createNode() {
    const home = mkdtempSync(join(directory, "split-"));
    const names = ["b:1", "c:1", "d:1"];
    const peers = names.map(
      (name, i) =>
        `mcp://${name}/?consensus-msg-key=${bytesToHex(ed25519PublicKey(new Uint8Array(32).fill(i + 1)))}`,
    );
    const quorumSet = { threshold: 1, members: names.map((args) => ({ type: "Node", args })) };
    const network = join(home, "network.json");
    writeFileSync(
      network,
      JSON.stringify({ broadcast_peers: [], known_peers: peers, tx_source_urls: [], quorum_set: quorumSet }),
    );
    const sealedKey = join(home, "sealed-key");
    return { sealedKey, options: { ...MISSING_ORIGIN, network, "sealed-block-signing-key": sealedKey } };
  }

  test("stops every first start", async () => {
    const { options, sealedKey } = createNode();
    for (const changed of [{}, { "lost-votes": true }] as const) {
      const errorOutput = await errorOutputOf({ ...options, ...changed });
      expect(errorOutput).toMatch(/\{c:1, d:1\}.*raise the threshold to at least 2.*--unsafe-quorum/s);
      expect(errorOutput).not.toMatch(/does not exist/);
    }
    expect(existsSync(sealedKey)).toBe(false);
  });

  test("causes a warning with --unsafe-quorum", async () => {
    expect(await errorOutputOf({ ...createNode().options, "unsafe-quorum": true })).toMatch(WARNING);
  });

  test.each<[string, (sealedKey: string) => void]>([
    ["a sealed key", (sealedKey) => writeFileSync(sealedKey, "")],
    ["only its votes, as after an enclave upgrade", (sealedKey) => mkdirSync(`${sealedKey}.votes`)],
  ])("causes a warning on a node that has %s", async (_, leaveFiles) => {
    const { options, sealedKey } = createNode();
    leaveFiles(sealedKey);
    expect(await errorOutputOf(options)).toMatch(WARNING);
  });

  test("is not reported for a single node", async () => {
    expect(await errorOutputOf(MISSING_ORIGIN)).not.toContain("disjoint");
  });
});
