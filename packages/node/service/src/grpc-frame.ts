import { Code, ConnectError } from "@connectrpc/connect";
import { compressedFlag } from "@connectrpc/connect/protocol";

/** Bytes before a message of gRPC: a flag that tells whether it is compressed, and its length (u32, big-endian). */
const PREFIX_LENGTH = 5;

/** A message as gRPC has it in the body of a request or an answer, not compressed. */
export function grpcFrame(message: Uint8Array): Uint8Array {
  const frame = new Uint8Array(PREFIX_LENGTH + message.length);
  for (let i = 1; i < PREFIX_LENGTH; i++) frame[i] = message.length >>> (8 * (4 - i));
  frame.set(message, PREFIX_LENGTH);
  return frame;
}

/** Reads a body that holds one message, or one after another, as it arrives. Refusals are the library's, word for word. */
export class GrpcFrameReader {
  readonly #kind: "input" | "output";
  readonly #maxBytes: number;
  readonly #prefix = new Uint8Array(PREFIX_LENGTH);
  #message: Uint8Array | undefined;
  #length = 0;
  #hasMore = false;

  /**
   * @param kind whether it is a request's or an answer's
   * @param maxBytes that the message may have
   */
  constructor(kind: "input" | "output", maxBytes: number) {
    this.#kind = kind;
    this.#maxBytes = maxBytes;
  }

  get isEmpty(): boolean {
    return this.#length === 0;
  }

  /** Takes the next bytes of a body of one message. @throws ConnectError RESOURCE_EXHAUSTED where that is to be longer than it may */
  add(chunk: Uint8Array): void {
    if (this.#take(chunk, 0) < chunk.length) this.#hasMore = true;
  }

  /** Takes the next bytes of a body of many messages, and hands on each that is whole. @throws ConnectError as `add` and `end` */
  addToMany(chunk: Uint8Array, onMessage: (message: Uint8Array) => void): void {
    for (let at = 0; at < chunk.length; ) {
      at = this.#take(chunk, at);
      if (!this.#isWhole) return;
      const message = this.end();
      this.#message = undefined;
      this.#length = 0;
      onMessage(message);
    }
  }

  /** Bytes that are held of a message that is not whole. */
  get heldBytes(): number {
    return this.#length;
  }

  get #isWhole(): boolean {
    return this.#message !== undefined && this.#length === PREFIX_LENGTH + this.#message.length;
  }

  /** Takes of a chunk, from a place on, what belongs to the message under way. Returns where that ends. */
  #take(chunk: Uint8Array, from: number): number {
    let at = from;
    while (this.#length < PREFIX_LENGTH && at < chunk.length) this.#prefix[this.#length++] = chunk[at++]!;
    if (this.#length < PREFIX_LENGTH) return at;
    this.#message ??= new Uint8Array(this.#promised());
    const end = Math.min(chunk.length, at + PREFIX_LENGTH + this.#message.length - this.#length);
    this.#message.set(chunk.subarray(at, end), this.#length - PREFIX_LENGTH);
    this.#length += end - at;
    return end;
  }

  #promised(): number {
    const length = this.#prefix.reduce((sum, byte, i) => (i === 0 ? 0 : 256 * sum + byte), 0);
    if (length <= this.#maxBytes) return length;
    throw new ConnectError(
      `message size ${length} is larger than configured readMaxBytes ${this.#maxBytes}`,
      Code.ResourceExhausted,
    );
  }

  /** The message, when the body has ended. @throws ConnectError where it holds something else than one */
  end(): Uint8Array {
    if (this.#length === 0) {
      const reason = `protocol error: missing ${this.#kind} message for unary method`;
      throw new ConnectError(reason, Code.Unimplemented);
    }
    if (this.#message === undefined || !this.#isWhole)
      throw new ConnectError("protocol error: incomplete envelope", Code.InvalidArgument);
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
