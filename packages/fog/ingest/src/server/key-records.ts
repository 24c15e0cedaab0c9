import { bytesToHex, equalBytes } from "@mobilecoin-ts/crypto";
import type { IngressKeyRecord, RecoveryDatabase, SavedIngressKey } from "@mobilecoin-ts/recovery";
import { findKey, isOutstanding, KeyChangeError, type KeyRequest } from "@mobilecoin-ts/recovery/internal";
import type { Logger } from "@mobilecoin-ts/service";
import { IngestError } from "../error.ts";
import type { ChainCheck } from "./chain-check.ts";
import type { ServerState } from "./server-state.ts";

export interface KeyRecordsOptions {
  readonly state: Pick<ServerState, "ingressKeys" | "originId" | "outstandingKeys" | "save">;
  readonly database: RecoveryDatabase;
  readonly chain: ChainCheck;
  readonly logger: Logger;
}

/**
 * Keeps a copy of the database's ingress key records in the state file, and writes back whatever the database has lost
 * in a restore or failover. The records determine which blocks may contain payments to each key, and they cannot be
 * recomputed from the ledger. Also updates the set of outstanding keys.
 *
 * It cannot recognize another Fog's file if the database has no key yet, if that file only adds a key, or if this Fog's
 * servers are stopped and the chain is idle. It then writes the file's records, and view stores wait for those keys.
 *
 * @throws IngestError `StateFileRejected` or `WrongChain`, in which case neither side has changed; RecoveryError;
 * BlockProviderError; the signal's reason
 */
export async function syncKeyRecords(options: KeyRecordsOptions, signal?: AbortSignal): Promise<void> {
  const { state, database, chain } = options;
  const readRecords = () => database.ingressKeyRecords({ includeLost: true, includeRetired: true });
  const saved = state.ingressKeys;
  let records = await readRecords();
  const outdated = findLostChanges(saved, records);
  if (outdated.length > 0) {
    await writeBack(options, outdated, records, signal);
    records = await readRecords();
  }
  const originId = state.originId ?? (records.length > 0 ? await chain.verify() : undefined);
  // A closed server must not write its state file.
  signal?.throwIfAborted();

  // Another call may have saved later records meanwhile, and the database may have failed over again.
  const ahead = findLostChanges(state.ingressKeys, records);
  const current = [
    ...records.filter(({ ingressPublicKey }) => findKey(ahead, ingressPublicKey) === undefined),
    ...ahead.map((key) => ({ ...key, lastScannedBlock: undefined })),
  ];
  state.outstandingKeys = new Set(
    current.filter(isOutstanding).map((key) => bytesToHex(key.ingressPublicKey)),
  );
  const hasChanged = current.some((key) => {
    const ours = findKey(state.ingressKeys, key.ingressPublicKey);
    return isOlder(ours, key) || ours?.retired !== key.retired;
  });
  if (!hasChanged && originId === state.originId) return;
  state.ingressKeys = current;
  state.originId = originId;
  await state.save();
}

/** Returns the saved records that are later than the stored ones. */
function findLostChanges(
  saved: readonly SavedIngressKey[],
  stored: readonly IngressKeyRecord[],
): SavedIngressKey[] {
  const isLater = (key: SavedIngressKey) => isOlder(findKey(stored, key.ingressPublicKey), key);
  // A missing retirement looks like an operator's `unretire`, unless the database has lost other changes too.
  if (!saved.some(isLater)) return [];
  return saved.filter((key) => isLater(key) || lacksRetirement(findKey(stored, key.ingressPublicKey), key));
}

async function writeBack(
  { state, database: { coordination }, chain, logger }: KeyRecordsOptions,
  keys: readonly SavedIngressKey[],
  stored: readonly IngressKeyRecord[],
  signal: AbortSignal | undefined,
): Promise<void> {
  // The files of older releases do not name their chain, so the server's ledger stands for it.
  const file = { originId: await chain.verify(), keys: state.ingressKeys };
  if (state.originId !== undefined && !equalBytes(state.originId, file.originId)) {
    throw rejectFile("it belongs to another chain than this server's ledger");
  }
  const requests = await Promise.all(
    keys.map(async (key): Promise<KeyRequest> => {
      const isNewLoss = key.lost && findKey(stored, key.ingressPublicKey)?.lost === false;
      const observed = isNewLoss ? await coordination.observeKey(key.ingressPublicKey, signal) : undefined;
      return { kind: "writeBack", ...key, file, observed };
    }),
  );
  const changes = await coordination.changeKeys(requests).catch((error: unknown) => {
    throw error instanceof KeyChangeError ? rejectFile(error.message) : error;
  });
  for (const { ingressPublicKey } of keys.filter((_, i) => changes[i]?.hasChanged)) {
    const ingressKey = bytesToHex(ingressPublicKey);
    logger.warn({ ingressKey }, "restored an ingress key record that the recovery database had lost");
  }
}

function rejectFile(reason: string): IngestError {
  return new IngestError(
    "StateFileRejected",
    `the state file does not belong to this recovery database: ${reason}. No key was changed. Check the database URL and the ledger. If the file comes from a rehearsal or a test network, start this server with a new state file. Otherwise, keep the file, and see docs/operators/fog-server-recovery.md#a-rejected-state-file`,
  );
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
