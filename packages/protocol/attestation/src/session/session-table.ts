import { bytesToHex } from "@mobilecoin-ts/crypto";
import { LruMap } from "@mobilecoin-ts/runtime";
import { AttestationError } from "../error.ts";
import type { AttestedSession } from "./attested-session.ts";

/**
 * A table of sessions, keyed by channel id. When it is full, the least recently used session is evicted (05 section
 * 2.7).
 */
export class SessionTable {
  readonly #sessions: LruMap<AttestedSession>;

  constructor(limit: number) {
    this.#sessions = new LruMap(limit);
  }

  get size(): number {
    return this.#sessions.size;
  }

  add(session: AttestedSession): void {
    this.#sessions.set(bytesToHex(session.binding), session);
  }

  find(channelId: Uint8Array): AttestedSession | undefined {
    return this.#sessions.get(bytesToHex(channelId));
  }

  /** Returns the session. Throws `NotFound` if it does not exist. */
  require(channelId: Uint8Array): AttestedSession {
    return this.find(channelId) ?? notFound();
  }

  /** Removes a session and returns whether it existed. */
  remove(channelId: Uint8Array): boolean {
    return this.#sessions.take(bytesToHex(channelId)) !== undefined;
  }
}

export function notFound(): never {
  throw new AttestationError(
    "NotFound",
    "session: unknown channel id; the session was closed, was evicted or never existed",
  );
}
