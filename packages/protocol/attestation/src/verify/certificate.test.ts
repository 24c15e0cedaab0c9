import { concat } from "@mobilecoin-ts/crypto";
import { describe, expect, test } from "vitest";
import { extension } from "../simulation/certificates.ts";
import { der } from "../simulation/der-writer.ts";
import {
  createParty,
  editDer,
  encodeConstraints,
  encodeKeyUsage,
  issueCertificate,
  issueCrl,
  NOT_BEFORE,
  runCheck,
} from "../testing/x509-lab.ts";
import { openSigned, parseCertificate } from "./certificate.ts";
import { parseRevocationList } from "./crl.ts";
import { publicKeyInfoOf } from "./pinning.ts";

const party = createParty("test");
const EXTRA = der.integer(0);
const appendMember = (members: Uint8Array[]) => [...members, EXTRA];
const changeAlgorithm = (bytes: Uint8Array) => editDer(bytes, [1], () => [der.oid("1.2.840.10045.4.3.3")]);

describe("a certificate", () => {
  const valid = issueCertificate(
    party,
    party,
    encodeConstraints(der.boolean(true), der.integer(0)),
    encodeKeyUsage(6),
  );
  const check = (bytes: Uint8Array) => runCheck(() => parseCertificate(bytes));

  test.each<[string, number[]]>([
    ["outer sequence", []],
    ["signed data", [0]],
    ["validity period", [0, 4]],
    ["subject attribute", [0, 5, 0, 0]],
    ["public key", [0, 6]],
    ["extension list", [0, 7]],
    ["extension", [0, 7, 0, 0]],
    ["basic constraints", [0, 7, 0, 0, 1, 0]],
    ["key usage", [0, 7, 0, 1, 1]],
  ])("is rejected with an extra member in its %s", (_name, path) => {
    expect(check(editDer(valid, path, (members) => members))).toBe("accepted");
    expect(check(editDer(valid, path, appendMember))).toBe("Der");
  });

  test("is rejected with two algorithms, a padded signature or a two-octet flag", () => {
    expect(check(changeAlgorithm(valid))).toBe("Der");
    expect(check(editDer(valid, [], (members) => members.with(2, der.bits(EXTRA, 1))))).toBe("Der");
    expect(check(issueCertificate(party, party, encodeConstraints(Uint8Array.of(1, 2, 255, 255))))).toBe(
      "Der",
    );
  });

  test("may omit its version and have unique ids", () => {
    const ids = [der.implicit(1, EXTRA), der.implicit(2, EXTRA)];
    expect(check(editDer(valid, [0], (members) => members.toSpliced(7, 0, ...ids).slice(1)))).toBe(
      "accepted",
    );
  });

  test.each(["2.5.29.37", "2.5.29.17", "2.5.29.32"])("may have the critical extension %s", (oid) => {
    expect(check(issueCertificate(party, party, extension(oid, der.sequence(), true)))).toBe("accepted");
  });

  test("is limited to 1 MiB", () => {
    const encodeHeader = (tag: number, length: number) =>
      Uint8Array.of(tag, 0x83, length >> 16, length >> 8, length);
    const members = concat(der.sequence(), der.sequence(der.oid("1.2")));
    const checkSize = (size: number) => {
      const bytes = new Uint8Array(size);
      bytes.set(
        concat(encodeHeader(0x30, size - 5), members, encodeHeader(0x03, size - 10 - members.length)),
      );
      return runCheck(() => openSigned(bytes, "test"));
    };
    expect([2 ** 20, 2 ** 20 + 1].map(checkSize)).toEqual(["accepted", "Der"]);
  });

  test("cannot be altered in the cache through a caller's buffer", () => {
    const bytes = issueCertificate(party, party);
    const original = bytes.slice();
    publicKeyInfoOf(bytes).fill(0);
    bytes.fill(0);
    expect(parseCertificate(original).der).toEqual(original);
  });
});

describe("a revocation list", () => {
  const encodeExtensions = (isCritical: boolean) => der.sequence(extension("2.5.29.28", EXTRA, isCritical));
  const encodeEntry = (serial: number, ...rest: Uint8Array[]) =>
    der.sequence(der.integer(serial), der.time(NOT_BEFORE), ...rest);
  const nextUpdate = new Date("2050-01-01");
  const entries = der.sequence(encodeEntry(1, encodeExtensions(false)), encodeEntry(2));
  const valid = issueCrl(party, der.time(nextUpdate), entries, der.explicit(0, encodeExtensions(false)));

  test("is parsed with all optional members, and does not share the caller's buffer", () => {
    const bytes = valid.slice();
    const list = parseRevocationList(bytes);
    bytes.fill(0);
    expect(list).toMatchObject({ der: valid, nextUpdate, revoked: new Set(["01", "02"]) });
  });

  test.each([
    ["two algorithms", changeAlgorithm(valid)],
    ["an extra member", editDer(valid, [0], appendMember)],
    ["an extra member in an entry", editDer(valid, [0, 4, 0], appendMember)],
    ["a critical extension", issueCrl(party, der.explicit(0, encodeExtensions(true)))],
    [
      "a critical extension in an entry",
      issueCrl(party, der.sequence(encodeEntry(1, encodeExtensions(true)))),
    ],
  ])("is rejected with %s", (_name, bytes) => {
    expect(runCheck(() => parseRevocationList(bytes))).toBe("Der");
  });
});
