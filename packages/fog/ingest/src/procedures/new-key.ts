/** An active key on an outdated ledger stalls every view store, so a new server is checked before its key is registered. */
import type { IngressKeyRecord } from "@mobilecoin-ts/recovery";
import { findKey, firstUnscannedBlock } from "@mobilecoin-ts/recovery/internal";
import { reasonOf } from "@mobilecoin-ts/runtime";
import type { KeyScan } from "./key-scan.ts";
import { describeKey, isInUse, wasPublished } from "./keys.ts";
import { type Procedure, pollUntil } from "./procedure.ts";
import { ProcedureError } from "./procedure-error.ts";
import { callServer, type Server } from "./servers.ts";

/** Returns the server whose key a new cluster uses: the one that an earlier run chose, or else the first. */
export function chooseNewServer(
  servers: readonly Server[],
  keys: readonly IngressKeyRecord[],
): Server | undefined {
  const rank = (server: Server): number => {
    const record = findKey(keys, server.key);
    if (record === undefined) return 0;
    return isInUse(record) ? 1 + Number(server.isActive) : -1;
  };
  return servers.toSorted((a, b) => rank(b) - rank(a))[0];
}

/** Checks that a new server's key is neither retired nor lost. @throws ProcedureError `WrongKey` */
export function requireUsableKey({ uri, key }: Server, keys: readonly IngressKeyRecord[]): void {
  const record = findKey(keys, key);
  if (record === undefined || isInUse(record)) return;
  throw new ProcedureError(
    "WrongKey",
    `the new server ${uri} holds ${describeKey(key)}, which is ${record.lost ? "lost" : "retired"}`,
    "check that --new lists the new cluster, and start its servers without the state files of an earlier cluster",
  );
}

/**
 * Waits until a new server could scan `blockCount` blocks of the database's chain, and returns its report id.
 *
 * @throws ProcedureError `Stalled`, `OlderRelease`
 */
export async function checkNewServer(
  procedure: Procedure,
  { uri }: Server,
  blockCount: bigint,
): Promise<string> {
  procedure.print(`Checking the ledger of ${uri}.`, "servers");
  const deadline = performance.now() + procedure.timeoutMs;
  let fogReportId: string | undefined;
  await pollUntil(procedure, async () => {
    try {
      fogReportId = await callServer(procedure, uri, (client) => client.checkReadiness(blockCount));
      return true;
    } catch (error) {
      procedure.signal.throwIfAborted();
      if (performance.now() < deadline) return false;
      throw new ProcedureError(
        "Stalled",
        `the ledger of ${uri} is not current (${reasonOf(error)})`,
        "check the server's log, wait until its ledger and watcher have caught up, and repeat the command",
      );
    }
  });
  if (fogReportId === undefined) {
    throw new ProcedureError(
      "OlderRelease",
      `${uri} cannot report its ledger's height, because it runs the reference implementation`,
      "start the new cluster with this release",
    );
  }
  procedure.print(`The ledger of ${uri} is current.`, "servers");
  return fogReportId;
}

/** Publishes a new key, and waits until it has reached `blockCount`. @throws ProcedureError `Stalled`, `WrongKey` */
export function publishKey(scan: KeyScan, blockCount: bigint): Promise<void> {
  return scan.waitUntil(
    blockCount,
    async (record) =>
      (await scan.keepActive()) &&
      record !== undefined &&
      wasPublished(record) &&
      firstUnscannedBlock(record) >= blockCount,
  );
}
