import type { LedgerStatus, LedgerTransport } from "@mobilecoin-ts/sdk/ledger-device";

/** The page's connection to a Ledger device, which the worker may use for one operation. */
export interface DeviceConnection {
  readonly connect: () => Promise<LedgerTransport>;
  readonly onStatus: (status: LedgerStatus) => void;
  /** Aborts if the user cancels the operation. */
  readonly signal: AbortSignal;
}

/**
 * Runs one of the worker's operations on a Ledger device, or throws if the device may not be used now. The page
 * provides this function, because only it can open a device and knows whether the user asked for the operation.
 */
export type DeviceGate = (
  kind: "keyImages" | "other",
  operation: (connection: DeviceConnection) => Promise<void>,
) => Promise<void>;
