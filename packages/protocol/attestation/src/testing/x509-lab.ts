/** Builds certificates with any key type and constraints, and edits DER structures. OpenSSL creates the signatures. */
import { generateKeyPairSync, type KeyObject, sign } from "node:crypto";
import { AttestationError } from "../error.ts";
import { distinguishedName, extension } from "../simulation/certificates.ts";
import { der } from "../simulation/der-writer.ts";
import { DerReader } from "../verify/der.ts";

export const NOT_BEFORE = new Date("2026-01-01T00:00:00Z");
export const NOT_AFTER = new Date("2027-01-01T00:00:00Z");

export interface Party {
  readonly name: Uint8Array;
  readonly spki: Uint8Array;
  readonly privateKey: KeyObject;
}

export function createParty(
  name: string,
  { publicKey, privateKey }: { publicKey: KeyObject; privateKey: KeyObject } = generateKeyPairSync("ec", {
    namedCurve: "P-256",
  }),
): Party {
  const spki = new Uint8Array(publicKey.export({ format: "der", type: "spki" }));
  return { name: distinguishedName(name), spki, privateKey };
}

export const encodeConstraints = (...members: Uint8Array[]) =>
  extension("2.5.29.19", der.sequence(...members));
export const encodeKeyUsage = (bits: number) => extension("2.5.29.15", der.bits(Uint8Array.of(bits)));
export const AUTHORITY = encodeConstraints(der.boolean(true));

const ECDSA_WITH_SHA256 = der.sequence(der.oid("1.2.840.10045.4.3.2"));

/** Returns a certificate with serial number 1 and only the given extensions. The issuer must have an ECDSA key. */
export function issueCertificate(issuer: Party, subject: Party, ...extensions: Uint8Array[]): Uint8Array {
  return signMembers(issuer, [
    der.explicit(0, der.integer(2)),
    der.integer(1),
    ECDSA_WITH_SHA256,
    issuer.name,
    der.sequence(der.time(NOT_BEFORE), der.time(NOT_AFTER)),
    subject.name,
    subject.spki,
    ...(extensions.length === 0 ? [] : [der.explicit(3, der.sequence(...extensions))]),
  ]);
}

/** Returns a version 1 revocation list. The optional members follow its issue date. */
export function issueCrl(issuer: Party, ...optionalMembers: Uint8Array[]): Uint8Array {
  return signMembers(issuer, [ECDSA_WITH_SHA256, issuer.name, der.time(NOT_BEFORE), ...optionalMembers]);
}

function signMembers({ privateKey }: Party, members: readonly Uint8Array[]): Uint8Array {
  const signed = der.sequence(...members);
  return der.sequence(signed, ECDSA_WITH_SHA256, der.bits(sign("sha256", signed, privateKey)));
}

/** Replaces the members of a nested DER value. `path` lists the member's index at each level. */
export function editDer(
  bytes: Uint8Array,
  [index, ...path]: readonly number[],
  edit: (members: Uint8Array[]) => Uint8Array[],
): Uint8Array {
  const { tag, content } = new DerReader(bytes, "test").next();
  const members: Uint8Array[] = [];
  for (const reader = new DerReader(content, "test"); !reader.done;) members.push(reader.next().encoded);
  const edited =
    index === undefined ? edit(members) : members.with(index, editDer(members[index]!, path, edit));
  return der.sequence(...edited).with(0, tag);
}

/** Returns `accepted`, or the code of the `AttestationError` that a check throws. Rethrows other errors. */
export function runCheck(check: () => unknown): string {
  try {
    check();
    return "accepted";
  } catch (error) {
    if (error instanceof AttestationError) return error.code;
    throw error;
  }
}
