import { createDecipheriv, createHmac, pbkdf2Sync, timingSafeEqual } from "node:crypto";
import { closeSync, openSync, readSync, writeSync } from "node:fs";
import { pathExists } from "@mobilecoin-ts/runtime/files";
import { WalletServiceError } from "../../../model/error.ts";

/** SQLCipher 4's default encryption parameters, which full-service uses. */
const PAGE_SIZE = 4096;
const SALT_LENGTH = 16;
const IV_LENGTH = 16;
const MAC_LENGTH = 64;
/** The number of bytes at the end of each page that hold the IV and the MAC. */
const RESERVED = IV_LENGTH + MAC_LENGTH;
const KEY_LENGTH = 32;
const KEY_ROUNDS = 256_000;
const MAC_KEY_ROUNDS = 2;
const MAC_SALT_MASK = 0x3a;

/** The header of an unencrypted database. An encrypted database stores its salt in this position instead. */
const PLAIN_HEAD = Buffer.from("SQLite format 3\0", "latin1");

const LOG_HEADER_LENGTH = 32;
const FRAME_HEADER_LENGTH = 24;

/** Returns whether a file is an unencrypted SQLite database. */
export function isPlainDatabase(path: string): boolean {
  return readAt(path, 0, PLAIN_HEAD.length).equals(PLAIN_HEAD);
}

/**
 * Writes a decrypted copy of a SQLCipher database, including the committed changes in its write-ahead log.
 *
 * @throws WalletServiceError `WrongPassphrase` if the passphrase is wrong or the file is not a SQLCipher database;
 * `SourceDamaged`
 */
export function decryptDatabase(source: string, target: string, passphrase: string): void {
  const pages = new PageCipher(readAt(source, 0, SALT_LENGTH), passphrase);
  const input = openSync(source, "r");
  const output = openSync(target, "w", 0o600);
  try {
    const page = Buffer.alloc(PAGE_SIZE);
    for (let number = 1; readSync(input, page, 0, PAGE_SIZE, null) === PAGE_SIZE; number++) {
      const plain = pages.open(page, number);
      if (plain !== undefined) writeSync(output, plain);
      else if (number === 1) throw wrongPassphrase();
      else throw damaged(source, number);
    }
    for (const [number, plain] of committedPages(`${source}-wal`, pages)) {
      writeSync(output, plain, 0, PAGE_SIZE, (number - 1) * PAGE_SIZE);
    }
  } finally {
    closeSync(input);
    closeSync(output);
  }
}

class PageCipher {
  readonly #key: Buffer;
  readonly #macKey: Buffer;

  constructor(salt: Buffer, passphrase: string) {
    this.#key = pbkdf2Sync(passphrase, salt, KEY_ROUNDS, KEY_LENGTH, "sha512");
    const macSalt = salt.map((byte) => byte ^ MAC_SALT_MASK);
    this.#macKey = pbkdf2Sync(this.#key, macSalt, MAC_KEY_ROUNDS, KEY_LENGTH, "sha512");
  }

  /** Decrypts a page. Returns undefined if it is damaged or was encrypted under another key. */
  open(page: Buffer, number: number): Buffer | undefined {
    const start = number === 1 ? SALT_LENGTH : 0;
    const end = PAGE_SIZE - RESERVED;
    const pageNumber = Buffer.alloc(4);
    pageNumber.writeUInt32LE(number);
    const authenticated = page.subarray(start, end + IV_LENGTH);
    const mac = createHmac("sha512", this.#macKey).update(authenticated).update(pageNumber).digest();
    if (!timingSafeEqual(mac, page.subarray(end + IV_LENGTH))) return undefined;
    const cipher = createDecipheriv("aes-256-cbc", this.#key, page.subarray(end, end + IV_LENGTH));
    cipher.setAutoPadding(false);
    const content = Buffer.concat([cipher.update(page.subarray(start, end)), cipher.final()]);
    return Buffer.concat([PLAIN_HEAD.subarray(0, start), content, Buffer.alloc(RESERVED)]);
  }
}

/** Returns the pages of a write-ahead log by page number, up to the last committed transaction. */
function committedPages(path: string, pages: PageCipher): ReadonlyMap<number, Buffer> {
  const committed = new Map<number, Buffer>();
  if (!pathExists(path)) return committed;
  const header = readAt(path, 0, LOG_HEADER_LENGTH);
  const pending = new Map<number, Buffer>();
  const frameLength = FRAME_HEADER_LENGTH + PAGE_SIZE;
  for (let offset = LOG_HEADER_LENGTH; ; offset += frameLength) {
    const frame = readAt(path, offset, frameLength);
    // Frames with different salts are left over from before the log was reset.
    const isCurrent = frame.length === frameLength && frame.subarray(8, 16).equals(header.subarray(16, 24));
    if (!isCurrent) return committed;
    const number = frame.readUInt32BE(0);
    const plain = pages.open(frame.subarray(FRAME_HEADER_LENGTH), number);
    // The process exited while it was writing this frame.
    if (plain === undefined) return committed;
    pending.set(number, plain);
    const isCommit = frame.readUInt32BE(4) !== 0;
    if (!isCommit) continue;
    for (const [changed, content] of pending) committed.set(changed, content);
    pending.clear();
  }
}

/** Reads up to `length` bytes, or fewer at the end of the file. */
function readAt(path: string, position: number, length: number): Buffer {
  const file = openSync(path, "r");
  try {
    const bytes = Buffer.alloc(length);
    return bytes.subarray(0, readSync(file, bytes, 0, length, position));
  } finally {
    closeSync(file);
  }
}

function wrongPassphrase(): WalletServiceError {
  return new WalletServiceError(
    "WrongPassphrase",
    "wrong passphrase for this encrypted database: use the MC_PASSWORD that full-service runs with",
  );
}

function damaged(file: string, page: number): WalletServiceError {
  return new WalletServiceError(
    "SourceDamaged",
    `page ${page} of ${file} is damaged: migrate from a backup of the database instead`,
  );
}
