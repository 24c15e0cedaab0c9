import { bytesToHex, equalBytes } from "@mobilecoin-ts/crypto";
import type { DurableReader, IngressKeyRecord } from "@mobilecoin-ts/recovery";

/** Returns the records of all ingress keys, including retired and lost ones. */
export function readKeys(database: DurableReader): Promise<readonly IngressKeyRecord[]> {
  return database.ingressKeyRecords({ includeLost: true, includeRetired: true });
}

export function findKey(keys: readonly IngressKeyRecord[], key: Uint8Array): IngressKeyRecord | undefined {
  return keys.find(({ ingressPublicKey }) => equalBytes(ingressPublicKey, key));
}

/** Returns whether senders can obtain new reports for a key. */
export function isInUse({ retired, lost }: IngressKeyRecord): boolean {
  return !retired && !lost;
}

/** Returns whether a report was ever published for a key. */
export function wasPublished({ startBlock, publicKeyExpiry }: IngressKeyRecord): boolean {
  return publicKeyExpiry > startBlock;
}

export function firstUnscannedBlock({ startBlock, lastScannedBlock }: IngressKeyRecord): bigint {
  return lastScannedBlock === undefined ? startBlock : lastScannedBlock + 1n;
}

export function describeKey(key: Uint8Array): string {
  return `key ${bytesToHex(key)}`;
}

export function greatest(first: bigint, ...others: readonly bigint[]): bigint {
  let most = first;
  for (const value of others) if (value > most) most = value;
  return most;
}
