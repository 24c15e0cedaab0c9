/** Predicts what the app displays, so that a wallet can show the same text for comparison. */
import { encodePrintable, type PublicAddress } from "@mobilecoin-ts/account";
import { fogIdOf } from "./commands.ts";

/** The choices in the app's "Fog ID" setting, by id. */
const FOG_SETTINGS = ["None", "MobileCoin MainNet", "MobileCoin TestNet", "Signal MainNet", "Signal TestNet"];

/** An address as the MobileCoin app displays it. */
export interface DeviceAddress {
  /**
   * The choice in the app's Settings ("Fog ID") under which its Address screen shows `shownAs`. The app's default is
   * "MobileCoin MainNet".
   */
  readonly fogSetting: string;
  /** The printable address that the app shows. */
  readonly shownAs: string;
  /** Whether `shownAs` has the address's keys but not its Fog details, because the app does not know that service. */
  readonly isAltered: boolean;
  /** The lines of each page that the app splits `shownAs` into. */
  readonly pages: readonly (readonly string[])[];
}

/**
 * Returns how the MobileCoin app displays an address. The app's Address screen shows only the main address of account
 * 0, and the user has to open it on the device.
 *
 * Tell the user to choose `fogSetting` in the app's Settings, press both buttons, open Address, and compare each of the
 * `pages`. To check any other address, derive it on a second computer.
 */
export function describeDeviceAddress(address: PublicAddress): DeviceAddress {
  const fogId = fogIdOf(address);
  const withoutFog = { ...address, fogReportUrl: "", fogReportId: "", fogAuthoritySig: new Uint8Array(0) };
  const shownAs = encodePrintable({ kind: "publicAddress", address: fogId === 0 ? withoutFog : address });
  return {
    fogSetting: FOG_SETTINGS[fogId]!,
    shownAs,
    isAltered: fogId === 0 && address.fogReportUrl !== "",
    pages: (shownAs.match(/.{1,64}/g) ?? []).map((page) => [...(page.match(/.{1,16}/g) ?? [])]),
  };
}
