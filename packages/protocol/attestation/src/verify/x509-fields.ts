/** Parsers for the fields that certificates and revocation lists share (RFC 5280). */
import { verificationError } from "../error.ts";
import { DER_TAG, type DerElement, DerReader, dottedOid, readDerSequence } from "./der.ts";

const BOOLEAN = 0x01;
const UTC_TIME = 0x17;
const GENERALIZED_TIME = 0x18;
const TIME = /^(\d{4})(\d\d)(\d\d)(\d\d)(\d\d)(\d\d)Z$/;

/** Returns whether the next element is a time. */
export function isTime({ tag }: DerReader): boolean {
  return tag === UTC_TIME || tag === GENERALIZED_TIME;
}

/** Parses a time with one-second precision, in the format that RFC 5280 section 4.1.2.5 requires. Throws `Der`. */
export function readTime({ tag, content }: DerElement, what: string): Date {
  const written = new TextDecoder().decode(content);
  // Two-digit years range from 1950 to 2049.
  const text = tag === UTC_TIME ? `${written < "50" ? "20" : "19"}${written}` : written;
  const parts = TIME.exec(text)?.slice(1) ?? [];
  const [year, month, day, hours, minutes, seconds] = parts;
  const time = new Date(`${year}-${month}-${day}T${hours}:${minutes}:${seconds}Z`);
  const isKind = tag === UTC_TIME || tag === GENERALIZED_TIME;
  if (!isKind || Number.isNaN(time.getTime())) {
    throw verificationError("Der", what, "a malformed time", "a value such as 20491231235959Z");
  }
  return time;
}

/** Reads an optional BOOLEAN that defaults to false. Throws `Der`. */
export function readFlag(members: DerReader, what: string): boolean {
  if (members.tag !== BOOLEAN) return false;
  const { content } = members.next();
  if (content.length !== 1)
    throw verificationError("Der", what, "a boolean of the wrong length", "one octet");
  return content[0] !== 0;
}

export interface Extension {
  readonly oid: string;
  readonly isCritical: boolean;
  readonly content: Uint8Array;
}

/** Reads `SEQUENCE OF Extension`. Throws `Der`. */
export function readExtensions(encoded: Uint8Array, what: string): readonly Extension[] {
  const extensions: Extension[] = [];
  const members = readDerSequence(encoded, what);
  while (!members.done) {
    const extension = members.sequence();
    const oid = dottedOid(extension.next(DER_TAG.objectIdentifier), what);
    const isCritical = readFlag(extension, what);
    const { content } = extension.next(DER_TAG.octetString);
    extension.end();
    extensions.push({ oid, isCritical, content });
  }
  return extensions;
}

const NAME_PARTS: ReadonlyMap<string, string> = new Map([
  ["2.5.4.3", "CN"],
  ["2.5.4.6", "C"],
  ["2.5.4.7", "L"],
  ["2.5.4.8", "ST"],
  ["2.5.4.10", "O"],
  ["2.5.4.11", "OU"],
]);

/** Formats a DER-encoded name for display, such as `CN=…, O=…`. Throws `Der`. */
export function nameText(name: Uint8Array, what: string): string {
  const texts: string[] = [];
  const sets = readDerSequence(name, what);
  while (!sets.done) {
    const parts = new DerReader(sets.next(SET).content, what);
    while (!parts.done) {
      const part = parts.sequence();
      const type = dottedOid(part.next(DER_TAG.objectIdentifier), what);
      const value = new TextDecoder().decode(part.next().content);
      part.end();
      texts.push(`${NAME_PARTS.get(type) ?? type}=${value}`);
    }
  }
  return texts.join(", ");
}

const SET = 0x31;
