import { PARTIAL_DUMP } from "@mobilecoin-ts/recovery/internal";
import { isPartialDump } from "../../doctor/check-database.ts";
import { UserError } from "../../user-error.ts";
import { readSiteSettings } from "../config/read-settings.ts";

const DATABASE_TIMEOUT_MS = 5_000;

/**
 * Returns the path at which a directory's `fog run` accepts a rotation or a restore.
 *
 * @throws UserError if the database was restored from a partial dump
 */
export async function findControl(directory: string): Promise<string> {
  const { files, database } = await readSiteSettings(directory);
  // The host reports an unreachable database itself.
  if (database !== undefined && (await isPartialDump(database.url, DATABASE_TIMEOUT_MS).catch(() => false)))
    throw new UserError(PARTIAL_DUMP.problem, { advice: PARTIAL_DUMP.fix });
  return files.control;
}
