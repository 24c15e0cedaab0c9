import { expect, test } from "vitest";
import type { DcapEvidence } from "../evidence.ts";
import { LAB_PROGRAM, LAB_TIME, labEvidence } from "../testing/evidence-lab.ts";
import { runCheck } from "../testing/x509-lab.ts";
import { INTEL_SGX_ROOT } from "../verify/roots.ts";
import { type EvidenceVerifierOptions, evidenceVerifier, verifyRemote } from "./evidence-verifier.ts";

const { evidence, root } = labEvidence();
const identities = [
  { kind: "mrEnclave", mrEnclave: LAB_PROGRAM, configAdvisories: [], hardeningAdvisories: [] },
] as const;

function check(
  options: Partial<EvidenceVerifierOptions>,
  value: DcapEvidence = evidence,
  key = evidence.reportData!.key,
) {
  return runCheck(() => {
    const verify = evidenceVerifier({ identities, root, time: () => LAB_TIME, ...options });
    verifyRemote(verify, { case: "dcapEvidence", value }, key, "server");
  });
}

test.each<[string, string, Partial<EvidenceVerifierOptions>]>([
  ["on a local chain", "accepted", { chainId: "local" }],
  ["on mainnet", "InvalidTrust", { chainId: "main" }],
  ["on testnet", "InvalidTrust", { chainId: "test" }],
  ["under Intel's root", "AttestationEvidenceVerification", { chainId: "main", root: INTEL_SGX_ROOT }],
  ["without identities", "InvalidTrust", { identities: [] }],
  ["without a clock", "accepted", { time: () => undefined }],
  ["after it has expired", "AttestationEvidenceVerification", { time: () => new Date("2027-01-01") }],
])("simulated evidence %s: %s", (_name, expected, options) => {
  expect(check(options)).toBe(expected);
});

test("evidence must attest the handshake's key", () => {
  expect(check({}, evidence, new Uint8Array(32))).toBe("BadRemoteIdentity");
  expect(check({}, { ...evidence, reportData: undefined })).toBe("BadRemoteIdentity");
});
