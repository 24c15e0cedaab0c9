/** Reads the pages of a SQLite or SQLCipher database and of its write-ahead log, without changing either file. */

import { closeSync, fstatSync, openSync, readSync } from "node:fs";
import { pathExists } from "@mobilecoin-ts/runtime/files";
import { WalletServiceError } from "../../../model/error.ts";
import { PageCipher, PLAIN_HEAD } from "./sqlcipher.ts";

const LOG_HEADER_LENGTH = 32;
const FRAME_HEADER_LENGTH = 24;

interface PageFormat {
  readonly pageSize: number;
  /** Returns the plain content of a page, or undefined if it is damaged. */
  open(page: Buffer, number: number): Buffer | undefined;
}

export class DatabasePages implements Disposable {
  /** The size of the database, including the pages that its log adds. */
  readonly byteLength: number;
  readonly #path: string;
  readonly #files: DisposableStack;
  readonly #file: number;
  readonly #log: CommittedLog | undefined;
  readonly #format: PageFormat;

  /** @throws WalletServiceError `WrongPassphrase`, also if the file is not a database; `SourceDamaged` */
  constructor(path: string, passphrase: string) {
    using files = new DisposableStack();
    const open = (name: string) => files.adopt(openSync(name, "r"), closeSync);
    this.#path = path;
    this.#file = open(path);
    this.#format = this.#readFormat(passphrase);
    this.#log = pathExists(`${path}-wal`) ? readLog(open(`${path}-wal`), this.#format) : undefined;
    const { pageSize } = this.#format;
    const pageCount = this.#log?.pageCount ?? Math.floor(fstatSync(this.#file).size / pageSize);
    this.byteLength = pageCount * pageSize;
    this.#files = files.move();
  }

  /** Yields the latest committed version of each page, with its position. @throws WalletServiceError `SourceDamaged` */
  *read(): Generator<readonly [position: number, page: Buffer]> {
    const { pageSize } = this.#format;
    const log = this.#log;
    for (let position = 0, number = 1; position < this.byteLength; position += pageSize, number++) {
      const inLog = log?.positions.get(number);
      const stored =
        log && inLog !== undefined
          ? readAt(log.file, inLog, pageSize)
          : readAt(this.#file, position, pageSize);
      const page = stored.length === pageSize ? this.#format.open(stored, number) : undefined;
      if (page === undefined) throw this.#damaged(number);
      yield [position, page];
    }
  }

  [Symbol.dispose](): void {
    this.#files.dispose();
  }

  #readFormat(passphrase: string): PageFormat {
    const head = readAt(this.#file, 0, PLAIN_HEAD.length + 2);
    if (head.length > PLAIN_HEAD.length + 1 && head.subarray(0, PLAIN_HEAD.length).equals(PLAIN_HEAD)) {
      const stored = head.readUInt16BE(PLAIN_HEAD.length);
      const pageSize = stored === 1 ? 65_536 : stored;
      if (pageSize < 512 || !Number.isInteger(Math.log2(pageSize))) throw this.#damaged(1);
      return { pageSize, open: (page) => page };
    }

    // An encrypted database stores its salt in place of the header.
    const cipher = new PageCipher(head.subarray(0, PLAIN_HEAD.length), passphrase);
    const first = readAt(this.#file, 0, cipher.pageSize);
    if (first.length < cipher.pageSize || cipher.open(first, 1) !== undefined) return cipher;
    throw new WalletServiceError(
      "WrongPassphrase",
      "wrong passphrase for this encrypted database: use the MC_PASSWORD that full-service runs with",
    );
  }

  #damaged(page: number): WalletServiceError {
    return new WalletServiceError(
      "SourceDamaged",
      `page ${page} of ${this.#path} is damaged: migrate from a backup of the database instead`,
    );
  }
}

interface CommittedLog {
  readonly file: number;
  /** The position of each page's latest version in the log, by page number. */
  readonly positions: ReadonlyMap<number, number>;
  /** The size of the database after the last commit, or undefined if the log has none. */
  readonly pageCount: number | undefined;
}

/** Indexes a write-ahead log up to its last committed transaction. See https://sqlite.org/fileformat2.html#walformat. */
function readLog(file: number, { pageSize }: PageFormat): CommittedLog {
  const positions = new Map<number, number>();
  let pageCount: number | undefined;
  const header = readAt(file, 0, LOG_HEADER_LENGTH);
  if (header.length < LOG_HEADER_LENGTH) return { file, positions, pageCount };

  const checksum = new LogChecksum(header);
  const pending = new Map<number, number>();
  const frameLength = FRAME_HEADER_LENGTH + pageSize;
  for (let offset = LOG_HEADER_LENGTH; ; offset += frameLength) {
    const frame = readAt(file, offset, frameLength);
    // Frames with different salts are left over from before the log was reset.
    if (frame.length < frameLength || !frame.subarray(8, 16).equals(header.subarray(16, 24))) break;
    // The process exited while it was writing this frame.
    if (!checksum.accept(frame)) break;
    pending.set(frame.readUInt32BE(0), offset + FRAME_HEADER_LENGTH);

    const committedCount = frame.readUInt32BE(4);
    if (committedCount === 0) continue;
    pageCount = committedCount;
    for (const [number, position] of pending) positions.set(number, position);
    pending.clear();
  }
  return { file, positions, pageCount };
}

/** The running checksum of a write-ahead log. In an encrypted log, it covers the encrypted pages. */
class LogChecksum {
  readonly #isLittleEndian: boolean;
  #first = 0;
  #second = 0;

  constructor(header: Buffer) {
    this.#isLittleEndian = header.readUInt32BE(0) % 2 === 0;
    this.#add(header.subarray(0, LOG_HEADER_LENGTH - 8));
  }

  /** Adds the next frame, and returns whether its checksum is right. */
  accept(frame: Buffer): boolean {
    this.#add(frame.subarray(0, 8));
    this.#add(frame.subarray(FRAME_HEADER_LENGTH));
    return this.#first === frame.readUInt32BE(16) && this.#second === frame.readUInt32BE(20);
  }

  #add(bytes: Buffer): void {
    const words = new DataView(bytes.buffer, bytes.byteOffset, bytes.length);
    for (let i = 0; i < bytes.length; i += 8) {
      this.#first = (this.#first + words.getUint32(i, this.#isLittleEndian) + this.#second) >>> 0;
      this.#second = (this.#second + words.getUint32(i + 4, this.#isLittleEndian) + this.#first) >>> 0;
    }
  }
}

/** Reads up to `length` bytes, or fewer at the end of the file. */
function readAt(file: number, position: number, length: number): Buffer {
  const bytes = Buffer.alloc(length);
  return bytes.subarray(0, readSync(file, bytes, 0, length, position));
}
