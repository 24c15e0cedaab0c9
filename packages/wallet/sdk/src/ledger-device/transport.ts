import { abortable, reasonOf } from "@mobilecoin-ts/runtime";
import { SdkError } from "../error.ts";
import { notConnected } from "./errors.ts";

/** A connection to a Ledger device. */
export interface LedgerTransport {
  /** Sends a command (APDU) and returns the response, including its two-byte status word. */
  exchange(apdu: Uint8Array): Promise<Uint8Array>;
  close(): Promise<void>;
}

/** The members that Ledger's WebHID and Node.js transports have in common. */
export interface HidTransport {
  readonly device: { close(): unknown };
  exchange(apdu: Uint8Array): Promise<Uint8Array>;
  on(event: "disconnect", listener: () => void): void;
  close(): Promise<void>;
}

/**
 * Opens one of Ledger's transports and wraps it. `open` returns undefined if there is no device.
 *
 * @throws SdkError `DeviceNotConnected`.
 */
export async function openTransport(open: () => Promise<HidTransport | undefined>): Promise<LedgerTransport> {
  const transport = await open().catch((cause: unknown) => {
    throw notConnected(
      `cannot open the Ledger device (${reasonOf(cause)}): close other programs that use it, such as Ledger Live, and check that this user may access USB devices`,
      cause,
    );
  });
  if (transport !== undefined) return adapt(transport);
  throw notConnected("no Ledger device was found: connect it, unlock it and open the MobileCoin app");
}

export function notInstalled(packages: string, cause: unknown): SdkError {
  return new SdkError(
    "DeviceNotConnected",
    `cannot load Ledger's transport package: install it with \`npm install ${packages}\``,
    { cause },
  );
}

/**
 * Wraps one of Ledger's transports. If a device is unplugged while a response is pending, the WebHID transport's
 * `exchange` never settles, and its `close` waits for that exchange.
 */
function adapt(transport: HidTransport): LedgerTransport {
  const unplugged = new AbortController();
  transport.on("disconnect", () => unplugged.abort(new Error("the device was unplugged")));
  let isBusy = false;
  return {
    async exchange(apdu) {
      unplugged.signal.throwIfAborted();
      isBusy = true;
      const response = await abortable(transport.exchange(Buffer.from(apdu)), unplugged.signal);
      isBusy = false;
      return new Uint8Array(response);
    },
    async close() {
      await (isBusy ? transport.device.close() : transport.close());
    },
  };
}
