import { isBytes } from "@mobilecoin-ts/runtime/internal";
import type { ChannelEnd } from "../worker/link.ts";

/** The maximum length of a frame's payload. The receiver decodes each frame in a separate task. */
const FRAME_LENGTH = 32_768;
/** The number of characters that are sent before an acknowledgment. A typical stored payment fits. */
const WINDOW = 3 * FRAME_LENGTH;
/** The number of bytes whose base64 encoding fills a frame. */
const FRAME_BYTES = (FRAME_LENGTH / 4) * 3;
/** The least that a frame counts toward the window. It bounds the number of small frames in flight. */
const MIN_FRAME_COST = 2_048;
/** The maximum size of a message. The largest legitimate one is an HTTP response of 32 MiB. */
const MAX_MESSAGE_SIZE = 64 * 1024 * 1024;

/** The first character of a frame. The rest is the payload. */
const FRAME = {
  /** The last part of a message's JSON. */
  message: "m",
  /** An earlier part of a message's JSON. */
  text: "t",
  /** Starts a long byte array of the next message. The payload is its length. */
  array: "l",
  /** The next part of that byte array, in base64. */
  bytes: "b",
  /** Requests an acknowledgment. The sender pauses until it arrives. */
  pause: "?",
  resume: "!",
} as const;

/**
 * A message channel over a bridge that carries only strings. It supports JSON values, `undefined`, bigints, dates and
 * `Uint8Array`s. Messages are encoded only when it is their turn, and split into small frames with flow control, so
 * that neither side is blocked for long.
 */
export class TextChannel implements ChannelEnd {
  readonly #send: (frame: string) => void;
  #listener: ((event: { readonly data: unknown }) => void) | undefined;
  #outgoing: Iterator<string>[] = [];
  #unacknowledged = 0;
  #isPaused = false;
  #isClosed = false;
  #incoming = emptyMessage();

  constructor(send: (frame: string) => void) {
    this.#send = send;
  }

  postMessage(message: unknown): void {
    this.#outgoing.push(framesOf(message));
    this.#flush();
  }

  addEventListener(_type: "message", listener: (event: { readonly data: unknown }) => void): void {
    this.#listener = listener;
  }

  start(): void {}

  close(): void {
    this.#isClosed = true;
    this.#outgoing = [];
  }

