import { concat, equalBytes, u32le, utf8 } from "@mobilecoin-ts/crypto";
// Web Crypto is unavailable on insecure pages, which must still be able to save a backup.
import { sha256 } from "@noble/hashes/sha2.js";
import { VaultError } from "../error.ts";
import { tooNew } from "./keyring.ts";

const VERSION = 1;
const TITLE = "mobilecoin wallet backup ";
/**
 * The backup's header line. Each record follows as two lengths (u32, little-endian), a name and bytes. The file ends
 * with two zero lengths and a SHA-256 hash of everything before the hash.
 */
const HEAD = utf8(`${TITLE}${VERSION}\n`);
const DIGEST_LENGTH = 32;

/** Serializes a vault's records into one backup file. */
export function writeBackup(records: ReadonlyMap<string, Uint8Array>): Uint8Array {
  const parts = [...records].flatMap(([name, bytes]) => [
    ...[u32le(name.length), u32le(bytes.length)],
    ...[utf8(name), bytes],
  ]);
  const content = concat(HEAD, ...parts, u32le(0), u32le(0));
  return concat(content, sha256(content));
}

/** Parses a backup file into records. @throws VaultError `InvalidBackup`, `TooNew` */
export function readBackup(file: Uint8Array): ReadonlyMap<string, Uint8Array> {
  const line = new TextDecoder().decode(file.subarray(0, TITLE.length + 8));
  if (!line.startsWith(TITLE)) {
    throw new VaultError("InvalidBackup", "this file is not a wallet backup: choose a different file");
  }
  const version = Number.parseInt(line.slice(TITLE.length), 10);
  if (version > VERSION) throw tooNew("backup", version, VERSION);
  const content = file.subarray(0, -DIGEST_LENGTH);
  const isValid = equalBytes(file.subarray(-DIGEST_LENGTH), sha256(content));
  if (!isValid || !equalBytes(file.subarray(0, HEAD.length), HEAD)) throw damaged();
  const view = new DataView(content.buffer, content.byteOffset, content.byteLength);
  const records = new Map<string, Uint8Array>();
  for (let at = HEAD.length; at + 8 <= content.length;) {
    const [nameLength, length] = [view.getUint32(at, true), view.getUint32(at + 4, true)];
    const nameAt = at + 8;
    at = nameAt + nameLength + length;
    if (nameLength === 0) return records;
    const name = new TextDecoder().decode(content.subarray(nameAt, nameAt + nameLength));
    records.set(name, content.slice(nameAt + nameLength, at));
  }
  throw damaged();
}

function damaged(): VaultError {
  return new VaultError(
    "InvalidBackup",
    "this backup is corrupt or incomplete: use another copy of the file",
  );
}
