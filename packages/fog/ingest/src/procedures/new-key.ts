/**
 * The operator API does not report a server's ledger height, and an active key on an outdated ledger stalls every view
 * store. A new key is therefore first registered as retired, with its expiry at its start block. Such a key is never
 * published and no view store waits for it, but its server scans that one block and becomes idle at the next. That
 * proves that the server has the latest blocks and writes to this database, at the cost of one invocation.
 */
import type { IngressKeyRecord } from "@mobilecoin-ts/recovery";
import { reasonOf } from "@mobilecoin-ts/runtime";
import type { KeyScan } from "./key-scan.ts";
import { describeKey, findKey, firstUnscannedBlock, readKeys, wasPublished } from "./keys.ts";
import type { Procedure } from "./procedure.ts";
import { ProcedureError } from "./procedure-error.ts";
import { callServer, requireSameDatabase, type Server } from "./servers.ts";

/** The number of blocks by which a new key's start block precedes the chain's height. */
export const LEDGER_CHECK_BLOCKS = 2n;

/** Returns whether a key is registered only to check its server's ledger. */
export function isUnderCheck(key: IngressKeyRecord): boolean {
  return key.retired && !key.lost && key.publicKeyExpiry === key.startBlock;
}

/** Returns the server whose key a new cluster uses: the one that an earlier run chose, or else the first. */
export function chooseNewServer(
  servers: readonly Server[],
  keys: readonly IngressKeyRecord[],
): Server | undefined {
  const rank = (server: Server): number => {
    const record = findKey(keys, server.key);
    if (record === undefined) return 0;
    if (!record.retired && !record.lost) return 3;
    return isUnderCheck(record) ? Number(server.isActive) + 1 : -1;
  };
  return servers.toSorted((a, b) => rank(b) - rank(a))[0];
}

/** Checks that a new server's key is neither retired nor lost. @throws ProcedureError `WrongKey` */
export function requireUsableKey({ uri, key }: Server, keys: readonly IngressKeyRecord[]): void {
  const record = findKey(keys, key);
  if (record === undefined || isUnderCheck(record) || !(record.retired || record.lost)) return;
  throw new ProcedureError(
    "WrongKey",
    `the new server ${uri} holds ${describeKey(key)}, which is ${record.lost ? "lost" : "retired"}`,
    "check that --new lists the new cluster, and start its servers without the state files of an earlier cluster",
  );
}

/**
 * Replaces a key whose ledger check passed too long ago to prove anything, and returns the server's current status.
 *
 * @throws ProcedureError `Unreachable`
 */
export async function discardOutdatedCheck(
  procedure: Procedure,
  server: Server,
  blockCount: bigint,
): Promise<Server> {
  const record = findKey(await readKeys(procedure.database), server.key);
  if (record === undefined || !isUnderCheck(record) || server.isActive) return server;
  if (record.startBlock + LEDGER_CHECK_BLOCKS + server.expiryWindow > blockCount) return server;
  // A peer may have the same key, but it receives the new one when this server is activated.
  const { ingressPubkey } = await callServer(procedure, server.uri, (client) => client.newKeys()).catch(
    (error: unknown) => {
      procedure.signal.throwIfAborted();
      const problem = `${server.uri} cannot generate a new key (${reasonOf(error)})`;
      throw new ProcedureError("Unreachable", problem, "check the server's log, and repeat the command");
    },
  );
  procedure.print(
    `Replaced the unpublished ${describeKey(server.key)}, because its ledger check is outdated.`,
  );
  return { ...server, key: ingressPubkey?.data ?? new Uint8Array(0) };
}

/**
 * Checks that a new server's ledger has `blockCount` blocks, without publishing its key.
 *
 * @throws ProcedureError `Stalled`, `OtherDatabase`
 */
export async function checkLedger(
  procedure: Procedure,
  server: Server,
  scan: KeyScan,
  blockCount: bigint,
): Promise<void> {
  const known = await scan.read();
  if (known === undefined) {
    // A chain this short has no block to check with, because the origin block has no timestamp.
    if (blockCount <= LEDGER_CHECK_BLOCKS) return;
    const startBlock = blockCount - LEDGER_CHECK_BLOCKS;
    const status = { startBlock, publicKeyExpiry: startBlock, retired: true, lost: false };
    await procedure.database.restoreIngressKey({ ingressPublicKey: server.key, ...status });
  } else if (!isUnderCheck(known)) {
    // An interrupted run may have unretired the key without activating it. It is published in the next step.
    if (!wasPublished(known)) return;
    return await catchUp(scan, blockCount);
  }
  procedure.print(`Checking the ledger of ${server.uri} with the unpublished ${describeKey(server.key)}.`);
  // A server that does not find this key in its own database would publish it there.
  await requireSameDatabase(procedure, [server]);
  await scan.waitUntil(blockCount, async (record) => {
    if (record?.lastScannedBlock !== undefined) return !(await scan.isActive());
    await scan.keepActive();
    return false;
  });
  procedure.print(`The ledger of ${server.uri} is current.`);
}

/** Publishes a new key, and waits until it has reached `blockCount`. @throws ProcedureError `Stalled`, `WrongKey` */
export async function publishKey(procedure: Procedure, scan: KeyScan, blockCount: bigint): Promise<void> {
  const record = await scan.read();
  if (record !== undefined && isUnderCheck(record)) {
    await procedure.database.retireIngressKey(record.ingressPublicKey, false);
  }
  await catchUp(scan, blockCount);
}

function catchUp(scan: KeyScan, blockCount: bigint): Promise<void> {
  return scan.waitUntil(
    blockCount,
    async (record) =>
      (await scan.keepActive()) &&
      record !== undefined &&
      wasPublished(record) &&
      firstUnscannedBlock(record) >= blockCount,
  );
}
