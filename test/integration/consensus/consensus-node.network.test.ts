import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { simulatedMeasurement } from "@mobilecoin-ts/attestation";
import {
  DEVELOPMENT_CERTIFICATE_FILE,
  loadOrCreateDevelopmentAuthority,
} from "@mobilecoin-ts/attestation/files";
import { consensusEnclave, consensusEnclaveBundle } from "@mobilecoin-ts/consensus/enclave";
import { bytesToHex, encodeEd25519PrivateDer } from "@mobilecoin-ts/crypto";
import { clientResponderId, Devnet, type NodePlan, peerResponderId } from "@mobilecoin-ts/devnet";
import { numberedBlock } from "@mobilecoin-ts/ledger/testing";
import { LedgerStore } from "@mobilecoin-ts/ledger-store";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { selfSigned } from "../../../packages/node/service/src/testing/self-signed.ts";
import { mobilecoin, startMobilecoin } from "../../testkit/cli/mobilecoin.ts";
import type { RunningCommand } from "../../testkit/cli/running-command.ts";
import { serveQuoting } from "../gramine/quoting-service.ts";

let directory: string;
let node: NodePlan;

const simulatedEnclave = () => [
  ["--development-root", join(directory, "net/attestation")],
  ["--seal-folder", join(directory, "net/seal")],
];

function start(enclave = simulatedEnclave(), sealedKey = "sealed-key"): RunningCommand {
  const key = Buffer.from(encodeEd25519PrivateDer(node.messageSigningSeed)).toString("base64");
  const words = [
    ["--chain-id", "local"],
    ["--peer-responder-id", peerResponderId(node)],
    ["--client-responder-id", clientResponderId(node)],
    ["--msg-signer-key", key],
    ["--network", join(node.folder, "network.toml")],
    ["--peer-listen-uri", "insecure-mcp://127.0.0.1:0/"],
    ["--client-listen-uri", "insecure-mc://127.0.0.1:0/"],
    ["--admin-listen-uri", "insecure-mca://127.0.0.1:0/"],
    ["--ledger-path", join(directory, "ledger")],
    ["--origin-block-path", join(node.folder, "ledger")],
    ["--sealed-block-signing-key", join(directory, sealedKey)],
    ["--tokens", join(directory, "net/tokens.json")],
    ["--block-version", "4"],
    ["--cors-origins", "https://wallet.example,https://other.example"],
    ...enclave,
  ].flat();
  // The directory of the fake gramine-sgx.
  const env = { ...process.env, PATH: `${directory}/bin:${process.env.PATH}` };
  return startMobilecoin(["consensus-node", ...words], env);
}

/** Waits until the node has started, and returns its client URI, which has an ephemeral port. */
async function ready(running: RunningCommand): Promise<string> {
  const [, uri = ""] = await running.says(/"uri":"(insecure-mc:[^"]+)"/);
  await running.says(/Consensus node/);
  return uri;
}

/**
 * Fakes everything that Gramine provides: a signed manifest, the command that runs it, and the attestation device
 * files.
 */
async function gramineStandIn() {
  const authority = await loadOrCreateDevelopmentAuthority(join(directory, "net/attestation"));
  const name = join(directory, "consensus");
  const { out } = await mobilecoin(["enclave", "manifest", "--bundle-folder", join(directory, "bundles")]);
  writeFileSync(`${name}.manifest.sgx`, out);
  mkdirSync(join(directory, "bin"));
  const program = fileURLToPath(new URL("../gramine/gramine-sgx.ts", import.meta.url));
  const words = [process.execPath, program, join(directory, "gramine.json")].map((word) => `'${word}'`);
  // The enclave sees no other environment variables. This one halves the fake's run time.
  const cache = `NODE_COMPILE_CACHE='${process.env.NODE_COMPILE_CACHE ?? ""}'`;
  writeFileSync(join(directory, "bin/gramine-sgx"), `#!/bin/sh\n${cache} exec ${words.join(" ")} "$1"\n`, {
    mode: 0o755,
  });
  const device = join(directory, "attestation");
  mkdirSync(join(device, "keys"), { recursive: true });
  writeFileSync(join(device, "attestation_type"), "dcap");
  for (const target of ["my_target_info", "target_info"])
    writeFileSync(join(device, target), new Uint8Array(512));
  writeFileSync(join(device, "user_report_data"), new Uint8Array(64));
  writeFileSync(join(device, "keys/_sgx_mrenclave"), new Uint8Array(16).fill(9));
  return { authority, name };
}

