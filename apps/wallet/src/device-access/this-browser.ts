import { connectWebHid } from "@mobilecoin-ts/sdk/ledger-device/webhid";
import { SdkError } from "@mobilecoin-ts/sdk/worker";
import { DeviceAccessError } from "../errors/transfers/failure.ts";
import { DeviceAccess } from "./device-access.ts";

const LEDGER_VENDOR_ID = 0x2c97;

type Devices = readonly { readonly vendorId: number }[];

/** The part of WebHID that selects a device. Only Chromium-based desktop browsers have it, in secure contexts. */
interface HidNavigator extends Navigator {
  readonly hid?: {
    getDevices(): Promise<Devices>;
    requestDevice(options: { readonly filters: Devices }): Promise<Devices>;
  };
}

const browser: HidNavigator = globalThis.navigator;

/** This tab's access to Ledger devices. Ledger's transport library is downloaded at the first connection. */
export const ledgerDevice = new DeviceAccess({
  choose: chooseDevice,
  connect: () => connectWebHid({ chooser: false }),
});

/**
 * Returns whether this browser can reach a Ledger device. If it cannot, a Ledger account from a backup still opens and
 * receives funds, but cannot check new funds or send.
 */
export function hasWebHid(): boolean {
  return browser.hid !== undefined;
}

/** Opens the browser's device chooser, unless a Ledger device that this site may use is plugged in. */
async function chooseDevice(): Promise<void> {
  const { hid } = browser;
  if (hid === undefined) throw new DeviceAccessError("deviceNoWebHid");
  const allowed = await hid.getDevices().catch((cause: unknown) => {
    // The site's Permissions-Policy header disables WebHID.
    throw new DeviceAccessError("deviceNoWebHid", cause);
  });
  if (allowed.some(({ vendorId }) => vendorId === LEDGER_VENDOR_ID)) return;
  // The chooser fails if the click is too old. The user sees the error below and can retry.
  const chosen = await hid.requestDevice({ filters: [{ vendorId: LEDGER_VENDOR_ID }] }).catch(() => []);
  if (chosen.length === 0) throw new SdkError("DeviceNotConnected", "no Ledger device was chosen");
}
