import { Code, ConnectError } from "@connectrpc/connect";
import { compressedFlag } from "@connectrpc/connect/protocol";

/** The length of a gRPC message prefix: a compression flag and the message length (u32, big-endian). */
const PREFIX_LENGTH = 5;

/** Returns a message as an uncompressed gRPC frame, for a request or response body. */
export function grpcFrame(message: Uint8Array): Uint8Array {
  const frame = new Uint8Array(PREFIX_LENGTH + message.length);
  for (let i = 1; i < PREFIX_LENGTH; i++) frame[i] = message.length >>> (8 * (4 - i));
  frame.set(message, PREFIX_LENGTH);
  return frame;
}

/**
 * Incrementally parses a body that contains one or more gRPC frames. Its error messages match the library's exactly.
 */
export class GrpcFrameReader {
  readonly #kind: "input" | "output";
  readonly #maxBytes: number;
  readonly #onOversized: (() => void) | undefined;
  readonly #prefix = new Uint8Array(PREFIX_LENGTH);
  #message: Uint8Array | undefined;
  #length = 0;
  #hasMore = false;

  /**
   * @param kind `input` for a request or `output` for a response.
   * @param maxBytes the maximum message size.
   * @param onOversized called before a message is rejected for its size.
   */
  constructor(kind: "input" | "output", maxBytes: number, onOversized?: () => void) {
    this.#kind = kind;
    this.#maxBytes = maxBytes;
    this.#onOversized = onOversized;
  }

  get isEmpty(): boolean {
    return this.#length === 0;
  }

  /**
   * Adds a chunk of a single-message body.
   *
   * @throws ConnectError RESOURCE_EXHAUSTED if the message exceeds the size limit.
   */
  add(chunk: Uint8Array): void {
    if (this.#take(chunk, 0) < chunk.length) this.#hasMore = true;
  }

  /**
   * Adds a chunk of a multi-message body, and passes each complete message to `onMessage`. Throws the same errors as
   * `add` and `end`.
   */
  addToMany(chunk: Uint8Array, onMessage: (message: Uint8Array) => void): void {
    for (let at = 0; at < chunk.length;) {
      at = this.#take(chunk, at);
      if (!this.#isComplete) return;
      const message = this.end();
      this.#message = undefined;
      this.#length = 0;
      onMessage(message);
    }
  }

  /** The number of bytes buffered for an incomplete message. */
  get heldBytes(): number {
    return this.#length;
  }

  get #isComplete(): boolean {
    return this.#message !== undefined && this.#length === PREFIX_LENGTH + this.#message.length;
  }

  /** Consumes the bytes of the current message from `chunk`, starting at `from`. Returns the offset after them. */
  #take(chunk: Uint8Array, from: number): number {
    let at = from;
    while (this.#length < PREFIX_LENGTH && at < chunk.length) this.#prefix[this.#length++] = chunk[at++]!;
    if (this.#length < PREFIX_LENGTH) return at;
    this.#message ??= new Uint8Array(this.#declaredLength());
    const end = Math.min(chunk.length, at + PREFIX_LENGTH + this.#message.length - this.#length);
    this.#message.set(chunk.subarray(at, end), this.#length - PREFIX_LENGTH);
    this.#length += end - at;
    return end;
  }

  #declaredLength(): number {
    const length = this.#prefix.reduce((sum, byte, i) => (i === 0 ? 0 : 256 * sum + byte), 0);
    if (length <= this.#maxBytes) return length;
    this.#onOversized?.();
    throw new ConnectError(
      `message size ${length} is larger than configured readMaxBytes ${this.#maxBytes}`,
      Code.ResourceExhausted,
    );
  }

  /**
   * Returns the message after the body has ended.
   *
   * @throws ConnectError if the body is not exactly one uncompressed message.
   */
  end(): Uint8Array {
    if (this.#length === 0) {
      const reason = `protocol error: missing ${this.#kind} message for unary method`;
      throw new ConnectError(reason, Code.Unimplemented);
    }
    if (this.#message === undefined || !this.#isComplete)
      throw new ConnectError("protocol error: incomplete envelope", Code.Internal);
    if (((this.#prefix[0] as number) & compressedFlag) !== 0) {
      const reason = "received compressed envelope, but do not know how to decompress";
      throw new ConnectError(reason, Code.Internal);
    }
    if (this.#hasMore) {
      const reason = `protocol error: received extra ${this.#kind} message for unary method`;
      throw new ConnectError(reason, Code.Unimplemented);
    }
    return this.#message;
  }
}
