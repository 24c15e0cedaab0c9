export { type SimulatedLedgerDevice, simulatedLedgerDevice } from "@mobilecoin-ts/sdk/ledger-device/testing";
