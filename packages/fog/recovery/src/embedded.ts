import { existsSync, openAsBlob } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { compileBaselinePostgres } from "./baseline-postgres.ts";
import { sqlOf } from "./embedded-sql.ts";
import type { Sql } from "./sql.ts";

export interface EmbeddedOptions {
  /** The data directory, which only one process can use at a time. If omitted, the database is in memory. */
  readonly folder?: string;
  /**
   * Whether to favor a fast start and low memory use over query speed, as the devnet does. Open such a database before
   * starting any thread that runs WebAssembly.
   *
   * @internal
   */
  readonly lightweight?: boolean;
}

/** The template for new databases, if setup has built it (scripts/build-database.ts). */
const BEGINNING = fileURLToPath(new URL("./generated/database.tar.gz", import.meta.url));

/**
 * Opens an in-process PostgreSQL database for single-machine networks. It uses the same schema and statements as a
 * server.
 */
export async function embedded({ folder, lightweight = false }: EmbeddedOptions = {}): Promise<Sql> {
  const isNew = folder === undefined || !existsSync(join(folder, "PG_VERSION"));
  // Compile before the first `await`, so that no thread can start in the meantime.
  const baseline = lightweight ? compileBaselinePostgres() : undefined;
  const { PGlite } = await import("@electric-sql/pglite");
  return sqlOf(
    await PGlite.create({
      ...(folder === undefined ? {} : { dataDir: folder }),
      ...(baseline
        ? {
            pgliteWasmModule: baseline,
            startParams: [...PGlite.defaultStartParams, "-c", "shared_buffers=8MB"],
          }
        : {}),
      ...(isNew && existsSync(BEGINNING)
        ? { loadDataDir: await openAsBlob(BEGINNING, { type: "application/x-gzip" }) }
        : {}),
    }),
  );
}
