import { concat, u32le } from "@mobilecoin-ts/crypto";
import type { RandomBytes } from "@mobilecoin-ts/curve";
import { sha512 } from "@noble/hashes/sha2.js";

export const TICKS_PER_SECOND = 10;

/** The lines of text on the display. */
export type Screen = readonly string[];

/** Stands for the operating system's PIN entry. */
export const PIN_SCREEN: Screen = ["Enter PIN"];

export type Button = "left" | "right" | "both";

/** A command, a button press, the entry of the PIN, or a number of clock ticks. */
export type FirmwareInput = Uint8Array | Button | "pin" | number;

export interface FirmwareOutput {
  /** The response to a command, unless the app discarded the command. */
  readonly response: Uint8Array | undefined;
  readonly screen: Screen;
}

/** One run of the MobileCoin app. */
export interface Firmware {
  /** Processes an input. Returns undefined if the app has exited or crashed. */
  send(input: FirmwareInput): Promise<FirmwareOutput | undefined>;
  close(): void;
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
