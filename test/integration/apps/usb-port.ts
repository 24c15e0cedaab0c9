import { concat } from "@mobilecoin-ts/crypto";
import type { LedgerTransport } from "@mobilecoin-ts/sdk/ledger-device";
import type { BrowserContext } from "playwright-core";

const FRAME_LENGTH = 64;
/** Each frame starts with a channel (2 bytes), a tag (1 byte) and a sequence number (2 bytes). */
const HEADER_LENGTH = 5;

/** The calls that the page's `navigator.hid` makes to the test. */
interface PortCalls {
  usbList(isChooser: boolean): Promise<boolean>;
  usbOpen(): Promise<void>;
  usbClose(): Promise<void>;
  /** Returns the response frames once an APDU is complete, or null if the device was unplugged. */
  usbWrite(frame: number[]): Promise<number[][] | null>;
}

/** A browser's USB port. It replaces `navigator.hid`, and carries HID frames between pages and a Ledger device. */
export class UsbPort {
  /** Opens the device that is plugged in, if any. */
  device: (() => Promise<LedgerTransport>) | undefined;
  /** The number of times that a page has opened the device chooser. */
  choosers = 0;
  #isAllowed = false;
  #transport: LedgerTransport | undefined;
  #received: Uint8Array = new Uint8Array(0);

  static async attach(browser: BrowserContext): Promise<UsbPort> {
    const port = new UsbPort();
    const calls: PortCalls = {
      usbList: async (isChooser) => port.#list(isChooser),
      usbOpen: () => port.#open(),
      usbClose: () => port.#close(),
      usbWrite: (frame) => port.#write(Uint8Array.from(frame)),
    };
    for (const [name, call] of Object.entries(calls)) await browser.exposeFunction(name, call);
    await browser.addInitScript(replaceHid);
    return port;
  }

  get isOpen(): boolean {
    return this.#transport !== undefined;
  }

  #list(isChooser: boolean): boolean {
    if (isChooser) this.choosers += 1;
    this.#isAllowed ||= isChooser && this.device !== undefined;
    return this.#isAllowed && this.device !== undefined;
  }

  async #open(): Promise<void> {
    this.#received = new Uint8Array(0);
    this.#transport = await this.device?.();
  }

  async #close(): Promise<void> {
    const transport = this.#transport;
    this.#transport = undefined;
    await transport?.close();
  }

  async #write(frame: Uint8Array): Promise<number[][] | null> {
    this.#received = concat(this.#received, frame.subarray(HEADER_LENGTH));
    const end = 2 + new DataView(this.#received.buffer).getUint16(0);
    if (this.#received.length < end) return [];
    const apdu = this.#received.slice(2, end);
    this.#received = new Uint8Array(0);
    const response = await this.#transport?.exchange(apdu).catch(() => undefined);
    if (response !== undefined) return framesOf(response, [...frame.subarray(0, 3)]);
    this.#transport = undefined;
    return null;
  }
}

function framesOf(response: Uint8Array, channelAndTag: readonly number[]): number[][] {
  const data = [response.length >> 8, response.length & 0xff, ...response];
  const size = FRAME_LENGTH - HEADER_LENGTH;
  return Array.from({ length: Math.ceil(data.length / size) }, (_, sequence) => [
    ...[...channelAndTag, 0, sequence],
    ...Array.from({ length: size }, (_, i) => data[sequence * size + i] ?? 0),
  ]);
}

/** Runs in the page. Like WebHID, it requires a user gesture for the chooser, and stays silent after an unplug. */
function replaceHid(): void {
  const port = globalThis as unknown as PortCalls;
  const hid = new EventTarget();
  const device = Object.assign(new EventTarget(), {
    vendorId: 0x2c97,
    productId: 0x5000,
    open: () => port.usbOpen(),
    close: () => port.usbClose(),
    async sendReport(_: number, frame: Uint8Array) {
      void port.usbWrite([...frame]).then((frames) => {
        if (frames === null) hid.dispatchEvent(Object.assign(new Event("disconnect"), { device }));
        for (const response of frames ?? []) {
          const data = new DataView(Uint8Array.from(response).buffer);
          device.dispatchEvent(Object.assign(new Event("inputreport"), { data }));
        }
      });
    },
  });
  const value = Object.assign(hid, {
    getDevices: async () => ((await port.usbList(false)) ? [device] : []),
    async requestDevice() {
      if (!navigator.userActivation.isActive) throw new DOMException("no user gesture", "SecurityError");
      return (await port.usbList(true)) ? [device] : [];
    },
  });
  Object.defineProperty(navigator, "hid", { value });
}
