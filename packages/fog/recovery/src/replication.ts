/**
 * Determines from PostgreSQL's replication state whether a failover could lose a write.
 *
 * Being visible does not make a write safe, even with synchronous replication: a commit also becomes visible if its
 * wait is canceled or the primary restarts. Only the standbys' positions in the write-ahead log (WAL) are evidence.
 *
 * A stopped archiver's slot looks like a standby's, so it is awaited too. So is a new standby's slot, from the end of its
 * copy until it has caught up. The primary does not know about cascaded standbys, disconnected asynchronous standbys
 * without a slot, or copies made by log shipping or storage replication.
 */
import { boolOf, i64Of, isNull, type Queries, type Row, textOf } from "./sql.ts";

interface Standby {
  /** The `application_name`, or undefined if the standby is disconnected. */
  readonly name: string | undefined;
  readonly slot: string | undefined;
  /** The WAL position that the standby has flushed, or undefined if it is unknown. */
  readonly position: bigint | undefined;
  /** Whether synchronous standbys with a higher priority take its place. */
  readonly isSpare: boolean;
}

/** A server's replication state at one instant. */
export interface Replication {
  /** Identifies one run of one server. Positions from different runs are not comparable. */
  readonly server: string;
  readonly isStandby: boolean;
  /** The WAL position that includes every visible commit, or 0 if the server is not a replicated primary. */
  readonly position: bigint;
  readonly flushesCommits: boolean;
  /** The parsed `synchronous_standby_names`, if it is set. */
  readonly quorum: { readonly size: number; readonly names: readonly string[] } | undefined;
  readonly standbys: readonly Standby[];
}

// Any role can read a slot's position, but the positions in pg_stat_replication require pg_read_all_stats. Logical
// subscribers, backups and WAL archivers cannot be promoted, so they are excluded.
const READ_REPLICATION = `
  WITH standbys AS (
    SELECT r.application_name, s.slot_name::text, r.sync_state,
      coalesce(r.flush_lsn, s.restart_lsn, CASE WHEN r.state IS NOT NULL THEN '0/0'::pg_lsn END) AS flushed,
      coalesce(s.temporary, false) AS is_temporary
    FROM pg_catalog.pg_stat_replication AS r
    FULL JOIN pg_catalog.pg_replication_slots AS s ON s.active_pid = r.pid
    WHERE s.slot_type IS DISTINCT FROM 'logical' AND r.state IS DISTINCT FROM 'backup'
      AND (r.sync_state IN ('sync', 'quorum') OR coalesce(r.application_name, '') NOT IN
        ('pg_basebackup', 'pg_receivewal', 'barman_receive_wal', 'barman_streaming_backup'))
  )
  SELECT extract(epoch FROM pg_postmaster_start_time())::text AS server, is_standby, names,
    current_setting('synchronous_commit') <> 'off' AS flushes_commits,
    (CASE WHEN is_standby OR (names = '' AND is_temporary IS NULL) THEN 0
      ELSE pg_current_wal_flush_lsn() - '0/0' END)::text AS position,
    application_name, CASE WHEN NOT is_temporary THEN slot_name END AS slot, sync_state,
    (flushed - '0/0')::text AS flushed
  FROM (SELECT pg_is_in_recovery() AS is_standby, current_setting('synchronous_standby_names') AS names) AS server
  LEFT JOIN standbys ON NOT is_standby`;

/** Returns the server's replication state. It needs no privileges. */
export async function readReplication(queries: Queries): Promise<Replication> {
  const rows = await queries.query(READ_REPLICATION);
  const [first = {}] = rows;
  const isStandby = boolOf(first, "is_standby");
  return {
    server: textOf(first, "server"),
    isStandby,
    position: i64Of(first, "position"),
    flushesCommits: boolOf(first, "flushes_commits"),
    quorum: isStandby ? undefined : parseQuorum(textOf(first, "names")),
    standbys: rows.map(parseStandby).filter(({ name, slot }) => name !== undefined || slot !== undefined),
  };
}

