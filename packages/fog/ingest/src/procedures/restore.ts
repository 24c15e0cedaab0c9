/**
 * The procedure of `fog restore` and `fog-restore`. It stores no progress, and a repeated run adds no missed blocks, even
 * if the chain has grown. It has these steps:
 *
 * 1. Wait for the servers to write back their key records. If no surviving key is in use, choose a server of the new
 *    cluster, which needs a current ledger and may already be active.
 * 2. Ask the operator to confirm any loss, and fail if an unlisted server is scanning with a lost key.
 * 3. Scan with each surviving key until it is finished or current. A server without a lease loses its unreachable,
 *    unlisted peers.
 * 4. Store the lost keys and missed ranges in one transaction. This precedes step 3 if no lost key blocks the view stores.
 * 5. Activate the new cluster if necessary.
 *
 * A key that was activated after the backup may have left no record, so `report-lost-ingress-key` cannot cover it. The
 * plan represents it with a placeholder, which `get-ingress-public-key-records --include-lost` lists.
 */
import type { IngressKeyRecord } from "@mobilecoin-ts/recovery";
import {
  decideKeyChange,
  findKey,
  firstUnscannedBlock,
  isOutstanding,
  KeyChangeError,
  type KeyRequest,
} from "@mobilecoin-ts/recovery/internal";
import { sleep } from "@mobilecoin-ts/service";
import type { ServiceUri } from "@mobilecoin-ts/wire";
import { describeLoss } from "./describe-loss.ts";
import { KeyScan } from "./key-scan.ts";
import { describeKey, isInUse, readKeys } from "./keys.ts";
import { checkNewServer, chooseNewServer, publishKey, requireUsableKey } from "./new-key.ts";
import type { Procedure } from "./procedure.ts";
import { ProcedureError } from "./procedure-error.ts";
import { derivePlaceholder, planRestore, type RestorePlan } from "./restore-plan.ts";
import {
  findHolders,
  requireSameDatabase,
  requireSeparateClusters,
  requireServers,
  type Server,
} from "./servers.ts";

/** How long to wait for the servers to write back the key records in their state files, which they do every second. */
export const WRITE_BACK_MS = 2_500;

export interface RestoreOptions {
  /** The operator URIs of the servers whose state files predate the restore. */
  readonly survivingUris: readonly ServiceUri[];
  /** The operator URIs of a cluster that was started without state files. */
  readonly newUris: readonly ServiceUri[];
  /** Returns the network's height according to consensus nodes. */
  readonly readNetworkBlockCount: () => Promise<bigint>;
  /** Returns whether the operator accepts the loss that was just printed. */
  readonly confirm: () => Promise<boolean>;
  /** The expiry window of the lost servers, if it was larger than the backup and the listed servers indicate. */
  readonly expiryWindow?: bigint | undefined;
  /** The first block in which senders may have used a key that neither the backup nor any state file records. */
  readonly unknownKeySince?: bigint | undefined;
}

/**
 * Resumes Fog on a restored database. Rescans with every surviving key, marks the blocks of all other keys as missed,
 * and returns once a key is active and current.
 *
 * @throws ProcedureError; RecoveryError; the signal's reason; any error from the callbacks
 */
export async function restoreFog(procedure: Procedure, options: RestoreOptions): Promise<void> {
  const { database, print, signal } = procedure;
  const { survivingUris, newUris, expiryWindow, unknownKeySince } = options;
  const surviving = await requireServers(procedure, survivingUris);
  const fresh = await requireServers(procedure, newUris);
  await sleep(WRITE_BACK_MS, signal);
  await requireSameDatabase(procedure, [...surviving, ...fresh]);
  const keys = await readKeys(database);
  const blockCount = await readNetworkHeight(procedure, options);
  if (unknownKeySince !== undefined && unknownKeySince > blockCount) {
    throw new ProcedureError(
      "NetworkBehind",
      `--unknown-key-since must be at most the network's height: expected up to ${blockCount}, got ${unknownKeySince}`,
      "pass a block at or before the key's activation",
    );
  }
  print(
    `Checked the servers against the recovery database. The network has ${blockCount} blocks.`,
    "servers",
  );

  const survivors = keys.filter(
    (key) => isOutstanding(key) && findHolders(surviving, key.ingressPublicKey).length > 0,
  );
  let successor: Server | undefined;
  let currentKey = survivors.findLast(isInUse)?.ingressPublicKey;
  if (currentKey === undefined) {
    successor = chooseSuccessor(surviving, fresh, keys);
    currentKey = successor.key;
    await checkNewServer(procedure, successor, blockCount);
  }
  const [reports, missed] = [await database.reports(), await database.missedBlockRanges()];
  const facts = { keys, reports, missed, surviving, fresh, currentKey, blockCount };
  const plan = planRestore({ ...facts, expiryWindow, unknownKeySince });
  if (plan.losses.length > 0) await confirmLoss(procedure, plan, blockCount, options);
  else print("No further key is lost, so no blocks will be marked as missed.");

  // The irreversible step follows the rescans, unless those would let view stores pass an unknown key's blocks.
  if (plan.isUrgent) await storeLoss(procedure, plan, currentKey, blockCount);
  const uris = [...survivingUris, ...newUris];
  // A new cluster's key is outstanding beside a survivor if it was activated by hand.
  const held =
    successor === undefined
      ? keys.filter((key) => isOutstanding(key) && !plan.lostKeys.includes(key))
      : survivors;
  for (const { ingressPublicKey } of held) await rescan(procedure, ingressPublicKey, uris, blockCount);
  if (!plan.isUrgent) await storeLoss(procedure, plan, currentKey, blockCount);
  if (successor !== undefined)
    await publishKey(new KeyScan(procedure, { key: currentKey, uris }), blockCount);

  if (held.filter(isInUse).length > 1)
    print("Several keys are in use. Retire the older ones with fog-rotate-key.");
  print(
    `The restore is complete: ${describeKey(currentKey)} is active and has reached the network's height.`,
  );
  if (successor === undefined && fresh.length > 0)
    print("A surviving key is in use, so the new cluster was not needed.");
  print(
    "Check that every view and report server uses the restored database. One that does not will hide new payments.",
    "servers",
  );
  print("Back up the database now, and keep every state file until that backup is complete.", "servers");
}

