import { existsSync, openAsBlob, readFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { pathExists } from "@mobilecoin-ts/runtime/files";
import { compileBaselinePostgres } from "./baseline-postgres.ts";
import { sqlOf } from "./embedded-sql.ts";
import { RecoveryError } from "./error.ts";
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

/** PGlite's major version of PostgreSQL. A test fails if an update of the library changes it. */
const POSTGRES_VERSION = "19";

/**
 * Opens an in-process PostgreSQL database for single-machine networks. It uses the same schema and statements as a
 * server.
 *
 * @throws RecoveryError `Schema` if the directory belongs to another major version of PostgreSQL
 */
export async function embedded({ folder, lightweight = false }: EmbeddedOptions = {}): Promise<Sql> {
  const isNew = folder === undefined || !hasDatabase(folder);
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

/** Returns whether a directory contains a database. @throws RecoveryError `Schema` if PGlite cannot open its version. */
function hasDatabase(directory: string): boolean {
  const file = join(directory, "PG_VERSION");
  if (!pathExists(file)) return false;
  const version = readFileSync(file, "utf8").trim();
  if (version === POSTGRES_VERSION) return true;
  throw new RecoveryError(
    "Schema",
    `the database in ${directory} is from PostgreSQL ${version || "of an unknown version"}, but this release embeds PostgreSQL ${POSTGRES_VERSION}: ` +
      "run the release that created it, or create a new devnet or trial Fog in another directory; the database is unchanged",
  );
}
