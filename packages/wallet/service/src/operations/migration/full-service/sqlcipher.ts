import { createDecipheriv, createHmac, pbkdf2Sync, timingSafeEqual } from "node:crypto";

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
export const PLAIN_HEAD = Buffer.from("SQLite format 3\0", "latin1");

/** Decrypts the pages of a SQLCipher database. */
export class PageCipher {
  readonly pageSize: number = PAGE_SIZE;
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
