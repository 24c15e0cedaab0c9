import { abortable, systemClock, withTimeLimit } from "@mobilecoin-ts/runtime";
import { SdkError } from "../error.ts";
import { Instruction } from "./commands.ts";
import { notConnected, silent } from "./errors.ts";
import type { LedgerTransport } from "./transport.ts";

/**
 * The app responds to every command without waiting for the user, and unplugging fails the exchange. Silence therefore
 * means that the app has locked itself: it discards commands while it waits for the PIN.
 */
const RESPONSE_MS = 30_000;
/** The limit for the first command of every call, which needs no computation. */
const APP_INFO_RESPONSE_MS = 5_000;

/** Holds a signer's transport, and discards it if an exchange fails. Calls must not overlap. */
export class Connection {
  readonly #connect: () => Promise<LedgerTransport>;
  #transport: LedgerTransport | undefined;

  constructor(connect: () => Promise<LedgerTransport>) {
    this.#connect = connect;
  }

  get isOpen(): boolean {
    return this.#transport !== undefined;
  }

  /** Opens a new transport. Throws `DeviceNotConnected` or the signal's reason. */
  async open(signal: AbortSignal): Promise<void> {
    const opening = this.#connect();
    try {
      this.#transport = await abortable(opening, signal);
    } catch (cause) {
      // A browser's device chooser cannot be dismissed, so it may still produce a transport after an abort.
      opening.then((late) => late.close()).catch(() => {});
      signal.throwIfAborted();
      if (cause instanceof SdkError) throw cause;
      throw notConnected("cannot connect to the Ledger device: check its cable and try again", cause);
    }
  }

  /** Sends a command and returns the response. Throws `DeviceNotConnected` or `DeviceLocked`. */
  async exchange(apdu: Uint8Array): Promise<Uint8Array> {
    const transport = this.#transport;
    const message = "the Ledger device was disconnected: reconnect it and try again";
    if (transport === undefined) throw notConnected(message);
    const limitMs = apdu[1] === Instruction.appInfo ? APP_INFO_RESPONSE_MS : RESPONSE_MS;
    try {
      return await withTimeLimit(systemClock, limitMs, undefined, "no response", (limit) =>
        abortable(transport.exchange(apdu), limit).catch((cause: unknown) => {
          throw limit.aborted ? silent() : cause;
        }),
      );
    } catch (cause) {
      // A broken transport may never finish closing.
      void this.close();
      throw cause instanceof SdkError ? cause : notConnected(message, cause);
    }
  }

  async close(): Promise<void> {
    const transport = this.#transport;
    this.#transport = undefined;
    // Closing fails if the device is already gone.
    await transport?.close().catch(() => {});
  }
}
