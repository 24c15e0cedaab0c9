/**
 * The tar format of a host's backup (docs/protocol/stored-formats.md). Reading treats an archive as untrusted. One checksum
 * covers every byte, and every directory is marked, so that damage cannot make an archive look like one without that checksum.
 */
import { createHash, hash } from "node:crypto";
import { readFileSync, statSync } from "node:fs";
import { posix } from "node:path";
import { decodeText } from "@mobilecoin-ts/documents";
import { type EntryData, Header, Parser, Pax } from "tar";
import { UserError } from "../../user-error.ts";
import { parseConfig, type SiteConfig } from "../config/fog-toml.ts";

/** Archives are held in memory. The largest file is normally the measured Node.js, with about 120 MB. */
export const MAX_BYTES = 2 ** 30;
export const MAX_ENTRIES = 20_000;
/** The directory that holds the files from outside the host's directory, under their absolute paths. */
export const EXTERNAL = "external";
export const LOCK = "enclaves.lock.json";
/** The names and checksums of all other files, in the format of `sha256sum`. */
export const LIST = "SHA256SUMS";

const BLOCK_BYTES = 512;
const MAGIC_OFFSET = 257;
const CHECKSUM_PREFIX = "sha256:";
const MARK = "fog-host-backup:2";
/** The first entry's comment continues with the archive's checksum, which is calculated with zeros in its place. */
const ARCHIVE_CHECKSUM_PREFIX = `${MARK} ${CHECKSUM_PREFIX}`;
const BLANK_CHECKSUM = "0".repeat(64);

export interface Entry {
  /** The contents of a file. A directory has none. */
  readonly bytes?: Buffer;
  readonly mode: number;
  readonly mtime: Date;
  /** The names of the owner and the group, which are empty if unknown. */
  readonly user: string;
  readonly group: string;
}

/** Entries by their relative paths. The host's directory has the empty path. */
export type Entries = ReadonlyMap<string, Entry>;

interface ParsedEntry {
  readonly header: EntryData;
  readonly bytes: Buffer;
}

export interface Archive {
  readonly entries: Entries;
  /** The targets of the symbolic links that lead to no file in the archive. Only `tar` itself stores links. */
  readonly links: ReadonlyMap<string, string>;
}

/** Returns an archive in the pax format, with its list and its checksums. The entries must include the host's directory. */
export function formatArchive(contents: Entries): Buffer {
  const checksums = listChecksums(contents);
  const list = { ...contents.get("")!, mode: 0o600, bytes: Buffer.from(formatList(checksums).join("")) };
  const entries = new Map(contents).set(LIST, list);
  checksums.set(LIST, hash("sha256", list.bytes));

  const blocks: Uint8Array[] = [];
  for (const name of [...entries.keys()].sort()) {
    const { bytes, mode, mtime, user, group } = entries.get(name)!;
    const fields = {
      path: bytes === undefined && name !== "" ? `./${name}/` : `./${name}`,
      size: bytes?.length ?? 0,
      uname: user,
      gname: group,
    };
    const mark = name === "" ? `${ARCHIVE_CHECKSUM_PREFIX}${BLANK_CHECKSUM}` : MARK;
    const comment = bytes ? `${CHECKSUM_PREFIX}${checksums.get(name)}` : mark;
    blocks.push(new Pax({ ...fields, comment }).encode());

    const header = Buffer.alloc(BLOCK_BYTES);
    new Header({ ...fields, mode, mtime, uid: 0, gid: 0, type: bytes ? "File" : "Directory" }).encode(header);
    blocks.push(header);
    if (bytes) blocks.push(bytes, Buffer.alloc((BLOCK_BYTES - (bytes.length % BLOCK_BYTES)) % BLOCK_BYTES));
  }

  const archive = Buffer.concat([...blocks, Buffer.alloc(2 * BLOCK_BYTES)]);
  const offset = archive.indexOf(BLANK_CHECKSUM);
  archive.write(hash("sha256", archive), offset);
  return archive;
}

/** Returns the entries of an archive file. @throws UserError if the file is missing, or as `parseArchive` does */
export function readArchive(file: string): Archive {
  const stats = statSync(file, { throwIfNoEntry: false });
  if (stats === undefined) throw new UserError(`${file} not found`, { advice: "mount the backup storage" });
  if (!stats.isFile()) rejectArchive(file, "it is not a regular file");
  if (stats.size > MAX_BYTES) rejectArchive(file, `it has more than ${MAX_BYTES} bytes`);
  return parseArchive(readFileSync(file), file);
}

