import { type Clock, LruSet, pause } from "@mobilecoin-ts/runtime";

/**
 * Stands in the answer to a consensus message that had been delivered before, so that a relaying peer can save itself
 * the next ones. Other implementations send none and need not look at it.
 */
export const KNOWN_MESSAGE_HEADER = "consensus-msg-known";

/** How long a message waits that the peer most likely has, milliseconds. */
const HOLD_MS = 250;
/** How long newer messages of an issuer may go on taking the place of the one that waits, milliseconds. */
const MAX_HOLD_MS = 1_000;

/** Issuers remembered as heard by the peer. */
const MAX_ISSUERS = 1_000;

/** A message of another node, on its way to a peer. */
export interface Relay {
  /** Public key of who issued it, in hexadecimal. */
  readonly issuer: string;
  /** Names issuer and slot. */
  readonly about: string;
  /** Encodes it; most are never sent. */
  readonly payload: () => Uint8Array;
}

/**
 * Other nodes' messages for one peer. Where nodes are all connected with one another each hears every message from its
 * issuer, and relaying, which the protocol asks for, would only multiply them. So a message whose issuer the peer was
 * found to hear waits a moment, and is left out if the issuer has said something newer by then. One a second goes out all
 * the same: the peer may have lost its connection with an issuer that never pauses.
 */
export class Relays {
  readonly #clock: Clock;
  readonly #signal: AbortSignal;
  readonly #send: (relay: Relay) => void;
  readonly #heard = new LruSet(MAX_ISSUERS);
  /** By issuer. */
  readonly #held = new Map<
    string,
    { readonly relay: Relay; readonly since: number; readonly until: number }
  >();
  #releasing = false;

  constructor(clock: Clock, signal: AbortSignal, send: (relay: Relay) => void) {
    this.#clock = clock;
    this.#signal = signal;
    this.#send = send;
  }

  add(relay: Relay): void {
    if (!this.isHeard(relay.issuer)) {
      this.#send(relay);
      return;
    }
    const now = this.#clock.now();
    const since = this.#held.get(relay.issuer)?.since ?? now;
    // Behind the others, so that an issuer that never pauses does not keep them waiting.
    this.#held.delete(relay.issuer);
    this.#held.set(relay.issuer, { relay, since, until: Math.min(now + HOLD_MS, since + MAX_HOLD_MS) });
    if (!this.#releasing) void this.#release();
  }

  /** Whether the peer had the last message of that issuer before it was passed on. */
  isHeard(issuer: string): boolean {
    return this.#heard.has(issuer);
  }

  /** Notes what the peer answered to a message of that issuer: whether it had it before. */
  learn(issuer: string, hadIt: boolean): void {
    if (hadIt) this.#heard.add(issuer);
    else this.#heard.delete(issuer);
  }

  async #release(): Promise<void> {
    this.#releasing = true;
    for (let [next] = this.#held.values(); next !== undefined; [next] = this.#held.values()) {
      await pause(this.#clock, Math.max(0, next.until - this.#clock.now()), this.#signal);
      if (this.#signal.aborted) break;
      // It may have been replaced meanwhile.
      if (this.#held.get(next.relay.issuer) !== next) continue;
      this.#held.delete(next.relay.issuer);
      this.#send(next.relay);
    }
    this.#releasing = false;
  }
}
