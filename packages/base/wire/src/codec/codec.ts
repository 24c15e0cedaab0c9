import { locate, WireError } from "../error.ts";
import { LedgerReader } from "./reading.ts";
import type { LedgerWriter } from "./writer.ts";

/** The limits on a decoder's input. Exceeding one throws `Limit`. */
export interface DecodeLimits {
  readonly maxBytes: number;
  /** The maximum message nesting depth. The reference's decoder allows 100. */
  readonly maxDepth: number;
  /** The maximum number of elements in one repeated field. */
  readonly maxElements: number;
  /**
   * The maximum total number of nested messages. An empty message takes only two bytes of input but still allocates
   * memory.
   */
  readonly maxMessages: number;
}

export const DEFAULT_DECODE_LIMITS: DecodeLimits = {
  maxBytes: 256 * 1024 * 1024,
  maxDepth: 100,
  maxElements: 1_000_000,
  maxMessages: Number.POSITIVE_INFINITY,
};

/**
 * The two encodings of a message (03 section 2.2.2).
 *
 * - `store` is the ledger's encoding. Tags are ascending, a oneof is written at its lowest tag, required scalars are
 *   written even if they have the default value, lists of numbers are packed, and responder IDs are nested.
 * - `wire` is the encoding of the generated API code, used for gRPC and archive files. Fields are in declaration order
 *   with oneofs last, defaults are omitted, lists of numbers are unpacked, and responder IDs are bare strings.
 *
 * Decoders accept any field order and both packed and unpacked lists. When decoding, the form determines whether
 * strings are nested and how a duplicate singular message is handled: `store` merges the occurrences, and `wire` keeps
 * the last.
 */
export type FieldOrder = "store" | "wire";

/** Overrides for the default limits, and the form of the input, which defaults to `store`. */
export type DecodeOptions = Partial<DecodeLimits> & { readonly form?: FieldOrder };

/** The state shared by all fields during one decode call. */
export interface DecodeState {
  readonly limits: DecodeLimits;
  readonly form: FieldOrder;
  /** The nesting depth of the current message. The outermost message has depth 0. */
  depth: number;
  /** The number of nested messages encountered so far. */
  messages: number;
}

/** Encodes and decodes one ledger message type. */
export interface Codec<T> {
  /** The message's name in the protocol. */
  readonly name: string;
  encode(value: T, order?: FieldOrder): Uint8Array;
  /** Decodes a message. @throws WireError with the field and the reason. No other error type is thrown. */
  decode(bytes: Uint8Array, options?: DecodeOptions): T;
  /** Returns the value that a missing required message of this type decodes to. */
  defaultValue(): T;
  /** Writes the message's fields, without its own tag and length. */
  write(writer: LedgerWriter, value: T, order: FieldOrder): void;
  /**
   * Reads fields up to `end` and merges them into `current`. Scalars are replaced, lists are extended, and messages are
   * merged (or replaced, in wire form). `current` is modified in place, so it must have been created by this decode
   * call.
   */
  merge(reader: LedgerReader, end: number, current: T, state: DecodeState): T;
}

/** A codec, or a function that returns one. Use a function for recursive types. */
export type CodecReference<T> = Codec<T> | (() => Codec<T>);

export function resolve<T>(reference: CodecReference<T>): Codec<T> {
  return typeof reference === "function" ? reference() : reference;
}

/** Decodes a buffer that contains exactly one message. */
export function decodeWhole<T>(codec: Codec<T>, bytes: Uint8Array, options: DecodeOptions | undefined): T {
  const { form = "store", ...limits } = options ?? {};
  const state = { limits: { ...DEFAULT_DECODE_LIMITS, ...limits }, form, depth: 0, messages: 0 };
  try {
    if (bytes.length > state.limits.maxBytes) {
      throw new WireError("Limit", `expected at most ${state.limits.maxBytes} bytes, got ${bytes.length}`);
    }
    // Use a plain Uint8Array view, because slices of a Node.js Buffer share its memory.
    const view = new Uint8Array(bytes.buffer, bytes.byteOffset, bytes.byteLength);
    const reader = new LedgerReader(view, form === "wire");
    return codec.merge(reader, bytes.length, codec.defaultValue(), state);
  } catch (cause) {
    throw locate(cause, codec.name);
  }
}