beforeAll(async () => {
  directory = mkdtempSync(join(tmpdir(), "consensus-node-"));
  // A single-node network writes all the files that the command needs. Its tokens use the default minting trust root.
  const devnet = await Devnet.start(join(directory, "net"), { topology: "single", anyPorts: true });
  node = devnet.plan.nodes[0] as NodePlan;
  await devnet.close();
  await using store = LedgerStore.open(join(node.folder, "ledger"));
  for (let i = 0; i < 2; i++) store.appendBlock(numberedBlock(store.latestBlock()));
});

afterAll(() => {
  rmSync(directory, { recursive: true, force: true });
});

describe("mobilecoin consensus-node", () => {
  test("starts from files, serves requests, keeps its sealed key across a kill, and stops on Ctrl-C", async () => {
    {
      await using killed = start();
      const uri = await ready(killed);
      const { status, out } = await mobilecoin(["consensus-tool", "status", uri]);
      expect(status).toBe(0);
      expect(out).toMatch(/"block_index": "?2"?/);
      // Send the request as a phone or a page from an allowed origin would.
      const method = "gw/consensus_common.BlockchainAPI/GetLastBlockInfo";
      const response = await fetch(uri.replace("insecure-mc:", "http:") + method, {
        method: "POST",
        headers: {
          "content-type": "application/json",
          "chain-id": "local",
          origin: "https://wallet.example",
        },
        body: "{}",
      });
      expect(await response.json()).toMatchObject({ index: "2", networkBlockVersion: 4 });
      expect(response.headers.get("access-control-allow-origin")).toBe("https://wallet.example");

      await using second = start();
      expect(await second.ended).toMatchObject({
        status: 1,
        err: expect.stringContaining("is in use by another writer"),
      });
    }
    await using again = start();
    await ready(again);
    again.kill("SIGINT");
    expect(await again.ended).toMatchObject({ status: 0 });
  });

  test("runs its enclave under gramine-sgx, attests with a platform quote, and waits for collateral", async () => {
    const { authority, name } = await gramineStandIn();
    const tls = selfSigned("localhost");
    writeFileSync(join(directory, "pccs.pem"), tls.cert);
    await using service = await serveQuoting(authority, tls);
    writeFileSync(
      join(directory, "gramine.json"),
      JSON.stringify({
        folder: join(directory, "attestation"),
        quotingUrl: service.url,
        root: Buffer.from(authority.root.der).toString("base64"),
      }),
    );
    const enclave = [
      ["--enclave-mode", "gramine"],
      ["--gramine-manifest", name],
      ["--pccs-url", service.pccsUrl],
      ["--pccs-ca", join(directory, "pccs.pem")],
    ];
    await using running = start(enclave, "gramine-key");
    const uri = await ready(running);

    const { sha256 } = await consensusEnclaveBundle(join(directory, "bundles"));
    const { mrEnclave } = simulatedMeasurement(sha256, consensusEnclave.productId);
    const trust = [
      "--mr-enclave",
      bytesToHex(mrEnclave),
      "--root",
      join(directory, "net/attestation", DEVELOPMENT_CERTIFICATE_FILE),
    ];
    const named = `${uri}?responder-id=${clientResponderId(node)}`;
    expect(await mobilecoin(["attest", "verify", named, ...trust])).toMatchObject({ status: 0, err: "" });

    running.kill("SIGINT");
    expect(await running.ended).toMatchObject({ status: 0 });
  });
});