  /** Makes the other side send a frame, unless a response is already due. */
  ping(): void {
    if (this.#isPaused || this.#isClosed) return;
    this.#isPaused = true;
    this.#send(FRAME.pause);
  }

  /** Handles a frame from the other side. Throws if the frame is malformed or the message is too large. */
  receive(frame: string): void {
    if (this.#isClosed) return;
    const incoming = this.#incoming;
    const payload = frame.slice(1);
    if (payload.length > FRAME_LENGTH) throw tooLarge();
    switch (frame[0]) {
      case FRAME.message:
        if (incoming.missing > 0) throw malformed();
        this.#incoming = emptyMessage();
        this.#listener?.({ data: decode(JSON.parse(incoming.text + payload), incoming.arrays) });
        return;
      case FRAME.text:
        grow(incoming, payload.length);
        incoming.text += payload;
        return;
      case FRAME.array:
        if (incoming.missing > 0 || !/^\d+$/.test(payload)) throw malformed();
        incoming.missing = Number(payload);
        grow(incoming, incoming.missing);
        incoming.arrays.push(new Uint8Array(incoming.missing));
        return;
      case FRAME.bytes: {
        const bytes = fromBase64(payload);
        const array = incoming.arrays.at(-1);
        if (array === undefined || bytes.length > incoming.missing) throw malformed();
        array.set(bytes, array.length - incoming.missing);
        incoming.missing -= bytes.length;
        return;
      }
      case FRAME.pause:
        this.#send(FRAME.resume);
        return;
      case FRAME.resume:
        this.#isPaused = false;
        this.#unacknowledged = 0;
        this.#flush();
        return;
      default:
        throw malformed();
    }
  }

  #flush(): void {
    while (!this.#isPaused && !this.#isClosed) {
      const next = this.#outgoing[0]?.next();
      if (next === undefined) return;
      if (next.done) {
        this.#outgoing.shift();
        continue;
      }
      this.#send(next.value);
      this.#unacknowledged += Math.max(next.value.length, MIN_FRAME_COST);
      if (this.#unacknowledged >= WINDOW) this.ping();
    }
  }
}

interface PartialMessage {
  text: string;
  readonly arrays: Uint8Array[];
  /** The number of bytes that the last array still needs. */
  missing: number;
  size: number;
}

function emptyMessage(): PartialMessage {
  return { text: "", arrays: [], missing: 0, size: 0 };
}

function grow(message: PartialMessage, size: number): void {
  message.size += Math.max(size, MIN_FRAME_COST);
  if (message.size > MAX_MESSAGE_SIZE) throw tooLarge();
}

function tooLarge(): Error {
  return new RangeError("a bridge message is too large");
}

function malformed(): Error {
  return new TypeError("a bridge message is malformed");
}

function* framesOf(message: unknown): Generator<string> {
  const arrays: Uint8Array[] = [];
  // Escape all other characters. A frame could otherwise end inside a surrogate pair, which native strings corrupt.
  let text = JSON.stringify(encode(message, arrays)).replace(
    /[^ -~]/g,
    (character) => `\\u${character.charCodeAt(0).toString(16).padStart(4, "0")}`,
  );
  for (const array of arrays) {
    yield FRAME.array + array.length;
    for (let start = 0; start < array.length; start += FRAME_BYTES)
      yield FRAME.bytes + toBase64(array.subarray(start, start + FRAME_BYTES));
  }
  for (; text.length > FRAME_LENGTH; text = text.slice(FRAME_LENGTH))
    yield FRAME.text + text.slice(0, FRAME_LENGTH);
  yield FRAME.message + text;
}

/** Returns a JSON value in which each string starts with a type tag. Long byte arrays are moved to `arrays`. */
function encode(value: unknown, arrays: Uint8Array[]): unknown {
  if (typeof value === "string") return `s${value}`;
  if (typeof value === "bigint") return `i${value}`;
  if (typeof value === "number") return Number.isFinite(value) ? value : `n${value}`;
  if (value === undefined) return "u";
  if (typeof value !== "object" || value === null) return value;
  if (Array.isArray(value)) return value.map((item) => encode(item, arrays));
  if (value instanceof Date) return `d${value.getTime()}`;
  if (isBytes(value))
    return value.length > MIN_FRAME_COST ? `l${arrays.push(value) - 1}` : `b${toBase64(value)}`;
  return Object.fromEntries(Object.entries(value).map(([name, part]) => [name, encode(part, arrays)]));
}

/** Reverses `encode`, in place. */
function decode(value: unknown, arrays: readonly Uint8Array[]): unknown {
  if (typeof value === "object" && value !== null) {
    const parts = value as Record<string, unknown>;
    for (const name of Object.keys(parts)) parts[name] = decode(parts[name], arrays);
  }
  if (typeof value !== "string") return value;
  const text = value.slice(1);
  switch (value[0]) {
    case "s":
      return text;
    case "i":
      return BigInt(text);
    case "n":
      return Number(text);
    case "d":
      return new Date(Number(text));
    case "b":
      return fromBase64(text);
    case "u":
      return undefined;
    default: {
      const array = value[0] === "l" ? arrays[Number(text)] : undefined;
      if (array === undefined) throw malformed();
      return array;
    }
  }
}

// Hermes has no JIT compiler, so its native `btoa` and `atob` are much faster than a base64 library.
function toBase64(bytes: Uint8Array): string {
  return btoa(Reflect.apply(String.fromCharCode, undefined, bytes));
}

function fromBase64(text: string): Uint8Array {
  const binary = atob(text);
  const bytes = new Uint8Array(binary.length);
  for (let index = 0; index < binary.length; index++) bytes[index] = binary.charCodeAt(index);
  return bytes;
}
