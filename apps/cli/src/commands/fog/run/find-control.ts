import { PARTIAL_DUMP } from "@mobilecoin-ts/recovery/internal";
import { CliError } from "../../../core/cli-error.ts";
import { isPartialDump } from "../../doctor/check-database.ts";
import { readSiteSettings } from "../site/read-settings.ts";

const DATABASE_TIMEOUT_MS = 5_000;

/**
 * Returns the path at which a directory's `fog run` accepts a rotation or a restore.
 *
 * @throws CliError if the database was restored from a partial dump
 */
export async function findControl(directory: string): Promise<string> {
  const { files, database } = await readSiteSettings(directory);
  // The host reports an unreachable database itself.
  if (database !== undefined && (await isPartialDump(database.url, DATABASE_TIMEOUT_MS).catch(() => false)))
    throw new CliError(PARTIAL_DUMP.problem, { advice: PARTIAL_DUMP.fix });
  return files.control;
}
