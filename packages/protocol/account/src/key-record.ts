import { bytesToHex, hexToBytes } from "@mobilecoin-ts/crypto";
import {
  byteArray,
  list,
  mapped,
  nearestNames,
  optional,
  refuseValue,
  type Shape,
  type ShapeFields,
  struct,
  text,
  u32,
} from "@mobilecoin-ts/documents";
import { base64 } from "@scure/base";

/**
 * The account fields found in key files and wallet exports. Supported sources are the reference's key files,
 * full-service's `export_account_secrets` responses (both API versions), exports from its command line and signer, and
 * responses from mobilecoind's HTTP gateway. Any field may be missing.
 */
export interface KeyRecord {
  readonly mnemonic: string | undefined;
  readonly accountIndex: number | undefined;
  /** The 32 bytes of root entropy, from the legacy scheme that predates mnemonics. */
  readonly rootEntropy: Uint8Array | undefined;
  /** The 32 bytes of mnemonic entropy or root entropy, depending on `keyDerivationVersion`. */
  readonly entropy: Uint8Array | undefined;
  readonly keyDerivationVersion: number | undefined;
  readonly viewPrivateKey: Uint8Array | undefined;
  readonly spendPrivateKey: Uint8Array | undefined;
  readonly fogReportUrl: string | undefined;
  /** The name that root entropy files use for `fogReportUrl`. */
  readonly fogUrl: string | undefined;
  readonly fogReportId: string | undefined;
  readonly fogAuthoritySpki: Uint8Array | undefined;
  // Wrapper objects in which the fields above may be nested.
  readonly accountKey: KeyRecord | undefined;
  readonly accountInfo: KeyRecord | undefined;
  readonly accountSecrets: KeyRecord | undefined;
  readonly result: KeyRecord | undefined;
}

/** Returns a field from a record or from the records nested in it. */
export function fieldOf<Name extends keyof KeyRecord>(record: KeyRecord, name: Name): KeyRecord[Name] {
  const inner = [record.accountSecrets, record.accountKey, record.accountInfo, record.result];
  return inner.reduce((found, next) => found ?? (next && fieldOf(next, name)), record[name]);
}

const bytes: Shape<Uint8Array> = {
  read(value) {
    if (typeof value !== "string") return byteArray().read(value);
    const hex = value.trim();
    if (!/^(?:[0-9a-fA-F]{2})*$/.test(hex)) throw refuseValue("must be a byte array or a hex string");
    return hexToBytes(hex);
  },
  write: bytesToHex,
};

/** A DER object as hex, base64 or a byte array. DER starts with 0x30, so the first characters identify the encoding. */
const der: Shape<Uint8Array> = {
  read(value) {
    if (typeof value !== "string" || value === "" || value.startsWith("30")) return bytes.read(value);
    try {
      return base64.decode(value.trim());
    } catch {
      throw refuseValue("must be a byte array, a base64 string or a hex string");
    }
  },
  write: bytesToHex,
};

/** A 32-byte private key, either raw or wrapped in a single-field protobuf message. */
const privateKey: Shape<Uint8Array> = mapped(
  bytes,
  (key) => {
    const inner = key.length === 34 && key[0] === 0x0a && key[1] === 32 ? key.subarray(2) : key;
    if (inner.length !== 32) throw refuseValue("is not a 32-byte private key");
    return inner;
  },
  (key) => key,
);

const entropy: Shape<Uint8Array> = mapped(
  bytes,
  (value) => {
    if (value.length !== 32) throw refuseValue(`must be 32 bytes long, got ${value.length}`);
    return value;
  },
  (value) => value,
);

/** An integer from 0 to 2^32-1. Strings are accepted too, because full-service writes numbers as strings. */
const integer: Shape<number> = {
  read: (value) => u32.read(typeof value === "string" && /^[0-9]{1,10}$/.test(value) ? Number(value) : value),
  write: (value) => value,
};

/** A recovery phrase, as a string or as an array of words. */
const phrase: Shape<string> = {
  read: (value) => (Array.isArray(value) ? list(text).read(value).join(" ") : text.read(value)),
  write: (value) => value,
};

const innerRecord: Shape<KeyRecord | undefined> = optional({
  read: (value) => keyRecordShape.read(value),
  write: (value) => keyRecordShape.write(value),
});

const FIELDS: ShapeFields<KeyRecord> = {
  mnemonic: ["mnemonic", optional(phrase)],
  accountIndex: ["account_index", optional(integer)],
  rootEntropy: ["root_entropy", optional(entropy)],
  entropy: ["entropy", optional(entropy)],
  keyDerivationVersion: ["key_derivation_version", optional(integer)],
  viewPrivateKey: ["view_private_key", optional(privateKey)],
  spendPrivateKey: ["spend_private_key", optional(privateKey)],
  fogReportUrl: ["fog_report_url", optional(text)],
  fogUrl: ["fog_url", optional(text)],
  fogReportId: ["fog_report_id", optional(text)],
  fogAuthoritySpki: ["fog_authority_spki", optional(der)],
  accountKey: ["account_key", innerRecord],
  accountInfo: ["account_info", innerRecord],
  accountSecrets: ["account_secrets", innerRecord],
  result: ["result", innerRecord],
};

const fields = struct<KeyRecord>(FIELDS);

const ACCOUNT_INDEX = FIELDS.accountIndex[0];

/** The field names, keyed by their lowercase letters and digits. */
const NAMES: ReadonlyMap<string, string> = new Map(
  Object.values(FIELDS).map(([name]) => [lettersOf(name), name]),
);

/**
 * The schema of a key record. Field names match regardless of case and separators, so `accountIndex` is read as
 * `account_index`.
 */
export const keyRecordShape: Shape<KeyRecord> = {
  read(value) {
    if (!(value instanceof Map)) return fields.read(value);
    const record = new Map([...value].map(([name, item]) => [NAMES.get(lettersOf(name)) ?? name, item]));
    if (!record.has(ACCOUNT_INDEX)) rejectMisspelledIndex(record.keys());
    return fields.read(record);
  },
  write: fields.write,
};

function lettersOf(name: string): string {
  return name.toLowerCase().replace(/[^a-z0-9]/g, "");
}

/**
 * Throws if a field looks like a misspelled `account_index`. Ignoring such a field would silently derive the wrong
 * account from the phrase.
 */
function rejectMisspelledIndex(names: Iterable<string>): void {
  // Exports also contain the account's id and name, which must not count as misspellings.
  const misspelt = [...names].find(
    (name) => /x$/i.test(name) && nearestNames(name, [ACCOUNT_INDEX]).length > 0,
  );
  if (misspelt !== undefined)
    throw refuseValue(`has the unknown field ${misspelt}; did you mean ${ACCOUNT_INDEX}?`);
}
