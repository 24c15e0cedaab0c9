/**
 * The old key is retired only after the new one is published, and is finished only when the database has its blocks up
 * to its expiry. A server's mode proves nothing, because a restarted server is idle too.
 *
 * This order also keeps an enabled overseer harmless. While only the old key is outstanding, it can only activate that
 * key's holder. Afterwards it finds either two outstanding keys or a published key of another cluster, and disables itself.
 */
import { equalBytes } from "@mobilecoin-ts/crypto";
import type { IngressKeyRecord, StoredReport } from "@mobilecoin-ts/recovery";
import { findKey, firstUnscannedBlock, greatest, isOutstanding } from "@mobilecoin-ts/recovery/internal";
import type { ServiceUri } from "@mobilecoin-ts/wire";
import { KeyScan } from "./key-scan.ts";
import { describeKey, isInUse, readKeys } from "./keys.ts";
import { checkNewServer, chooseNewServer, publishKey, requireUsableKey } from "./new-key.ts";
import { type Procedure, pollUntil } from "./procedure.ts";
import { ProcedureError } from "./procedure-error.ts";
import {
  findHolders,
  requireSameDatabase,
  requireSeparateClusters,
  requireServers,
  type Server,
  surveyServers,
} from "./servers.ts";

export interface RotationOptions {
  /** The operator URIs of the cluster that holds the published key. */
  readonly oldUris: readonly ServiceUri[];
  /** The operator URIs of the cluster that replaces it. */
  readonly newUris: readonly ServiceUri[];
}

/**
 * Moves Fog to a new cluster's ingress key, and returns once the old key is finished.
 *
 * @throws ProcedureError; RecoveryError; the signal's reason
 */
export async function rotateKey(procedure: Procedure, options: RotationOptions): Promise<void> {
  const { print } = procedure;
  const { oldUris } = options;
  const { oldKeys, scan } = await replaceKey(procedure, options);
  for (const { ingressPublicKey: key } of oldKeys) {
    await finishKey(procedure, new KeyScan(procedure, { key, uris: oldUris }), scan);
    print(`The old ${describeKey(key)} is finished: the database has its blocks up to its expiry.`);
  }
  print(`The rotation is complete. You can stop the old servers: ${oldUris.join(", ")}`);
  print(
    "Keep their state files until you have a database backup that is newer than this moment, because a restore " +
      "from an older backup needs the old key. After that backup, you may delete them.",
  );
}

/** Publishes the new key and retires the old ones, whose servers must keep running. Throws the errors of `rotateKey`. */
export async function replaceKey(
  procedure: Procedure,
  options: RotationOptions,
): Promise<{ oldKeys: IngressKeyRecord[]; scan: KeyScan }> {
  const { database, print } = procedure;
  const { newUris } = options;
  const { chosen, oldKeys, blockCount } = await checkRotation(procedure, options);
  print("Checked both clusters against the recovery database.", "servers");

  if (oldKeys.some(isInUse)) {
    const fogReportId = await checkNewServer(procedure, chosen, blockCount);
    requireSameReportId(await database.reports(), oldKeys, fogReportId);
  }
  const scan = new KeyScan(procedure, { key: chosen.key, uris: newUris });
  await publishKey(scan, blockCount);
  print(`The new ${describeKey(chosen.key)} is published.`);

  for (const { ingressPublicKey } of oldKeys.filter(isInUse)) {
    await database.retireIngressKey(ingressPublicKey);
    print(`Retired the old ${describeKey(ingressPublicKey)}.`);
  }
  return { oldKeys, scan };
}

