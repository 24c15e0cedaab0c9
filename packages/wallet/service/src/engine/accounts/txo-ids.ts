import { setImmediate } from "node:timers/promises";
import type { OwnTxo } from "./account-txos.ts";

/** The number of ids to compute before yielding to the event loop. Each takes about 30 microseconds. */
const IDS_PER_TURN = 50;

/**
 * An index for looking up outputs by id. Ids are computed in the background, because computing them all for a large
 * account takes time.
 */
export class TxoIds {
  /** Maps each output id to the output's 32-byte public key. */
  readonly #publicKeys = new Map<string, Uint8Array>();
  #waiting: OwnTxo[] = [];
  #isWorking = false;

  add(txo: OwnTxo): void {
    this.#waiting.push(txo);
    if (!this.#isWorking) void this.#work();
  }

  /** Returns the public key of the output with this id. */
  find(id: string): Uint8Array | undefined {
    if (!this.#publicKeys.has(id)) this.#compute(this.#waiting.length);
    return this.#publicKeys.get(id);
  }

  /** Discards the outputs whose ids have not been computed yet. */
  close(): void {
    this.#waiting = [];
  }

  async #work(): Promise<void> {
    this.#isWorking = true;
    for (; this.#waiting.length > 0; this.#compute(IDS_PER_TURN)) await setImmediate();
    this.#isWorking = false;
  }

  #compute(count: number): void {
    const from = Math.max(this.#waiting.length - count, 0);
    for (const txo of this.#waiting.splice(from)) {
      this.#publicKeys.set(txo.id, txo.found.output.txOut.publicKey);
    }
  }
}
