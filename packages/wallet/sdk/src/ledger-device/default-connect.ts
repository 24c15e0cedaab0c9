import type { LedgerTransport } from "./transport.ts";
import { connectUsb } from "./usb.ts";
import { connectWebHid } from "./webhid.ts";

/** Opens the first connected Ledger device, through USB in Node.js and through WebHID elsewhere. */
export function connectDefault(): Promise<LedgerTransport> {
  const isNode = globalThis.process?.versions?.node !== undefined;
  return isNode && !("hid" in navigator) ? connectUsb() : connectWebHid();
}
