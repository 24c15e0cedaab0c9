import type { IngressKeyRecord } from "@mobilecoin-ts/recovery";

/**
 * Returns whether an ingress key still has blocks to scan, so that some server must hold it. View stores wait for such
 * a key even if it has never been used to scan, or was never published.
 */
export function isOutstanding(key: Omit<IngressKeyRecord, "ingressPublicKey">): boolean {
  const { lastScannedBlock, startBlock, publicKeyExpiry, retired, lost } = key;
  if (lost) return false;
  return !retired || (lastScannedBlock ?? startBlock) < publicKeyExpiry;
}
