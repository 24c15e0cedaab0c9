import { generateKeyPairSync, sign } from "node:crypto";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { der, extension } from "@mobilecoin-ts/attestation/internal";
import { encodePem } from "@mobilecoin-ts/crypto";
import { afterAll, describe, expect, test } from "vitest";
import { listSiteFiles } from "../fog-host/config/site-files.ts";
import { planAuthority } from "../fog-host/setup/authority.ts";
import { formatKey } from "../fog-host/setup/certificates.ts";
import { readAuthoritySpki } from "./fog-authority.ts";
import { describeFog } from "./trust-files.ts";

const REPORT_URL = "fog://fog.example";
const ED25519 = der.sequence(der.oid("1.3.101.112"));
const AUTHORITY = extension("2.5.29.19", der.sequence(der.boolean(true)));

type Party = ReturnType<typeof createParty>;

function createParty(commonName: string) {
  const { publicKey, privateKey } = generateKeyPairSync("ed25519");
  return {
    name: der.sequence(der.set(der.sequence(der.oid("2.5.4.3"), der.text(commonName)))),
    spki: new Uint8Array(publicKey.export({ type: "spki", format: "der" })),
    privateKey,
  };
}

function issueCertificate(signer: Party, subject: Party, ...extensions: Uint8Array[]): Uint8Array {
  const contents = der.sequence(
    der.explicit(0, der.integer(2)),
    der.integer(1),
    ED25519,
    signer.name,
    der.sequence(der.time(new Date("2026-01-01")), der.time(new Date("2046-01-01"))),
    subject.name,
    subject.spki,
    ...(extensions.length === 0 ? [] : [der.explicit(3, der.sequence(...extensions))]),
  );
  return der.sequence(contents, ED25519, der.bits(sign(null, contents, signer.privateKey)));
}

const authority = createParty("Root");
const issuer = createParty("Intermediate");
const stranger = createParty("Other");
const root = issueCertificate(authority, authority, AUTHORITY);
const intermediate = issueCertificate(authority, issuer, AUTHORITY);
const leaf = issueCertificate(issuer, createParty("Report"));
const namesake = issueCertificate(authority, createParty("Root"));
const otherRoot = issueCertificate(stranger, stranger, AUTHORITY);

const directory = mkdtempSync(join(tmpdir(), "fog-authority-"));
afterAll(() => rmSync(directory, { recursive: true }));

const formatPem = (...chain: Uint8Array[]) => chain.map((one) => encodePem("CERTIFICATE", one)).join("");

function save(contents: string | Uint8Array, name = "authority"): string {
  writeFileSync(join(directory, name), contents);
  return join(directory, name);
}

describe.each([
  ["network describe", (file: string) => describeFog(REPORT_URL, file).authoritySpki],
  ["keygen and sample-keys", readAuthoritySpki],
])("%s", (_, read) => {
  test.each([
    ["a single certificate", formatPem(root)],
    ["a chain in TLS order", formatPem(leaf, intermediate, root)],
    ["a reversed chain", formatPem(root, intermediate, leaf)],
    ["the middle of a chain", formatPem(leaf, root, intermediate)],
    ["a chain whose other certificates have the root's name", formatPem(namesake, root, namesake)],
    ["a file that also has a reissued root", formatPem(root, issueCertificate(authority, authority))],
    ["a file that also has a key", formatKey(authority.privateKey) + formatPem(root)],
    ["UTF-16", Buffer.from(`\uFEFF${formatPem(leaf, root)}`, "utf16le")],
    ["OpenSSL's trusted format", formatPem(root).replaceAll("CERTIFICATE", "TRUSTED CERTIFICATE")],
    ["DER", root],
    ["a chain in DER", Buffer.concat([leaf, root, intermediate])],
  ])("finds the root in %s", (_, contents) => {
    expect(read(save(contents))).toEqual(authority.spki);
  });

  test.each([
    ["a leaf", formatPem(leaf), /self-signed root .* got only ".*CN=Report.*" issued by ".*CN=Intermediate/],
    ["a leaf in DER", leaf, /self-signed root/],
    ["a chain without its root", formatPem(leaf, intermediate), /self-signed root/],
    ["a leaf with the root's name", formatPem(namesake), /self-signed root/],
    ["two authorities", formatPem(root, otherRoot), /different keys: ".*CN=Root.*", ".*CN=Other/],
    ["an empty file", "", /is not a certificate/],
    ["a private key", formatKey(authority.privateKey), /is not a certificate/],
    ["truncated DER", root.subarray(0, -1), /is not a certificate/],
    ["a damaged certificate in a chain", formatPem(leaf.subarray(0, -1), root), /is not a certificate/],
  ])("rejects %s", (_, contents, message) => {
    expect(() => read(save(contents))).toThrow(message);
  });
});

test("does not advise saving a binary file as UTF-8", () => {
  const read = () => readAuthoritySpki(save(Uint8Array.of(0x30, 0x59, 0xc3, 0x28)));
  expect(read).toThrow(expect.objectContaining({ advice: expect.stringContaining("PEM or DER") }));
  expect(read).toThrow(expect.not.objectContaining({ cause: expect.anything() }));
});

test("reports a missing file", () => {
  expect(() => readAuthoritySpki(join(directory, "missing"))).toThrow(/missing: .*does not exist/);
});

test("rejects a root that wallets cannot parse", () => {
  const unusual = issueCertificate(authority, authority, extension("1.2.3.4", der.sequence(), true));
  expect(() => readAuthoritySpki(save(unusual))).toThrow(/wallets would reject/);
});

describe("fog init", () => {
  const files = listSiteFiles(join(directory, "fog"));
  const created = new Map(planAuthority(files, {}, true).map(([path, contents]) => [path, `${contents}`]));
  const rootPem = created.get(files.rootCertificate);
  const rootKey = save(created.get(files.rootKey) ?? "", "root.key");
  const plan = (pem: string) => planAuthority(files, { rootCertificate: save(pem), rootKey }, false);

  test("stores only the root of a chain", () => {
    expect(plan(`${rootPem}${formatPem(leaf)}`)).toContainEqual([files.rootCertificate, rootPem]);
  });

  test("rejects a certificate that is not a root", () => {
    expect(() => plan(formatPem(intermediate))).toThrow(/self-signed root/);
  });
});
