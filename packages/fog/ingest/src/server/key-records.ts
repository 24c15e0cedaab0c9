import { bytesToHex } from "@mobilecoin-ts/crypto";
import type { RecoveryDatabase, SavedIngressKey } from "@mobilecoin-ts/recovery";
import type { Logger } from "@mobilecoin-ts/service";
import { isOutstanding } from "../outstanding-keys.ts";
import type { ServerState } from "./server-state.ts";

export interface KeyRecordsOptions {
  readonly state: Pick<ServerState, "ingressKeys" | "outstandingKeys" | "save">;
  readonly database: Pick<RecoveryDatabase, "ingressKeyRecords" | "restoreIngressKey">;
  readonly logger: Logger;
}

/**
 * Keeps a copy of the database's ingress key records in the state file, and writes back whatever the database has lost
 * in a restore or failover. The records determine which blocks may contain payments to each key, and they cannot be
 * recomputed from the ledger. Also updates the set of outstanding keys.
 *
 * @throws RecoveryError; the signal's reason
 */
export async function syncKeyRecords(
  { state, database, logger }: KeyRecordsOptions,
  signal?: AbortSignal,
): Promise<void> {
  const readRecords = () => database.ingressKeyRecords({ includeLost: true, includeRetired: true });
  const records = await readRecords();
  // A closed server must not write its state file.
  signal?.throwIfAborted();
  const byName = (keys: readonly SavedIngressKey[]) =>
    new Map(keys.map((key) => [bytesToHex(key.ingressPublicKey), key]));
  const stored = byName(records);
  const saved = byName(state.ingressKeys);
  // A missing retirement looks like an operator's `unretire`, unless the database has lost other changes too.
  const hasLostChanges = [...saved].some(([name, ours]) => isOlder(stored.get(name), ours));
  const outdated: [string, SavedIngressKey][] = [];
  let hasChanged = false;
  for (const name of new Set([...saved.keys(), ...stored.keys()])) {
    const [ours, theirs] = [saved.get(name), stored.get(name)];
    if (ours !== undefined && (isOlder(theirs, ours) || (hasLostChanges && lacksRetirement(theirs, ours))))
      outdated.push([name, ours]);
    else if (theirs !== undefined && (isOlder(ours, theirs) || ours?.retired !== theirs.retired)) {
      saved.set(name, theirs);
      hasChanged = true;
    }
  }
  if (hasChanged) {
    state.ingressKeys = [...saved.values()];
    await state.save();
  }
  for (const [ingressKey, key] of outdated) {
    if (await database.restoreIngressKey(key)) {
      logger.warn({ ingressKey }, "restored an ingress key record that the recovery database had lost");
    }
  }
  const current = outdated.length === 0 ? records : await readRecords();
  state.outstandingKeys = new Set(byName(current.filter(isOutstanding)).keys());
}

/** Returns whether a record is missing or precedes another one. A key's expiry only grows, and a lost key stays lost. */
function isOlder(record: SavedIngressKey | undefined, other: SavedIngressKey): boolean {
  return (
    record === undefined || record.publicKeyExpiry < other.publicKeyExpiry || (other.lost && !record.lost)
  );
}

function lacksRetirement(record: SavedIngressKey | undefined, other: SavedIngressKey): boolean {
  return record?.publicKeyExpiry === other.publicKeyExpiry && other.retired && !record.retired;
}
