import { describe, expect, test } from "vitest";
import { der } from "../simulation/der-writer.ts";
import {
  AUTHORITY,
  createParty,
  encodeConstraints,
  encodeKeyUsage,
  issueCertificate,
  issueCrl,
  NOT_AFTER,
  NOT_BEFORE,
  runCheck,
} from "../testing/x509-lab.ts";
import { anchorOf } from "./anchor.ts";
import { parseCertificate } from "./certificate.ts";
import { requireChainDates, requireCrlDates, verifyChain } from "./chain.ts";
import { parseRevocationList } from "./crl.ts";
import { verifyPinnedChain } from "./pinning.ts";
import { INTEL_SGX_ROOT } from "./roots.ts";

const [root, upper, issuer, server] = [
  createParty("root"),
  createParty("upper"),
  createParty("issuer"),
  createParty("server"),
];
const rootCertificate = issueCertificate(root, root, AUTHORITY);
const intermediate = issueCertificate(root, issuer, AUTHORITY);
const leaf = issueCertificate(issuer, server);
const [SIGNS_CERTIFICATES, SIGNS_CRLS] = [encodeKeyUsage(0x04), encodeKeyUsage(0x02)];

function checkChain(
  chain: Uint8Array[],
  { anchor = rootCertificate, crls = [] as Uint8Array[], strict = false } = {},
) {
  return runCheck(() =>
    verifyChain({
      step: "test",
      chain: chain.map((bytes) => parseCertificate(bytes)),
      anchor: parseCertificate(anchor),
      crls: crls.map((bytes) => parseRevocationList(bytes)),
      strict,
    }),
  );
}

const checkPinned = (chain: Uint8Array[], options: { time?: Date } = {}) =>
  runCheck(() => verifyPinnedChain(chain, { pinnedKeys: [upper.spki, root.spki], ...options }));
const addMs = (time: Date, ms: number) => new Date(time.getTime() + ms);

test.each<[string, string, Uint8Array[]]>([
  ["only the CA flag", "accepted", [AUTHORITY]],
  ["the CA flag and certificate signing", "accepted", [AUTHORITY, SIGNS_CERTIFICATES]],
  ["the CA flag but only CRL signing", "SignatureVerification", [AUTHORITY, SIGNS_CRLS]],
  ["no extensions", "SignatureVerification", []],
  ["certificate signing but no basic constraints", "SignatureVerification", [SIGNS_CERTIFICATES]],
  ["certificate signing but no CA flag", "SignatureVerification", [encodeConstraints(), SIGNS_CERTIFICATES]],
  ["a false CA flag", "SignatureVerification", [encodeConstraints(der.boolean(false), der.integer(5))]],
])("an issuer with %s: %s", (_name, expected, extensions) => {
  const certificate = issueCertificate(root, issuer, ...extensions);
  expect(checkChain([leaf, certificate])).toBe(expected);
  expect(checkChain([leaf], { anchor: certificate })).toBe(expected);
  expect(checkPinned([leaf, certificate, rootCertificate])).toBe(expected);
});

test("an issuer must follow its subject, and a self-signed certificate is not its own issuer", () => {
  const [lower, higher] = [
    issueCertificate(upper, issuer, AUTHORITY),
    issueCertificate(root, upper, AUTHORITY),
  ];
  expect(checkChain([leaf, lower, higher])).toBe("accepted");
  expect(checkChain([leaf, higher, lower])).toBe("SignatureVerification");
  expect(checkChain([issueCertificate(issuer, issuer, AUTHORITY), intermediate])).toBe("accepted");
});

test("strict mode accepts only an exact copy of the anchor", () => {
  const options = { crls: [issueCrl(root)], strict: true };
  expect(checkChain([intermediate, rootCertificate], options)).toBe("accepted");
  expect(checkChain([intermediate, issueCertificate(root, root)], options)).toBe("NotCanonical");
});

test("a revocation list counts only if its issuer may sign lists", () => {
  const crls = [issueCrl(issuer)];
  expect(checkChain([leaf, intermediate], { crls })).toBe("accepted");
  const restricted = issueCertificate(root, issuer, AUTHORITY, SIGNS_CERTIFICATES);
  expect(checkChain([leaf, restricted], { crls })).toBe("SignatureVerification");
});

test("every revocation list of an issuer is checked", () => {
  const revoking = issueCrl(root, der.sequence(der.sequence(der.integer(1), der.time(NOT_BEFORE))));
  expect(checkChain([intermediate], { crls: [issueCrl(root), revoking] })).toBe("CertificateRevoked");
});

test.each([
  [addMs(NOT_BEFORE, -1), "CertificateNotYetValid"],
  [NOT_BEFORE, "accepted"],
  [NOT_AFTER, "accepted"],
  [addMs(NOT_AFTER, 1), "CertificateExpired"],
])("a certificate at %o: %s", (time, expected) => {
  expect(runCheck(() => requireChainDates("test", [parseCertificate(leaf)], time))).toBe(expected);
  expect(checkPinned([intermediate, rootCertificate], { time })).toBe(expected);
  expect(checkPinned([rootCertificate], { time })).toBe("accepted");
});

test.each([
  [addMs(NOT_BEFORE, -1), "CrlNotYetValid"],
  [NOT_BEFORE, "accepted"],
  [addMs(NOT_AFTER, 9), "accepted"],
  [addMs(NOT_AFTER, 10), "CrlExpired"],
])("revocation lists with a 10 ms grace period at %o: %s", (time, expected) => {
  const crls = [issueCrl(root), issueCrl(root, der.time(NOT_AFTER))].map((bytes) =>
    parseRevocationList(bytes),
  );
  expect(runCheck(() => requireCrlDates("test", { path: [], crls }, time, 10))).toBe(expected);
});

test("a development root cannot use Intel's name", () => {
  const impostor = { ...root, name: parseCertificate(INTEL_SGX_ROOT.der).subject };
  const bytes = issueCertificate(impostor, impostor, AUTHORITY);
  expect(runCheck(() => anchorOf({ der: bytes, kind: "development" }, INTEL_SGX_ROOT))).toBe(
    "InvalidTrustAnchor",
  );
});

describe("a pinned chain", () => {
  test("needs a pinned key and a signature at every link", () => {
    expect(checkPinned([leaf, intermediate])).toBe("NotPinned");
    expect(checkPinned([leaf, rootCertificate])).toBe("SignatureVerification");
  });

  test("respects path lengths", () => {
    const limit = (length: number) =>
      issueCertificate(root, root, encodeConstraints(der.boolean(true), der.integer(length)));
    expect(checkPinned([leaf, intermediate, limit(1)])).toBe("accepted");
    expect(checkPinned([leaf, intermediate, limit(0)])).toBe("SignatureVerification");
  });

  test("has at most 16 certificates, and ends at the pinned one", () => {
    const chain = Array<Uint8Array>(16).fill(rootCertificate);
    expect(verifyPinnedChain(chain, { pinnedKeys: [root.spki] })).toHaveLength(1);
    expect(checkPinned([...chain, leaf])).toBe("NotPinned");
  });
});
