export {
  type DeviceAddress,
  describeDeviceAddress,
  type LedgerSigner,
  type LedgerSignerOptions,
  type LedgerStatus,
  type LedgerTransport,
  ledgerSigner,
  viewAccountKeyOf,
} from "@mobilecoin-ts/sdk/ledger-device";
