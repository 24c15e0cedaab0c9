import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { Writable } from "node:stream";
import { bytesToHex, ed25519PublicKey, encodeEd25519PrivateDer } from "@mobilecoin-ts/crypto";
import { Command } from "commander";
import { afterAll, beforeAll, expect, test } from "vitest";
import { describeFailure } from "../../core/describe-failure.ts";
import { addConsensusNodeCommand } from "./command.ts";

let directory: string;
beforeAll(() => {
  directory = mkdtempSync(join(tmpdir(), "consensus-node-command-"));
  const network = { broadcast_peers: [], tx_source_urls: [], quorum_set: { threshold: 0, members: [] } };
  writeFileSync(join(directory, "network.json"), JSON.stringify(network));
});
afterAll(() => rmSync(directory, { recursive: true }));

const GRAMINE = { "enclave-mode": "gramine", "development-root": undefined, "seal-folder": undefined };

type Changes = Readonly<Record<string, string | undefined>>;

/** Runs the command and returns the error that prevents it from starting. */
async function errorOutputOf(changed: Changes): Promise<string> {
  const at = (name: string) => join(directory, name);
  const options = {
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
    value === undefined ? [] : [`--${name}`, value],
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
  ["half of a fee recipient", { "fee-view-public-key": "00".repeat(32) }, /must be used together/],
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

test("warns about a quorum set that allows disjoint quorums and continues", async () => {
  const names = ["b:1", "c:1", "d:1"];
  const network = join(directory, "split.json");
  const peers = names.map(
    (name, i) =>
      `mcp://${name}/?consensus-msg-key=${bytesToHex(ed25519PublicKey(new Uint8Array(32).fill(i + 1)))}`,
  );
  const quorumSet = { threshold: 1, members: names.map((args) => ({ type: "Node", args })) };
  writeFileSync(
    network,
    JSON.stringify({ broadcast_peers: [], known_peers: peers, tx_source_urls: [], quorum_set: quorumSet }),
  );
  const stderr = await errorOutputOf({ network, "origin-block-path": "/nowhere" });
  expect(stderr).toMatch(/^warning: .*\{localhost:1, b:1\} and \{c:1, d:1\}/m);
  expect(stderr).toMatch(/does not exist/);
  expect(await errorOutputOf({ "origin-block-path": "/nowhere" })).not.toContain("disjoint");
});
