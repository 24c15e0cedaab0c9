import type { NetworkEnclave } from "@mobilecoin-ts/sdk";

/** A Fog report whose ingest enclave has passed attestation. */
export interface Report {
  readonly bytes: number;
  readonly ingressKey: string;
}

/** A message in which a phone's worker describes its wallet's traffic. Keys and measurements are in hex. */
export type Observation =
  | { readonly kind: "call"; readonly method: string; readonly sent: number; readonly received: number }
  | { readonly kind: "enclave"; readonly enclave: NetworkEnclave; readonly measurement: string }
  | { readonly kind: "report"; readonly report: Report };
