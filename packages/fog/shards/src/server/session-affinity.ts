import type { AcceptedHandshake } from "@mobilecoin-ts/attestation";
import type { ShardEnclave } from "./store-connection.ts";

/** @deprecated A server runs one enclave, which holds all sessions. */
export interface SessionAffinity {
  readonly size: number;
  next(): number;
  acceptAt(index: number, request: Uint8Array): Promise<AcceptedHandshake>;
  indexOf(channelId: Uint8Array): number;
}

/** Returns the affinity that services written for release 0.3 expect, which assigns every session to `enclave`. */
export function createAffinity(enclave: Pick<ShardEnclave, "clientAccept">): SessionAffinity {
  return {
    size: 1,
    next: () => 0,
    acceptAt: (_, request) => enclave.clientAccept(request),
    indexOf: () => 0,
  };
}
