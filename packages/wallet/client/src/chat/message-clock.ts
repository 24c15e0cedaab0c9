/**
 * Dates the user's messages. A displayed time comes only from this device's clock, so one wrong time never spreads. An
 * *address time* is never displayed: it ranks the user's wallets, and therefore follows the messages that were read.
 */
import { MAX_TIME, type ReadMessage } from "@mobilecoin-ts/sdk/internal/values";

const NONE = -1;

export class MessageClock {
  /** The time of this wallet's latest address message. */
  #own = NONE;
  /** The time of the latest address message from the user's other wallets. */
  #other = NONE;
  /** The latest address time of any of the user's requests. */
  #requested = NONE;

  /** Records one of the user's own messages. */
  observe(message: ReadMessage): void {
    if (message.kind === "request") this.#requested = Math.max(this.#requested, message.addressTime);
    if (message.kind !== "address") return;
    if (message.from.isOwn) this.#own = Math.max(this.#own, message.time);
    else this.#other = Math.max(this.#other, message.time);
  }

  /** Returns the time for a new address message, which replaces every address and request that was read. */
  dateAddress(): number {
    return Math.max(Date.now(), follow(Math.max(this.#own, this.#other, this.#requested)));
  }

  /** Returns the address time for a new request: the time at which the user chose this wallet, as far as it is known. */
  dateWallet(): number {
    // Without a dated address message, the request itself shows the choice. It must not outrank the user's next wallet.
    const isUndated = this.#own === NONE || (this.#own === MAX_TIME && this.#other < MAX_TIME);
    return isUndated ? Math.max(Date.now(), follow(this.#other)) : this.#own;
  }
}

function follow(time: number): number {
  return Math.min(time + 1, Number.MAX_SAFE_INTEGER);
}
