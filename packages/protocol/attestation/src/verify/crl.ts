import { bytesToHex } from "@mobilecoin-ts/crypto";
import { LruMap } from "@mobilecoin-ts/runtime";
import { sha256 } from "@noble/hashes/sha2.js";
import { verificationError } from "../error.ts";
import { openSigned, requireSameAlgorithm, type SignedObject } from "./certificate.ts";
import { DER_TAG, readDerSequence } from "./der.ts";
import { type Extension, isTime, readExtensions, readTime } from "./x509-fields.ts";

/** A certificate revocation list. */
export interface RevocationList extends SignedObject {
  readonly thisUpdate: Date;
  /** The expiry time, or undefined if the list has none and therefore never expires. */
  readonly nextUpdate: Date | undefined;
  /** The revoked serial numbers, in the format of `Certificate.serial`. */
  readonly revoked: ReadonlySet<string>;
}

/** The tag of an optional member. */
const EXTENSIONS = 0xa0;

const PARSED_LIMIT = 64;
const parsed = new LruMap<RevocationList>(PARSED_LIMIT);

/** Parses a revocation list, which must be one DER value with no trailing bytes. Throws `Der`. */
export function parseRevocationList(der: Uint8Array, what = "revocation list"): RevocationList {
  const digest = bytesToHex(sha256(der));
  const known = parsed.get(digest);
  if (known !== undefined) return known;
  const list = readRevocationList(der.slice(), what);
  parsed.set(digest, list);
  return list;
}

function readRevocationList(der: Uint8Array, what: string): RevocationList {
  const { signed, algorithm, signature } = openSigned(der, what);
  const members = readDerSequence(signed, what);
  if (members.tag === DER_TAG.integer) members.next();
  requireSameAlgorithm(members.next(DER_TAG.sequence).encoded, der, what);
  const issuer = members.next(DER_TAG.sequence).encoded;
  const thisUpdate = readTime(members.next(), what);
  const nextUpdate = isTime(members) ? readTime(members.next(), what) : undefined;
  const revoked = new Set<string>();
  const extensions: Extension[] = [];
  const entries = members.tag === DER_TAG.sequence ? members.sequence() : undefined;
  while (entries?.done === false) {
    const entry = entries.sequence();
    revoked.add(bytesToHex(entry.next(DER_TAG.integer).content));
    readTime(entry.next(), what);
    if (!entry.done) extensions.push(...readExtensions(entry.next(DER_TAG.sequence).encoded, what));
    entry.end();
  }
  if (!members.done) extensions.push(...readExtensions(members.next(EXTENSIONS).content, what));
  members.end();
  // A critical extension can restrict the list's scope (RFC 5280 section 5.2), and a partial list must not be treated
  // as complete.
  const critical = extensions.find(({ isCritical }) => isCritical);
  if (critical !== undefined)
    throw verificationError("Der", what, `unknown critical extension ${critical.oid}`, "none");
  return {
    der,
    signed,
    algorithm,
    signature,
    issuer,
    thisUpdate,
    nextUpdate,
    revoked,
  };
}
