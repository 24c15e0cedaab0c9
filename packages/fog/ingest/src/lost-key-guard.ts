import { bytesToHex } from "@mobilecoin-ts/crypto";
import type { RecoveryDatabase } from "@mobilecoin-ts/recovery";
import { IngestError } from "./error.ts";

/**
 * Checks that reporting a key as lost, which cannot be undone, hides no payment. This takes three seconds, because only
 * a change in the database proves that a server is running.
 *
 * @throws IngestError `KeyInUse`, `DatabaseWasRestored`; RecoveryError
 */
export async function requireAbandonedKey(
  { coordination }: RecoveryDatabase,
  key: Uint8Array,
): Promise<void> {
  if (await coordination.isInUse(key))
    throw keyInUse(key, "an ingest server is scanning with it, or holds it and is waiting to take over");
  if (!(await coordination.isRestored(key))) return;
  throw new IngestError(
    "DatabaseWasRestored",
    `the record of ingress key ${bytesToHex(key)} comes from a restored dump, so senders may have used the key after its recorded expiry; run mobilecoin fog-restore instead`,
  );
}

export function keyInUse(key: Uint8Array, reason: string): IngestError {
  return new IngestError(
    "KeyInUse",
    `the ingress key ${bytesToHex(key)} is not lost, because ${reason}; list the keys with get-ingress-public-key-records --include-retired, and if this one is meant, activate the server that holds it`,
  );
}
