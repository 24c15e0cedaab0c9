import { AccountKey } from "@mobilecoin-ts/account";
import { Point, Scalar } from "@mobilecoin-ts/curve";
import { expect, test } from "vitest";
import { createDevelopmentReportSigner } from "./development-report-signer.ts";
import { type FogReport, type FogReportList, signReportList } from "./report-list.ts";
import { ReportResolver, type ReportResolverOptions } from "./report-resolver.ts";
import { MemoryReports } from "./testing/index.ts";

const URL = "fog://fog.example.com";
const server = await MemoryReports.create(new Date("2026-11-21T08:00:00Z"));
const { signer } = server;
const stranger = await createDevelopmentReportSigner(new Date("2026-11-21T08:00:00Z"));
const ingressKey = Point.BASE.multiply(Scalar.fromBigInt(5n)).encode();
const report = await server.reportOf(ingressKey, 100n);

const account = AccountKey.fromRootEntropy(new Uint8Array(32), server.fogAt(URL));
const address = account.subaddress(0n);

const signed = (reports: readonly FogReport[], by = signer) =>
  signReportList(reports, by.chain, by.privateKey);

function resolverWith(
  list: FogReportList | undefined,
  options: Partial<ReportResolverOptions> = {},
): ReportResolver {
  const resolver = new ReportResolver({ ...server.trust, ...options });
  if (list !== undefined) resolver.add("fog://fog.example.com:443/", list);
  return resolver;
}

test("a valid report yields the enclave's key and its expiry block", () => {
  const { ingressPublicKey, expiry } = resolverWith(signed([report])).resolve(address);
  expect([ingressPublicKey.encode(), expiry]).toEqual([ingressKey, 100n]);
});

test("selects among several reports by id", async () => {
  const other = await server.reportOf(Point.BASE.encode(), 100n, "other");
  const resolver = resolverWith(signed([other, report]));
  expect(resolver.resolve(address).ingressPublicKey.encode()).toEqual(ingressKey);
  const ofOther = account.withFog(server.fogAt(URL, "other"));
  expect(resolver.resolve(ofOther.subaddress(0n)).ingressPublicKey.encode()).toEqual(Point.BASE.encode());
});

// An attacker who tampers with the reports cannot get a payment encrypted to their own key (07 section 2.15, T13 and
// T14).
test.each<[string, string, () => FogReportList | undefined]>([
  ["no answer", "NoMatchingReportResponse", () => undefined],
  ["another operator's root", "Authority", () => signed([report], stranger)],
  [
    "another operator's leaf",
    "Authority",
    () => ({ ...signed([report]), chain: [stranger.chain[0]!, signer.chain[1]!] }),
  ],
  ["no certificate", "Authority", () => ({ ...signed([report]), chain: [] })],
  ["a leaf alone", "Authority", () => ({ ...signed([report]), chain: signer.chain.slice(0, 1) })],
  [
    "the root's key as the signer's",
    "Authority",
    () => ({ ...signed([report]), chain: signer.chain.slice(1) }),
  ],
  ["another signature", "Authority", () => ({ ...signed([report]), signature: signed([]).signature })],
  ["no signature", "Authority", () => ({ ...signed([report]), signature: new Uint8Array(0) })],
  [
    "a later expiry",
    "Authority",
    () => ({ ...signed([report]), reports: [{ ...report, publicKeyExpiry: 200n }] }),
  ],
  ["another id", "Authority", () => ({ ...signed([report]), reports: [{ ...report, fogReportId: "x" }] })],
  ["a report added", "Authority", () => ({ ...signed([report]), reports: [report, report] })],
  ["no report", "NoMatchingReportId", () => signed([])],
  ["another id, signed", "NoMatchingReportId", () => signed([{ ...report, fogReportId: "x" }])],
  ["no evidence", "IngestReport", () => signed([{ ...report, evidence: undefined }])],
  [
    "a key that the enclave did not attest to",
    "IngestReport",
    () => signed([withKey(report, Point.BASE.encode())]),
  ],
])("rejects %s: %s", (_, code, list) => {
  expect(() => resolverWith(list()).resolve(address)).toThrow(expect.objectContaining({ code }));
});

function withKey({ evidence, ...rest }: FogReport, customIdentity: Uint8Array): FogReport {
  if (evidence?.case !== "dcapEvidence") throw new Error("expected the test report to have DCAP evidence");
  const { reportData } = evidence.value;
  return {
    ...rest,
    evidence: { ...evidence, value: { ...evidence.value, reportData: { ...reportData!, customIdentity } } },
  };
}

test("rejects an untrusted enclave and a key that is not a valid point", async () => {
  const code = "IngestReport";
  const stranger = { kind: "mrEnclave", mrEnclave: new Uint8Array(32) } as const;
  const identities = [{ ...stranger, configAdvisories: [], hardeningAdvisories: [] }];
  const unknown = resolverWith(signed([report]), { identities });
  expect(() => unknown.resolve(address)).toThrow(expect.objectContaining({ code }));
  const noPoint = resolverWith(signed([await server.reportOf(new Uint8Array(32).fill(255), 100n)]));
  expect(() => noPoint.resolve(address)).toThrow(expect.objectContaining({ code }));
});

test("rejects an address without Fog or with an invalid report URL", () => {
  const resolver = resolverWith(signed([report]));
  const plain = account.withFog(undefined).subaddress(0n);
  expect(() => resolver.resolve(plain)).toThrow(expect.objectContaining({ code: "NoFogReportUrl" }));
  const misspelt = { ...address, fogReportUrl: "https://fog.example.com" };
  expect(() => resolver.resolve(misspelt)).toThrow(expect.objectContaining({ code: "Url" }));
});

test("accepts certificates only within their validity period", () => {
  const late = resolverWith(signed([report]), { time: () => new Date("2076-01-01T00:00:00Z") });
  expect(() => late.resolve(address)).toThrow(expect.objectContaining({ code: "Authority" }));
});
