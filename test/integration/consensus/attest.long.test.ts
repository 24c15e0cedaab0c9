import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import {
  AttestedEndpoint,
  dcapEvidenceCodec,
  SimulatedQuotingEnclave,
  simulatedMeasurement,
  simulatedPlatform,
} from "@mobilecoin-ts/attestation";
import { loadOrCreateDevelopmentAuthority } from "@mobilecoin-ts/attestation/files";
import { bytesToHex } from "@mobilecoin-ts/crypto";
import { type RunningServer, startServer } from "@mobilecoin-ts/service";
import { AttestedApi } from "@mobilecoin-ts/wire/gen/attest_pb";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { mobilecoin, mobilecoinHere } from "../../testkit/cli/mobilecoin.ts";

const RESPONDER_ID = "node.test:443";

const attest = (...words: readonly string[]) => mobilecoinHere(["attest", ...words]);

let directory: string;
let server: RunningServer;
let mrEnclave: string;
const at = (name: string) => join(directory, name);
const trust = () => ["--mr-enclave", mrEnclave, "--root", at("development-root.pem")];

beforeAll(async () => {
  directory = mkdtempSync(join(tmpdir(), "attest-"));
  const authority = await loadOrCreateDevelopmentAuthority(directory);
  const measurement = simulatedMeasurement(new Uint8Array(32).fill(7), 1);
  mrEnclave = bytesToHex(measurement.mrEnclave);
  const endpoint = new AttestedEndpoint({
    platform: simulatedPlatform({ ...measurement, productId: 1, securityVersion: 10, root: authority.root }),
    clientResponderId: RESPONDER_ID,
  });
  const { report, contents } = endpoint.newReport();
  const quoting = new SimulatedQuotingEnclave({ authority, now: () => new Date() });
  endpoint.cacheEvidence({ ...(await quoting.quote(report)), reportData: contents });
  const bytes = dcapEvidenceCodec.encode(endpoint.evidence());
  writeFileSync(at("evidence.bin"), bytes);
  writeFileSync(at("evidence.hex"), `${bytesToHex(bytes)}\n`);
  writeFileSync(at("identities.json"), JSON.stringify({ v1: { consensus: { MRENCLAVE: mrEnclave } } }));
  server = await startServer({
    listen: { host: "127.0.0.1", port: 0 },
    routes: (router) => {
      router.service(AttestedApi, { auth: ({ data }) => ({ data: endpoint.clientAccept(data).response }) });
    },
  });
});

afterAll(async () => {
  await server.close({ graceMs: 0 });
  rmSync(directory, { recursive: true });
});

describe("mobilecoin attest", () => {
  test("inspects evidence", async () => {
    const { status, out, err } = await attest("inspect", at("evidence.bin"));
    expect({ status, err }).toEqual({ status: 0, err: "" });
    for (const text of [
      mrEnclave,
      "DCAP quote, version 3",
      "CN=DEVELOPMENT ONLY SGX PCK Certificate",
      "UpToDate",
    ]) {
      expect(out).toContain(text);
    }
    const json = JSON.parse((await attest("inspect", at("evidence.hex"), "--json")).out) as {
      mrEnclave: string;
    };
    expect(json.mrEnclave).toBe(mrEnclave);
  });

  test("verifies a file by measurement and by identities", async () => {
    for (const trustFlags of [
      trust(),
      ["--identities", at("identities.json"), "--root", at("development-root.pem")],
    ]) {
      const { status, out, err } = await attest("verify", at("evidence.bin"), ...trustFlags);
      expect({ status, err }).toEqual({ status: 0, err: "" });
      expect(out).toContain("a simulated enclave under the development root");
    }
  });

  test("inspects and verifies a running node", async () => {
    const uri = `insecure-mc://127.0.0.1:${server.port}/?responder-id=${RESPONDER_ID}`;
    expect(JSON.parse((await attest("inspect", uri, "--json")).out)).toMatchObject({ mrEnclave });
    // Separate processes also show that the command closes its connection and exits.
    const { status, out, err } = await mobilecoin(["attest", "verify", uri, ...trust()]);
    expect({ status, err }).toEqual({ status: 0, err: "" });
    expect(out).toContain(mrEnclave);
    const other = await mobilecoin([
      "attest",
      "verify",
      `insecure-mc://127.0.0.1:${server.port}/`,
      ...trust(),
    ]);
    expect(other.status).toBe(1);
    expect(other.err).toContain("[HandshakeRead]");
  });

  test.each([
    [
      "under Intel's root",
      () => ["verify", at("evidence.bin"), "--mr-enclave", mrEnclave],
      "as a trusted enclave",
    ],
    [
      "from a different enclave",
      () => [
        "verify",
        at("evidence.bin"),
        "--mr-enclave",
        "0".repeat(64),
        "--root",
        at("development-root.pem"),
      ],
      "as a trusted enclave",
    ],
    [
      "later",
      () => ["verify", at("evidence.bin"), ...trust(), "--at", "2100-01-01T00:00:00Z"],
      "as a trusted enclave",
    ],
    [
      "without a trusted identity",
      () => ["verify", at("evidence.bin")],
      "no trusted enclave identity was specified",
    ],
    ["in an unknown format", () => ["inspect", at("identities.json")], "cannot read attestation evidence"],
    [
      "from an unknown service",
      () => ["verify", "http://localhost/", ...trust()],
      "is not the URI of a service",
    ],
    [
      "with a damaged root",
      () => ["verify", at("evidence.bin"), "--mr-enclave", mrEnclave, "--root", at("evidence.bin")],
      "found no certificate",
    ],
    [
      "with an invalid measurement",
      () => ["verify", at("evidence.bin"), "--mr-enclave", "12"],
      "is not a valid measurement",
    ],
    [
      "with an invalid time",
      () => ["verify", at("evidence.bin"), ...trust(), "--at", "noon"],
      "is not a valid time",
    ],
  ])("rejects evidence %s", async (_, words, message) => {
    const { status, out, err } = await attest(...words());
    expect({ status, out }).toEqual({ status: 1, out: "" });
    expect(err).toContain(message);
  });
});
