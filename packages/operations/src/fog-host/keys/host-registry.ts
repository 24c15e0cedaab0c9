import { createCipheriv, createDecipheriv, hkdfSync, randomBytes } from "node:crypto";
import type { RecoveryDatabase } from "@mobilecoin-ts/recovery";
import { z } from "zod";

const NONCE_LENGTH = 12;
const TAG_LENGTH = 16;

const announcementSchema = z.object({
  /** The files that a joining host needs, by their paths in the directory. */
  files: z.record(z.string(), z.string()),
  /** The id of the host's ingest enclave. It is absent until the host runs. */
  enclave: z.string().optional(),
  /** The ids of the host's other enclaves. */
  viewEnclave: z.string().optional(),
  ledgerEnclave: z.string().optional(),
  /** The running ingest servers, with their keys in hex and the ids of their enclaves. */
  servers: z.array(z.object({ slot: z.int().nonnegative(), key: z.string(), enclave: z.string() })),
  /** A key that the host will publish once the other hosts have copied it. */
  offeredKey: z.string().optional(),
});

type Announcement = z.infer<typeof announcementSchema>;

export interface Host extends Announcement {
  /** The host's private address, as `host:port`. */
  readonly address: string;
  readonly isRunning: boolean;
}

/** The hosts of one Fog. Their rows are encrypted with the site's token, and rows under any other token are ignored. */
export class HostRegistry {
  /** The password of the hosts' private ports. It does not reveal the token. */
  readonly password: string;
  readonly #rows: RecoveryDatabase["hosts"];
  readonly #key: Buffer;

  /** @param token At least 128 random bits, because a database backup allows guessing it offline. */
  constructor(database: RecoveryDatabase, token: string) {
    const derive = (purpose: string) =>
      Buffer.from(hkdfSync("sha256", token, "", `mobilecoin-ts fog ${purpose}`, 32));
    this.#rows = database.hosts;
    this.#key = derive("hosts 1");
    this.password = derive("private port 1").toString("hex");
  }

  /** Returns the hosts, starting with the one that was seen last. @throws RecoveryError */
  async read(): Promise<Host[]> {
    return (await this.#rows.read()).flatMap(({ address, contents, isRecent }) => {
      const announcement = this.#decrypt(address, contents);
      if (announcement === undefined) return [];
      return { ...announcement, address, isRunning: isRecent && announcement.enclave !== undefined };
    });
  }

  /** Replaces a host's announcement. With `isOnlyHost`, deletes all others. @throws RecoveryError */
  write(address: string, announcement: Announcement, { isOnlyHost = false } = {}): Promise<void> {
    const nonce = randomBytes(NONCE_LENGTH);
    const cipher = createCipheriv("aes-256-gcm", this.#key, nonce).setAAD(Buffer.from(address));
    const sealed = Buffer.concat([
      nonce,
      cipher.update(encode(announcement)),
      cipher.final(),
      cipher.getAuthTag(),
    ]);
    return this.#rows.write(address, sealed, isOnlyHost);
  }

  /** Records that a host is running, and writes its announcement if that differs from `stored`. @throws RecoveryError */
  announce(address: string, announcement: Announcement, stored: Host | undefined): Promise<void> {
    const isUnchanged = stored !== undefined && encode(stored) === encode(announcement);
    return isUnchanged ? this.#rows.touch(address) : this.write(address, announcement);
  }

  #decrypt(address: string, sealed: Uint8Array): Announcement | undefined {
    try {
      const decipher = createDecipheriv("aes-256-gcm", this.#key, sealed.subarray(0, NONCE_LENGTH), {
        authTagLength: TAG_LENGTH,
      });
      decipher.setAAD(Buffer.from(address)).setAuthTag(sealed.subarray(-TAG_LENGTH));
      const text = Buffer.concat([
        decipher.update(sealed.subarray(NONCE_LENGTH, -TAG_LENGTH)),
        decipher.final(),
      ]);
      return announcementSchema.parse(JSON.parse(text.toString()));
    } catch {
      // The row was not written by a host of this Fog.
      return undefined;
    }
  }
}

function encode(announcement: Announcement): string {
  return JSON.stringify(announcementSchema.parse(announcement));
}