/** Checks the preconditions, and returns the new key's server, the keys to finish and the height that Fog has reached. */
async function checkRotation(procedure: Procedure, { oldUris, newUris }: RotationOptions) {
  const { database } = procedure;
  let next = (await surveyServers(procedure, newUris)).servers;
  let keys = await readKeys(database);
  const holdsKeyInUse = ({ key }: Server) => keys.filter(isInUse).some((record) => isKey(record, key));
  const hasStarted = next.some(holdsKeyInUse);
  // A repeated run must not depend on a backup that has failed since.
  if (!hasStarted) next = await requireServers(procedure, newUris);
  const { servers: old, failures } = await surveyServers(procedure, oldUris);
  requireSeparateClusters(old, next);
  await requireSameDatabase(procedure, [...old, ...next]);
  keys = await readKeys(database);

  const chosen = chooseNewServer(next, keys);
  if (chosen === undefined) throw new RangeError("expected at least one new server");
  requireUsableKey(chosen, keys);
  const others = keys.filter((record) => !isKey(record, chosen.key));
  let oldKeys = others.filter(({ ingressPublicKey }) => findHolders(old, ingressPublicKey).length > 0);
  if (oldKeys.length === 0 && failures.length > 0) {
    // The old servers may have been stopped after an earlier run had retired their key.
    if (!hasStarted || others.some(isInUse)) {
      throw new ProcedureError(
        "Unreachable",
        failures.join("; "),
        "start the old cluster, and repeat the command",
      );
    }
    oldKeys = others.filter(isOutstanding);
  } else if (hasStarted ? oldKeys.length === 0 : !oldKeys.some(isInUse)) {
    throw new ProcedureError(
      "WrongKey",
      "none of the old servers holds a published ingress key",
      "check that --old and --new are not swapped, and that --old holds the published key; if no server has it, follow docs/operators/fog-server-recovery.md#recover-from-a-lost-key",
    );
  }
  requireForwards(findKey(keys, chosen.key), oldKeys);
  await requireNoThirdKey(procedure, others, oldKeys);
  const blockCount = greatest(0n, ...keys.filter(({ lost }) => !lost).map(firstUnscannedBlock));
  return { chosen, oldKeys: oldKeys.filter(({ lost }) => !lost), blockCount };
}

function requireForwards(newKey: IngressKeyRecord | undefined, oldKeys: readonly IngressKeyRecord[]): void {
  if (newKey === undefined || !isInUse(newKey)) return;
  const later = oldKeys.find(({ startBlock }) => startBlock > newKey.startBlock);
  if (later === undefined) return;
  throw new ProcedureError(
    "WrongKey",
    `the key of the new cluster starts at block ${newKey.startBlock}, before the key of the old cluster (block ${later.startBlock})`,
    "swap --old and --new",
  );
}

/** Rejects a further key in use, unless it belongs to another Fog service, which has its own report id. */
async function requireNoThirdKey(
  { database }: Procedure,
  others: readonly IngressKeyRecord[],
  oldKeys: readonly IngressKeyRecord[],
): Promise<void> {
  const third = others.find((record) => isInUse(record) && !oldKeys.includes(record));
  if (third === undefined) return;
  const reports = await database.reports();
  const hasReport = (record: IngressKeyRecord) =>
    reports.some((report) => isKey(record, report.ingressPublicKey));
  if (others.filter(isInUse).every(hasReport)) return;
  throw new ProcedureError(
    "WrongKey",
    `${describeKey(third.ingressPublicKey)} is in use, but none of the listed servers holds it`,
    "finish the rotation that introduced that key; if no server has it, follow docs/operators/fog-server-recovery.md#recover-from-a-lost-key",
  );
}

/** Checks that the new cluster's reports replace those of the old keys. */
function requireSameReportId(
  reports: readonly StoredReport[],
  oldKeys: readonly IngressKeyRecord[],
  fogReportId: string,
): void {
  const old = reports.find((report) => oldKeys.some((key) => isKey(key, report.ingressPublicKey)));
  if (old === undefined || old.fogReportId === fogReportId) return;
  throw new ProcedureError(
    "OtherReportId",
    `the new cluster has another report id: expected "${old.fogReportId}", got "${fogReportId}"`,
    "restart the new servers with their state files and the expected --fog-report-id, and repeat the command; the old key was not retired",
  );
}

/** Waits until a retired key is finished. There is no timeout, because an idle network adds no blocks. */
function finishKey(procedure: Procedure, old: KeyScan, next: KeyScan): Promise<void> {
  return pollUntil(procedure, async () => {
    const [record, successor] = [await old.read(), await next.read()];
    if (record?.retired !== true || successor?.retired !== false) {
      throw new ProcedureError(
        "WrongKey",
        "the old key is no longer retired, or the new key is no longer in use",
        "keep all state files, and repeat the command unless an operator has rolled the rotation back",
      );
    }
    const isNextActive = await next.keepActive();
    if (!isOutstanding(record)) return isNextActive;
    const remaining = record.publicKeyExpiry + 1n - firstUnscannedBlock(record);
    old.printProgress(
      `Waiting for the old key to reach its expiry, block ${record.publicKeyExpiry}: ${remaining} to go.`,
    );
    await old.keepActive();
    return false;
  });
}

function isKey({ ingressPublicKey }: { readonly ingressPublicKey: Uint8Array }, key: Uint8Array): boolean {
  return equalBytes(ingressPublicKey, key);
}
