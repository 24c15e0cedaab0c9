import { concat, u32le } from "@mobilecoin-ts/crypto";
import type { RandomBytes } from "@mobilecoin-ts/curve";
import { sha512 } from "@noble/hashes/sha2.js";

/**
 * An event that the firmware passes to the engine: the user approves or denies a transaction, approves a sync request
 * (`unlock`), or lets that approval lapse (`lock`), or the app discards its transaction (`reset`).
 */
export type EngineEvent = "approve" | "deny" | "unlock" | "lock" | "reset";

/** The part of the app that holds the keys and processes commands, without the screen, buttons and USB. */
export interface Engine {
  exchange(apdu: Uint8Array): Promise<Uint8Array>;
  signal(event: EngineEvent): Promise<void>;
}

/** Returns reproducible randomness, in which each block of up to 64 bytes is SHA-512 of the seed and a counter. */
export function seededRandom(seed: Uint8Array): RandomBytes {
  let counter = 0;
  return (length) => {
    const blocks = Array.from({ length: Math.ceil(length / 64) }, () =>
      sha512(concat(seed, u32le(counter++))),
    );
    return concat(...blocks).slice(0, length);
  };
}

/** Returns a response that consists of `data` and a status word. */
export function respond(status: number, ...data: Uint8Array[]): Uint8Array {
  return concat(...data, Uint8Array.of(status >> 8, status & 0xff));
}
