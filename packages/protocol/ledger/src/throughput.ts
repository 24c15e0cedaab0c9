/** The time after which a measurement has lost most of its weight. */
const WINDOW_MS = 2_000;
/** The highest rate that is reported. Faster transfers exceed what a ledger can store, and their timing is mostly noise. */
const MAX_BYTES_PER_SECOND = 32_000_000;

/**
 * Measures the recent speed of a transfer. Only the time spent waiting for data counts, so a slow reader does not make its
 * source look slow.
 */
export class Throughput {
  /** The received bytes and the time spent waiting for them, both weighted by age. */
  #recent = { bytes: 0, ms: 0 };
  #totalMs = 0;
  #waitingSince: number | undefined;

  /** Yields the parts of a transfer unchanged, and times their arrival. */
  async *measure(parts: AsyncIterable<Uint8Array>): AsyncGenerator<Uint8Array> {
    this.#waitingSince = performance.now();
    try {
      for await (const part of parts) {
        this.#endWait(part.length);
        yield part;
        this.#waitingSince = performance.now();
      }
    } finally {
      this.#endWait(0);
    }
  }

  get bytesPerSecond(): number {
    const { bytes, ms } = this.#including(0);
    return Math.min((1_000 * bytes) / Math.max(ms, 0.001), MAX_BYTES_PER_SECOND);
  }

  /** The total time spent waiting for data, in milliseconds. */
  get totalMs(): number {
    return this.#totalMs + this.#waitedMs;
  }

  get #waitedMs(): number {
    return this.#waitingSince === undefined ? 0 : performance.now() - this.#waitingSince;
  }

  /** Returns the weighted sums as they would be if `bytes` arrived now. */
  #including(bytes: number): { bytes: number; ms: number } {
    const waitedMs = this.#waitedMs;
    const weight = Math.exp(-waitedMs / WINDOW_MS);
    return { bytes: weight * this.#recent.bytes + bytes, ms: weight * this.#recent.ms + waitedMs };
  }

  #endWait(bytes: number): void {
    this.#recent = this.#including(bytes);
    this.#totalMs = this.totalMs;
    this.#waitingSince = undefined;
  }
}