async function readNetworkHeight({ database }: Procedure, options: RestoreOptions): Promise<bigint> {
  const scanned = ((await database.highestKnownBlock()) ?? -1n) + 1n;
  const blockCount = await options.readNetworkBlockCount();
  if (blockCount >= scanned) return blockCount;
  throw new ProcedureError(
    "NetworkBehind",
    `the consensus nodes have ${blockCount} blocks, but the recovery database already has ${scanned}`,
    "pass current nodes of this Fog's network as --consensus",
  );
}

/** Returns the new server whose key replaces the lost ones. */
function chooseSuccessor(
  surviving: readonly Server[],
  fresh: readonly Server[],
  keys: readonly IngressKeyRecord[],
): Server {
  const earlierChoice = fresh.find(({ key }) => findKey(keys, derivePlaceholder(key)) !== undefined);
  const server = earlierChoice ?? chooseNewServer(fresh, keys);
  if (server === undefined) {
    throw new ProcedureError(
      "WrongKey",
      "none of the surviving servers holds an ingress key that is still in use",
      "add every server that has a state file to --surviving; if the key is lost, start a new cluster and pass it as --new",
    );
  }
  requireSeparateClusters(surviving, fresh);
  requireUsableKey(server, keys);
  return server;
}

async function confirmLoss(
  procedure: Procedure,
  plan: RestorePlan,
  blockCount: bigint,
  { confirm }: RestoreOptions,
): Promise<void> {
  const { database } = procedure;
  // Try the requests without storing them, so that the operator is not asked about a loss that would be rejected.
  for (const request of await observeLosses(procedure, plan)) {
    const activity = await database.coordination.readActivity(request.ingressPublicKey);
    const facts = { keys: await readKeys(database), originIds: [], activity };
    await explainRejection(() => decideKeyChange(facts, request));
  }
  for (const line of describeLoss(plan, blockCount)) procedure.print(line);
  if (await confirm()) return;
  procedure.signal.throwIfAborted();
  throw new ProcedureError(
    "NotConfirmed",
    "the loss was not confirmed, so no key was marked as lost and no blocks as missed",
    "add any other server that has a state file to --surviving, or repeat the command and confirm; scripts can pass --yes",
  );
}

function observeLosses({ database, signal }: Procedure, { losses }: RestorePlan): Promise<KeyRequest[]> {
  return Promise.all(
    losses.map(async (loss): Promise<KeyRequest> => {
      const observed = await database.coordination.observeKey(loss.ingressPublicKey, signal);
      return { ...loss, kind: "cover", observed };
    }),
  );
}

async function explainRejection(change: () => unknown): Promise<void> {
  try {
    await change();
  } catch (error) {
    if (!(error instanceof KeyChangeError)) throw error;
    throw new ProcedureError(
      "WrongKey",
      `a server that is not listed is scanning: ${error.message}`,
      "add that server to --surviving, and repeat the command",
    );
  }
}

/** Stores the losses together with the key that follows them, whose start block shows a repeated run where they end. */
async function storeLoss(
  procedure: Procedure,
  plan: RestorePlan,
  currentKey: Uint8Array,
  blockCount: bigint,
): Promise<void> {
  const { database, print } = procedure;
  // A server may have returned during the confirmation or the rescan.
  const requests = await observeLosses(procedure, plan);
  if (blockCount > 1n && (await database.ingressKeyStatus(currentKey)) === undefined) {
    // View stores advance only to a scanned block, so start with the latest one instead of waiting for the next.
    requests.push({ kind: "register", ingressPublicKey: currentKey, startBlock: blockCount - 1n });
  }
  await explainRejection(() => database.coordination.changeKeys(requests));
  if (plan.losses.length > 0) print("Stored the lost keys and the missed blocks.");
}

/** Scans with a surviving key until it is finished or has reached the network's height. */
async function rescan(
  procedure: Procedure,
  key: Uint8Array,
  uris: readonly ServiceUri[],
  blockCount: bigint,
): Promise<void> {
  procedure.print(`Rescanning with the surviving ${describeKey(key)}.`);
  const scan = new KeyScan(procedure, { key, uris, removesLostPeers: true });
  await scan.waitUntil(blockCount, async (record) => {
    if (record === undefined) return false;
    if (!isOutstanding(record)) return true;
    return (await scan.keepActive()) && firstUnscannedBlock(record) >= blockCount;
  });
  procedure.print(`The rescan with ${describeKey(key)} is complete.`);
}
