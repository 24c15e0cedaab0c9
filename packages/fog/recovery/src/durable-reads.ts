import { sleep } from "@mobilecoin-ts/runtime";
import { RecoveryError } from "./error.ts";
import { findAwaitedStandbys, readReplication } from "./replication.ts";
import type { Queries, Sql } from "./sql.ts";

const FIRST_PAUSE_MS = 2;
const MAX_PAUSE_MS = 250;

interface DurableReadOptions {
  readonly signal?: AbortSignal;
  /** Called at each poll once a query has waited for the standbys for about a quarter of a second. */
  readonly onStalled?: () => void;
}

/**
 * Returns a reader whose queries return only after the standbys have flushed everything that the query saw. A query
 * throws RecoveryError `Connection` if the server changes in the meantime, or the signal's reason.
 */
export function durableReads(sql: Sql, { signal, onStalled }: DurableReadOptions): Queries {
  return {
    async query(statement, ...parameters) {
      // The transaction keeps both statements on one server, even behind a connection pooler.
      const { rows, seen } = await sql.transaction(async (queries) => ({
        rows: await queries.query(statement, ...parameters),
        seen: await readReplication(queries),
      }));
      let current = seen;
      let pauseMs = FIRST_PAUSE_MS;
      while (findAwaitedStandbys(current, seen.position) !== undefined) {
        if (pauseMs === MAX_PAUSE_MS) onStalled?.();
        await sleep(pauseMs, signal);
        pauseMs = Math.min(2 * pauseMs, MAX_PAUSE_MS);
        current = await readReplication(sql);
        if (current.server !== seen.server) {
          throw new RecoveryError(
            "Connection",
            "the recovery database restarted or failed over during a read",
          );
        }
      }
      return rows;
    },
  };
}