/** Returns an archive's entries without its list, and resolves its links. @throws UserError if it is damaged or unsafe */
export function parseArchive(archive: Buffer, file: string): Archive {
  const reject = (reason: string) => rejectArchive(file, reason);
  const parsed = parseTar(archive, reject);
  const entries = new Map<string, Entry>();
  const targets = new Map<string, string>();
  for (const { header, bytes } of parsed) {
    const { path, type, linkpath = "", extended } = header;
    const quoted = JSON.stringify(path);
    const name = normalizeName(path) ?? reject(`the path ${quoted} is not safe`);
    if (entries.has(name) || targets.has(name)) reject(`${quoted} appears twice`);
    const { comment = "" } = extended ?? {};
    if (comment.startsWith(CHECKSUM_PREFIX) && comment !== `${CHECKSUM_PREFIX}${hash("sha256", bytes)}`)
      reject(`${quoted} does not match its checksum`);

    const attributes = {
      mode: (header.mode ?? 0o600) & 0o777,
      mtime: header.mtime ?? new Date(),
      user: header.uname ?? "",
      group: header.gname ?? "",
    };
    if (type === "Directory") entries.set(name, attributes);
    else if (type === "File") entries.set(name, { ...attributes, bytes });
    else if (type === "SymbolicLink") targets.set(name, linkpath);
    else if (type === "Link") {
      const original = entries.get(normalizeName(linkpath) ?? "");
      entries.set(name, original?.bytes ? original : reject(`${quoted} links to no file in the archive`));
    } else reject(`${quoted} is not a file or a directory`);
  }

  const links = new Map<string, string>();
  for (const [name, target] of targets) {
    const original = posix.isAbsolute(target) ? undefined : entries.get(posix.join(name, "..", target));
    if (original?.bytes) entries.set(name, original);
    else links.set(name, target);
  }

  let total = 0;
  for (const [name, { bytes }] of entries) {
    total += bytes?.length ?? 0;
    const parent = name.slice(0, Math.max(0, name.lastIndexOf("/")));
    if (!entries.has(parent) || entries.get(parent)?.bytes)
      reject(`${JSON.stringify(name)} is not in one of its directories`);
  }
  if (total > MAX_BYTES) reject(`its files have more than ${MAX_BYTES} bytes`);
  if (!entries.get("fog.toml")?.bytes) reject("it has no fog.toml");

  const list = entries.get(LIST)?.bytes;
  entries.delete(LIST);
  const damage = findDamage(archive, parsed, entries, list);
  return damage === undefined ? { entries, links } : reject(damage);
}

/** Returns the reason that an archive is incomplete or has changed, as far as its format can show that. */
function findDamage(
  archive: Buffer,
  parsed: readonly ParsedEntry[],
  entries: Entries,
  list: Buffer | undefined,
): string | undefined {
  const hasComment = (prefix: string) =>
    parsed.some(({ header }) => header.extended?.comment?.startsWith(prefix));
  if (hasComment(MARK)) {
    const difference = compareList(entries, list);
    return difference ?? (hasValidChecksum(archive) ? undefined : "it does not match its checksum");
  }

  // Release 0.11 always stored the token, which follows the keys. It wrote no list, but may have stored a restored one.
  if (hasComment(CHECKSUM_PREFIX)) return entries.has("token") ? undefined : "it has no token";
  // An archive from tar has our list only if it is a repacked backup, which also has the lock file.
  return list && entries.has(LOCK) ? compareList(entries, list) : undefined;
}

function hasValidChecksum(archive: Buffer): boolean {
  const start = archive.indexOf(ARCHIVE_CHECKSUM_PREFIX) + ARCHIVE_CHECKSUM_PREFIX.length;
  const end = start + BLANK_CHECKSUM.length;
  const actual = createHash("sha256")
    .update(archive.subarray(0, start))
    .update(BLANK_CHECKSUM)
    .update(archive.subarray(end));
  return actual.digest("hex") === archive.toString("latin1", start, end);
}

/** Returns the first difference between the files and their list. */
function compareList(entries: Entries, list: Buffer | undefined): string | undefined {
  const listed = new Set(list?.toString().split(/(?<=\n)/));
  const actual = new Set(formatList(listChecksums(entries)));
  const different = [...listed, ...actual].find((line) => listed.has(line) !== actual.has(line));
  if (different === undefined) return undefined;
  const name = different.slice(BLANK_CHECKSUM.length).trim();
  return `${JSON.stringify(name)} is missing or does not match ${LIST}`;
}

function listChecksums(entries: Entries): Map<string, string> {
  return new Map([...entries].flatMap(([name, { bytes }]) => (bytes ? [[name, hash("sha256", bytes)]] : [])));
}

function formatList(checksums: ReadonlyMap<string, string>): string[] {
  return [...checksums.keys()].sort().map((name) => `${checksums.get(name)}  ./${name}\n`);
}

function rejectArchive(file: string, reason: string): never {
  throw new UserError(`${file} is not a valid backup of a Fog host: ${reason}`);
}

/** Returns the configuration in the entries that `readArchive` returned for a file. @throws DocumentError */
export function readConfig(entries: Entries, file: string): SiteConfig {
  const name = `fog.toml in ${file}`;
  return parseConfig(decodeText(entries.get("fog.toml")!.bytes!, { name }), name);
}

function parseTar(archive: Buffer, reject: (reason: string) => never): ParsedEntry[] {
  if (archive.toString("latin1", MAGIC_OFFSET, MAGIC_OFFSET + 5) !== "ustar")
    reject("it is not an uncompressed tar archive");

  const parser = new Parser({ strict: true });
  parser.push(archive);
  parser.end();
  const next = () => {
    try {
      return parser.next();
    } catch {
      return reject("it is truncated or corrupt");
    }
  };

  const parsed: ParsedEntry[] = [];
  for (let event = next(); event !== undefined; event = next()) {
    if (event.type !== "entry") continue;
    const header = event.entry;
    if (header.ignore) reject("it has an entry of an unsupported type");
    const bytes = archive.subarray(parser.offset, parser.offset + header.size);
    if (parsed.push({ header, bytes }) > MAX_ENTRIES) reject(`it has more than ${MAX_ENTRIES} entries`);
  }

  // The parser takes any block of zeros for the end, and ignores the rest.
  const rest = archive.subarray(parser.position);
  if (rest.length < 2 * BLOCK_BYTES || rest.some((byte) => byte !== 0)) reject("it is truncated or corrupt");
  return parsed;
}

/** Returns a path without `.` segments, or undefined if it could leave its directory or has control characters. */
function normalizeName(path: string): string | undefined {
  const segments = path.split("/").filter((segment) => segment !== "" && segment !== ".");
  return path.startsWith("/") || segments.includes("..") || /[\\\p{Cc}]/u.test(path)
    ? undefined
    : segments.join("/");
}
