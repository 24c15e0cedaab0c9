/** The WebHID transport for Ledger devices. This entry point loads no cryptography. */

import { checkOptions } from "../check-options.ts";
import { SdkError } from "../error.ts";
import { type LedgerTransport, notInstalled, openTransport } from "./transport.ts";

export type { LedgerTransport } from "./transport.ts";

/**
 * Opens the first connected Ledger device that the user has allowed this site to use. If there is none, and the page is
 * handling a click or key press, this function opens the browser's device chooser.
 *
 * @param options.chooser Set it to false to never open the device chooser.
 * @throws SdkError `DeviceNotConnected`.
 */
export async function connectWebHid(options: { readonly chooser?: boolean } = {}): Promise<LedgerTransport> {
  checkOptions("connectWebHid", options, { chooser: "boolean" });
  if (globalThis.navigator === undefined || !("hid" in navigator)) {
    throw new SdkError(
      "DeviceNotConnected",
      "WebHID is not available here: use a desktop version of Chrome or Edge and an HTTPS page",
    );
  }
  const Transport = await loadTransport();
  // Workers have no user activation and cannot open the chooser.
  const mayChoose = (options.chooser ?? true) && navigator.userActivation?.isActive;
  const hasDevice = async () => (await Transport.list()).length > 0;
  return openTransport(async () => {
    if (!mayChoose || (await hasDevice())) return (await Transport.openConnected()) ?? undefined;
    // `request` throws a TypeError if the user closes the chooser.
    return Transport.request().catch(async (error: unknown) => {
      if (await hasDevice()) throw error;
      return undefined;
    });
  });
}

async function loadTransport() {
  // Bundlers tolerate a missing package only if its import is directly inside a `try` block.
  try {
    // Ledger's package uses Node.js's `Buffer` global as soon as it is loaded.
    if (!("Buffer" in globalThis))
      Object.assign(globalThis, { Buffer: (await import("buffer/index.js")).default.Buffer });
    const { default: loaded } = await import("@ledgerhq/hw-transport-webhid");
    // The package's CommonJS build, which its types describe, nests the default export.
    return "default" in loaded ? loaded.default : loaded;
  } catch (cause) {
    throw notInstalled("@ledgerhq/hw-transport-webhid buffer", cause);
  }
}
