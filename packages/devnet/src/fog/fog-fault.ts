/**
 * The faults that can be injected into Fog.
 *
 * During the first three, Fog ledger sends no block contents, so that open wallets notice the delay too.
 */
export const FOG_FAULTS = [
  /** All ingest servers stop scanning blocks. */
  "ingest-outage",
  /** New outputs are delayed, but key images are not. */
  "view-behind",
  /** New key images are delayed, but outputs are not. */
  "ledger-behind",
  /** The key for Fog hints has expired, so Fog accounts cannot be paid. */
  "report-expired",
  /** The key for Fog hints comes from an untrusted enclave. */
  "wrong-measurement",
] as const;

export type FogFault = (typeof FOG_FAULTS)[number];
