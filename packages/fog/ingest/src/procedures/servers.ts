import { equalBytes } from "@mobilecoin-ts/crypto";
import { findKey } from "@mobilecoin-ts/recovery/internal";
import { reasonOf } from "@mobilecoin-ts/runtime";
import type { ServiceUri } from "@mobilecoin-ts/wire";
import { IngestControllerMode } from "@mobilecoin-ts/wire/gen/ingest_common_pb";
import { IngestClient } from "../client/ingest-client.ts";
import { readPeer } from "../server/peer-set.ts";
import { readKeys } from "./keys.ts";
import { type Procedure, pollUntil } from "./procedure.ts";
import { ProcedureError } from "./procedure-error.ts";

/** The deadline for calls that involve no peer, so that a frozen server does not delay the others for long. */
const QUERY_TIMEOUT_MS = 5_000;
/** The number of comparisons after which a server's key records are considered to come from another database. */
const DATABASE_COMPARISONS = 8;

/** An ingest server's status at one point in time. */
export interface Server {
  readonly uri: ServiceUri;
  readonly key: Uint8Array;
  readonly isActive: boolean;
  readonly peers: readonly string[];
  readonly expiryWindow: bigint;
}

/** Calls a server once. @throws ConnectError, or a timeout error */
export async function callServer<T>(
  { adminToken, signal }: Procedure,
  uri: ServiceUri,
  call: (client: IngestClient) => Promise<T>,
  timeoutMs = QUERY_TIMEOUT_MS,
): Promise<T> {
  using client = new IngestClient(uri, {
    retrySeconds: 0,
    adminToken,
    signal: AbortSignal.any([signal, AbortSignal.timeout(timeoutMs)]),
  });
  return await call(client);
}

/** Returns the status of the servers that respond, and a description of each failure. */
export async function surveyServers(
  procedure: Procedure,
  uris: readonly ServiceUri[],
): Promise<{ readonly servers: readonly Server[]; readonly failures: readonly string[] }> {
  const results = await Promise.all(
    uris.map(async (uri): Promise<Server | string> => {
      try {
        const summary = await callServer(procedure, uri, (client) => client.status());
        return {
          uri,
          key: summary.ingressPubkey?.data ?? new Uint8Array(0),
          isActive: summary.mode === IngestControllerMode.Active,
          peers: summary.peers,
          expiryWindow: summary.pubkeyExpiryWindow,
        };
      } catch (error) {
        return `${uri} does not respond (${reasonOf(error)})`;
      }
    }),
  );
  procedure.signal.throwIfAborted();
  return {
    servers: results.filter((result) => typeof result !== "string"),
    failures: results.filter((result) => typeof result === "string"),
  };
}

/** Returns the status of all servers, and waits for those that are starting. @throws ProcedureError `Unreachable` */
export async function requireServers(
  procedure: Procedure,
  uris: readonly ServiceUri[],
): Promise<readonly Server[]> {
  const deadline = performance.now() + procedure.timeoutMs;
  let found: readonly Server[] = [];
  await pollUntil(procedure, async () => {
    const { servers, failures } = await surveyServers(procedure, uris);
    found = servers;
    if (failures.length === 0 || performance.now() < deadline) return failures.length === 0;
    const advice = "start the server or correct its URI, and repeat the command";
    throw new ProcedureError("Unreachable", failures.join("; "), advice);
  });
  return found;
}

export function findHolders(servers: readonly Server[], key: Uint8Array): readonly Server[] {
  return servers.filter((server) => equalBytes(server.key, key));
}

/**
 * Checks that each server reads the same key records as the procedure. A database and its restored copy have the same
 * keys, so the scan positions are compared too.
 *
 * @throws ProcedureError `OtherDatabase`, `Unreachable`
 */
export async function requireSameDatabase(procedure: Procedure, servers: readonly Server[]): Promise<void> {
  for (const { uri } of servers) {
    let comparisons = 0;
    await pollUntil(procedure, async () => {
      if (await readsSameKeys(procedure, uri)) return true;
      if (++comparisons < DATABASE_COMPARISONS) return false;
      throw new ProcedureError(
        "OtherDatabase",
        `${uri} uses another recovery database: its ingress key records differ from those at --database-url`,
        "use the same database URL for this command and for all ingest servers",
      );
    });
  }
}

async function readsSameKeys(procedure: Procedure, uri: ServiceUri): Promise<boolean> {
  const before = await readKeys(procedure.database);
  const theirs = await callServer(procedure, uri, (client) =>
    client.ingressKeyRecords({ includeLost: true, includeRetired: true }),
  ).catch((error: unknown) => {
    procedure.signal.throwIfAborted();
    throw new ProcedureError(
      "Unreachable",
      `${uri} cannot list its ingress keys (${reasonOf(error)})`,
      "check that the server is running and can reach the recovery database, and repeat the command",
    );
  });
  const after = await readKeys(procedure.database);
  if (theirs.length !== before.length) return false;
  return theirs.every(({ ingressPublicKey, lastScannedBlock }) => {
    const [first, last] = [before, after].map((keys) =>
      findKey(keys, ingressPublicKey?.data ?? new Uint8Array(0)),
    );
    if (first === undefined || last === undefined) return false;
    return (
      (first.lastScannedBlock ?? 0n) <= lastScannedBlock && lastScannedBlock <= (last.lastScannedBlock ?? 0n)
    );
  });
}

/** Checks that activating a new server cannot replace the key of an old one. @throws ProcedureError `SharedServer` */
export function requireSeparateClusters(old: readonly Server[], next: readonly Server[]): void {
  const listIds = ({ peers }: Server) => peers.map((peer) => readPeer(peer).responderId);
  const oldIds = new Set(old.flatMap(listIds));
  const shared = next.flatMap(listIds).find((id) => oldIds.has(id));
  if (shared === undefined) return;
  throw new ProcedureError(
    "SharedServer",
    `the server ${shared} is in the peer lists of both the old and the new cluster`,
    "list each server only once, and give the new cluster its own peer list with fog-ingest-client set-peers",
  );
}
