import { Socket } from "node:net";
import type { Duplex } from "node:stream";
import { releaseBytes } from "@mobilecoin-ts/crypto";
import { EnclaveError } from "./error.ts";

/** The maximum frame size on a stream: the largest call of any enclave, plus headroom. */
export const MAX_FRAME = 640 * 1024 * 1024;
export const LENGTH_BYTES = 4;

/** The number of bytes that may wait for more frames. */
export const MAX_HELD_BYTES = 16 * 1024;

/**
 * Frees a chunk that was read from a socket, if it fills its buffer. Node.js uses the rest of a partly filled buffer
 * for its next read, including that of a TLS connection.
 */
export function releaseChunk(chunk: Uint8Array): void {
  if (chunk.length === chunk.buffer.byteLength) releaseBytes(chunk);
}

/** Sends and receives frames over a byte stream. Each frame is prefixed with its length (4 bytes, little-endian). */
export class FrameStream {
  readonly #stream: Duplex;
  /** Whether to free bytes that the stream has finished with. Only a socket is known not to pass them to another object. */
  readonly #isSocket: boolean;
  readonly #header = new Uint8Array(LENGTH_BYTES);
  /** The array being filled, which is the header or a frame. */
  #target = this.#header;
  #filled = 0;

  constructor(stream: Duplex, onFrame: (frame: Uint8Array) => void, onEnd: (error?: Error) => void) {
    this.#stream = stream;
    this.#isSocket = stream instanceof Socket;
    stream.on("data", (chunk: Uint8Array) => {
      try {
        this.#receive(chunk, onFrame);
        if (this.#isSocket) releaseChunk(chunk);
      } catch (error) {
        stream.destroy();
        onEnd(error instanceof Error ? error : undefined);
      }
    });
    stream.once("error", (error) => onEnd(error));
    stream.once("close", () => onEnd());
  }

  /**
   * Sends a frame, which the caller must not use afterwards. The first one in a turn of the event loop is written
   * immediately. Small frames that follow it share one write at the end of the turn, because waking the other process
   * costs more than a short call.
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
    stream.write(frame, () => {
      if (this.#isSocket) releaseBytes(frame);
    });
    if (isFirst || stream.writableLength > MAX_HELD_BYTES) {
      stream.uncork();
      stream.cork();
    }
  }

  close(): void {
    this.#stream.end();
  }

  /** Copies each byte once, into a frame with a dedicated buffer, so that a retained frame keeps no chunk alive. */
  #receive(chunk: Uint8Array, onFrame: (frame: Uint8Array) => void): void {
    let read = 0;
    for (;;) {
      const target = this.#target;
      const taken = Math.min(target.length - this.#filled, chunk.length - read);
      target.set(chunk.subarray(read, read + taken), this.#filled);
      read += taken;
      this.#filled += taken;
      if (this.#filled < target.length) return;
      this.#filled = 0;
      this.#target = target === this.#header ? this.#allocateFrame() : this.#header;
      if (target !== this.#header) onFrame(target);
    }
  }

  #allocateFrame(): Uint8Array<ArrayBuffer> {
    const length = new DataView(this.#header.buffer).getUint32(0, true);
    if (length > MAX_FRAME) throw new EnclaveError("Protocol", `frame is too large: ${length} bytes`);
    return new Uint8Array(length);
  }
}
