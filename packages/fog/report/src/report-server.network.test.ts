import { toBinary } from "@bufbuild/protobuf";
import { createClient } from "@connectrpc/connect";
import { encodeEvidence } from "@mobilecoin-ts/attestation";
import {
  createDevelopmentReportSigner,
  isReportListSigned,
  reportListCodec,
  verifyReportChain,
} from "@mobilecoin-ts/fog";
import type { StoredReport } from "@mobilecoin-ts/recovery";
import { grpcTransport, MetricsRegistry, silentLogger } from "@mobilecoin-ts/service";
import { ServiceUri } from "@mobilecoin-ts/wire";
import { Health, HealthCheckResponse_ServingStatus as Status } from "@mobilecoin-ts/wire/gen/health_pb";
import { ReportAPI, ReportResponseSchema } from "@mobilecoin-ts/wire/gen/report_pb";
import { afterAll, beforeAll, expect, test } from "vitest";
import verdicts from "./reference-verdicts.json" with { type: "json" };
import { startReportServer } from "./start-report-server.ts";

const signer = await createDevelopmentReportSigner(new Date());
const evidence = {
  case: "verificationReport" as const,
  value: { signature: Uint8Array.of(1), chain: [Uint8Array.of(2)], httpBody: "{}" },
};
const stored: StoredReport = {
  fogReportId: "",
  ingressPublicKey: new Uint8Array(32),
  evidence: encodeEvidence(evidence),
  publicKeyExpiry: 7n,
};
let reports = (): Promise<readonly StoredReport[]> => Promise.reject(new Error("a standby is behind"));
const metrics = new MetricsRegistry();
let server: Awaited<ReturnType<typeof startReportServer>>;
let transport: ReturnType<typeof grpcTransport>;

beforeAll(async () => {
  server = await startReportServer({
    listen: new ServiceUri("fogReport", "insecure-fog://127.0.0.1:0/"),
    database: { reports: () => reports() },
    signer,
    logger: silentLogger,
    chainId: "local",
    metrics,
  });
  transport = grpcTransport(server.uri);
});
afterAll(async () => {
  transport.close();
  await server.close();
});

async function ask(headers = {}) {
  const answer = await createClient(ReportAPI, transport).getReports({}, { headers });
  return reportListCodec.decode(toBinary(ReportResponseSchema, answer));
}

test("keeps reading the reports without any request, and is ready only after it has them", async () => {
  const checkHealth = async () => (await createClient(Health, transport).check({})).status;
  expect(await checkHealth()).toBe(Status.NOT_SERVING);
  reports = async () => [stored];
  await expect.poll(checkHealth).toBe(Status.SERVING);
  expect(await metrics.text()).toMatch(/^fog_report_served_expiry 7$/m);
});

test("serves published reports with a signature that senders accept", async () => {
  reports = async () => [stored, { ...stored, fogReportId: "other" }];
  const list = await ask({ "chain-id": "local" });
  expect(list.reports).toEqual([
    { fogReportId: "", evidence, publicKeyExpiry: 7n },
    { fogReportId: "other", evidence, publicKeyExpiry: 7n },
  ]);
  const { leafPublicKey } = verifyReportChain(list.chain, new Date());
  expect(isReportListSigned(list, leafPublicKey)).toBe(true);
});

test("returns an empty list if there are no reports", async () => {
  reports = async () => [];
  const list = await ask();
  expect(list.reports).toEqual([]);
  expect(isReportListSigned(list, verifyReportChain(list.chain, new Date()).leafPublicKey)).toBe(true);
});

test("returns a generic internal error if the database fails or contains invalid data", async () => {
  const internal = expect.objectContaining({ rawMessage: "Database Error" });
  reports = () => Promise.reject(new Error("password=secret"));
  await expect(ask()).rejects.toThrow(internal);
  reports = async () => [{ ...stored, evidence: Uint8Array.of(255) }];
  await expect(ask()).rejects.toThrow(internal);
});

test("rejects a request with the wrong chain id", async () => {
  await expect(ask({ "chain-id": "main" })).rejects.toThrow("chain-id mismatch: 'local'");
});

test("starts with a chain that the reference rejects, and logs a warning", async () => {
  const { chain } = verdicts.chains.find(({ name }) => name === "a version 1 leaf")!;
  const warnings: unknown[] = [];
  const other = await startReportServer({
    listen: new ServiceUri("fogReport", "insecure-fog://127.0.0.1:0/"),
    database: { reports: async () => [] },
    signer: { ...signer, chain: chain.map((text) => new Uint8Array(Buffer.from(text, "base64"))) },
    logger: Object.assign(silentLogger.child({}), { warn: (fields: unknown) => warnings.push(fields) }),
  });
  await other.close();
  expect(warnings).toEqual([{ reason: expect.stringContaining("not an X.509 version 3 certificate") }]);
});
