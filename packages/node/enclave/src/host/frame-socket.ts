import type { Duplex } from "node:stream";
import { releaseBytes, u32le } from "@mobilecoin-ts/crypto";
import { LENGTH_BYTES, MAX_FRAME, MAX_HELD_BYTES, releaseChunk } from "../frame-stream.ts";

/** The size of the largest buffer to retain for the next frame. It holds the results for a full batch of payments. */
const MAX_RETAINED_BYTES = 4 * 1024 * 1024;

/**
 * The host's end of an enclave's `FrameStream`. A payment crosses this socket five times on the host's main thread, so it
 * sends frames without joining their parts, and receives them without allocating a buffer for each.
 */
export class FrameSocket {
  readonly #socket: Duplex;
  readonly #header = new Uint8Array(LENGTH_BYTES);
  #retained = new Uint8Array(0);
  /** The array being filled, which is the header or a frame. */
  #target = this.#header;
  #filled = 0;

  /** @param onFrame Receives each frame as a view that is valid only until it returns. If it throws, the socket is closed. */
  constructor(socket: Duplex, onFrame: (frame: Uint8Array) => void) {
    this.#socket = socket;
    socket.on("data", (chunk: Uint8Array) => {
      try {
        this.#receive(chunk, onFrame);
      } catch {
        // The enclave exits when its socket closes, and the channel reports that.
        socket.destroy();
      }
      releaseChunk(chunk);
    });
    // The error is safe to ignore, because the channel reports the enclave's exit.
    socket.on("error", () => undefined);
  }

  /**
   * Sends the concatenation of `parts` as a frame, and frees them. The first frame in a turn of the event loop is written
   * immediately. Small frames that follow it share one write at the end of the turn, because waking the other process
   * costs more than a short call.
   */
  send(parts: readonly Uint8Array[]): void {
    const socket = this.#socket;
    const isFirst = socket.writableCorked === 0;
    if (isFirst) {
      socket.cork();
      setImmediate(() => socket.uncork());
    }
    socket.write(u32le(parts.reduce((sum, { length }) => sum + length, 0)));
    for (const part of parts) socket.write(part, () => releaseBytes(part));
    if (isFirst || socket.writableLength > MAX_HELD_BYTES) {
      socket.uncork();
      socket.cork();
    }
  }

  close(): void {
    this.#socket.end();
  }

  #receive(chunk: Uint8Array, onFrame: (frame: Uint8Array) => void): void {
    // A plain view keeps Node.js Buffers, whose `slice` does not copy, away from the callback.
    const bytes = new Uint8Array(chunk.buffer, chunk.byteOffset, chunk.length);
    let read = 0;
    for (;;) {
      const target = this.#target;
      const taken = Math.min(target.length - this.#filled, bytes.length - read);
      target.set(bytes.subarray(read, read + taken), this.#filled);
      read += taken;
      this.#filled += taken;
      if (this.#filled < target.length) return;
      this.#filled = 0;

      if (target !== this.#header) {
        this.#target = this.#header;
        onFrame(target);
        if (target.buffer !== this.#retained.buffer) releaseBytes(target);
        continue;
      }

      const length = new DataView(target.buffer).getUint32(0, true);
      if (length > bytes.length - read) {
        this.#target = this.#reserve(length);
      } else {
        onFrame(bytes.subarray(read, read + length));
        read += length;
      }
    }
  }

  /** Returns room for a frame that spans chunks. @throws RangeError if the frame is too large. */
  #reserve(length: number): Uint8Array<ArrayBuffer> {
    if (length > MAX_FRAME) throw new RangeError(`frame is too large: ${length} bytes`);
    if (length > MAX_RETAINED_BYTES) return new Uint8Array(length);
    if (length > this.#retained.length) {
      releaseBytes(this.#retained);
      this.#retained = new Uint8Array(length);
    }
    return this.#retained.subarray(0, length);
  }
}
