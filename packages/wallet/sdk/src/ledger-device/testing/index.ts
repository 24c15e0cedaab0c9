/** A simulated Ledger device for tests in Node.js. This entry point is not a stable API. */

export { type SimulatedLedgerDevice, simulatedLedgerDevice } from "./simulated-device.ts";