function parseStandby(row: Row): Standby {
  return {
    name: isNull(row, "application_name") ? undefined : textOf(row, "application_name"),
    slot: isNull(row, "slot") ? undefined : textOf(row, "slot"),
    position: isNull(row, "flushed") ? undefined : i64Of(row, "flushed"),
    isSpare: row.sync_state === "potential",
  };
}

/** Parses `[FIRST | ANY] n (names)` or a plain list of names. PostgreSQL has already checked the syntax. */
function parseQuorum(setting: string): Replication["quorum"] {
  const [, size = "1", list = setting] = /^\s*(?:first|any)?\s*(\d+)\s*\((.*)\)\s*$/is.exec(setting) ?? [];
  const names = [...list.matchAll(/"((?:[^"]|"")*)"|[^\s,]+/g)].map(([plain, quoted]) =>
    (quoted?.replaceAll('""', '"') ?? plain).toLowerCase(),
  );
  return names.length === 0 ? undefined : { size: Number(size), names };
}

/** Returns the standbys that a failover may promote: the synchronous ones if any are configured, or else all. */
function findCandidates({ quorum, standbys }: Replication): readonly Standby[] {
  if (quorum === undefined) return standbys;
  return standbys.filter(
    ({ name, isSpare }) =>
      name !== undefined &&
      !isSpare &&
      quorum.names.some((listed) => ["*", name.toLowerCase()].includes(listed)),
  );
}

function describeStandby({ name, slot }: Standby): string {
  return slot === undefined ? `standby "${name}"` : `the standby on replication slot "${slot}"`;
}

function isBehind(standby: Standby, position: bigint): boolean {
  return (standby.position ?? position) < position;
}

/** Returns the names of the replication slots whose standbys have not flushed the WAL up to `position`. */
export function findLaggingSlots({ standbys }: Replication, position: bigint): string[] {
  return standbys.filter((standby) => isBehind(standby, position)).flatMap(({ slot }) => slot ?? []);
}

/**
 * Describes the standbys that must still flush the WAL up to `position`, or returns undefined if there are none. A
 * standby whose position is unknown is not awaited, and `findReplicationRisks` reports it.
 */
export function findAwaitedStandbys(replication: Replication, position: bigint): string | undefined {
  const { quorum } = replication;
  const candidates = findCandidates(replication);
  const behind = candidates.filter((standby) => isBehind(standby, position));
  if (quorum === undefined)
    return behind.length === 0 ? undefined : behind.map(describeStandby).join(" and ");
  const missing = quorum.size - (candidates.length - behind.length);
  if (missing <= 0) return undefined;
  // A disconnected standby has no name, so only its slot identifies it.
  const slots = findLaggingSlots(replication, position).map(
    (slot) => `, and replication slot "${slot}" is behind`,
  );
  return `${missing} of the synchronous standbys (${quorum.names.join(", ")})${slots.join("")}`;
}

/** A reason why Fog may serve data that a failover then loses. */
export interface ReplicationRisk {
  readonly problem: string;
  readonly fix: string;
}

/** Returns the reasons why waiting for the standbys does not guarantee that a write survives. */
export function findReplicationRisks(replication: Replication): readonly ReplicationRisk[] {
  if (replication.isStandby) {
    return [
      {
        problem: "this host is a standby, which cannot report whether other standbys have its data",
        fix: "connect to the primary with target_session_attrs=read-write",
      },
    ];
  }
  const risks: ReplicationRisk[] = [];
  if (!replication.flushesCommits) {
    risks.push({
      problem: "synchronous_commit is off, so commits are visible before they are stored",
      fix: "set synchronous_commit = on",
    });
  }
  for (const standby of findCandidates(replication)) {
    const { slot, position } = standby;
    if (slot === undefined && (replication.quorum === undefined || position === undefined)) {
      risks.push({
        problem: `${describeStandby(standby)} has no replication slot, so it can fall behind unnoticed`,
        fix: "create a physical replication slot, and set primary_slot_name on the standby",
      });
    } else if (position === undefined) {
      risks.push({
        problem: `replication slot "${slot}" is unused or invalidated, so its standby may lack any write`,
        fix: "start or rebuild the standby, or drop the slot",
      });
    }
  }
  return risks;
}
