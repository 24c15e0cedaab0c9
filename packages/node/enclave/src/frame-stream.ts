import type { Duplex } from "node:stream";
import { EnclaveError } from "./error.ts";

/** The maximum frame size on a stream: the largest call of any enclave, plus headroom. */
const MAX_FRAME = 640 * 1024 * 1024;
const LENGTH_BYTES = 4;

/** The number of bytes that may wait for more frames. */
const MAX_HELD_BYTES = 16 * 1024;

/** Sends and receives frames over a byte stream. Each frame is prefixed with its length (4 bytes, little-endian). */
export class FrameStream {
  readonly #stream: Duplex;
  #chunks: Uint8Array[] = [];
  #buffered = 0;

  constructor(stream: Duplex, onFrame: (frame: Uint8Array) => void, onEnd: (error?: Error) => void) {
    this.#stream = stream;
    stream.on("data", (chunk: Uint8Array) => {
      this.#chunks.push(chunk);
      this.#buffered += chunk.length;
      try {
        for (let frame = this.#next(); frame !== undefined; frame = this.#next()) onFrame(frame);
      } catch (error) {
        stream.destroy();
        onEnd(error instanceof Error ? error : undefined);
      }
    });
    stream.once("error", (error) => onEnd(error));
    stream.once("close", () => onEnd());
  }

  /**
   * Sends a frame. The first one in a turn of the event loop is written immediately. Small frames that follow it share
   * one write at the end of the turn, because waking the other process costs more than a short call.
   */
  send(frame: Uint8Array): void {
    const length = new Uint8Array(LENGTH_BYTES);
    new DataView(length.buffer).setUint32(0, frame.length, true);
    const stream = this.#stream;
    const isFirst = stream.writableCorked === 0;
    if (isFirst) {
      stream.cork();
      setImmediate(() => stream.uncork());
    }
    stream.write(length);
    stream.write(frame);
    if (isFirst || stream.writableLength > MAX_HELD_BYTES) {
      stream.uncork();
      stream.cork();
    }
  }

  close(): void {
    this.#stream.end();
  }

  #next(): Uint8Array | undefined {
    if (this.#buffered < LENGTH_BYTES) return undefined;
    const header = this.#peek(LENGTH_BYTES);
    const length = new DataView(header.buffer, header.byteOffset).getUint32(0, true);
    if (length > MAX_FRAME) throw new EnclaveError("Protocol", `frame is too large: ${length} bytes`);
    if (this.#buffered < LENGTH_BYTES + length) return undefined;
    // Copy the frame. Slices of a Node.js buffer share its memory, so a retained frame would keep the whole chunk
    // alive.
    const frame = new Uint8Array(this.#peek(LENGTH_BYTES + length).subarray(LENGTH_BYTES));
    this.#drop(LENGTH_BYTES + length);
    return frame;
  }

  /** Returns the first `length` buffered bytes as one contiguous array. */
  #peek(length: number): Uint8Array {
    const [first] = this.#chunks;
    if (first !== undefined && first.length >= length) return first.subarray(0, length);
    const joined = new Uint8Array(this.#buffered);
    let at = 0;
    for (const chunk of this.#chunks) {
      joined.set(chunk, at);
      at += chunk.length;
    }
    this.#chunks = [joined];
    return joined.subarray(0, length);
  }

  #drop(length: number): void {
    const [first, ...rest] = this.#chunks;
    if (first === undefined) return;
    this.#chunks = first.length === length ? rest : [first.subarray(length), ...rest];
    this.#buffered -= length;
  }
}
