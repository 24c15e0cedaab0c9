import type { Network } from "@mobilecoin-ts/sdk/worker";
import { hostOf as hostOfService } from "../session/enclave-log.ts";

/**
 * Returns the hosts that a payment involves: a consensus node, and the Fog ledger server that provides its inputs'
 * proofs.
 */
export function serversOf({
  consensus,
  fogLedger,
}: Pick<Network, "consensus" | "fogLedger">): readonly string[] {
  const uris = [...consensus.slice(0, 1), ...fogLedger.slice(0, 1)];
  return [...new Set(uris.map(hostOf).filter((host) => host !== undefined))];
}

/** Returns a service URL's host as it appears in the disclosure log, or undefined if the URL is invalid. */
export function hostOf(uri: string): string | undefined {
  try {
    return hostOfService(uri);
  } catch {
    return undefined;
  }
}
