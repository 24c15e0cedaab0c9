/** Signing with the MobileCoin app on a Ledger hardware wallet. */

export { viewAccountKeyOf } from "../signing/view-keys.ts";
export { type DeviceAddress, describeDeviceAddress } from "./display.ts";
export {
  type LedgerSigner,
  type LedgerSignerOptions,
  ledgerSigner,
} from "./ledger-signer.ts";
export type { LedgerStatus } from "./status.ts";
export type { LedgerTransport } from "./transport.ts";
