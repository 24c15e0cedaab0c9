import { existsSync, statSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { CliError } from "../../core/cli-error.ts";

/**
 * Returns the directory of the optional file of main network blocks: `MOBILECOIN_VECTORS`, or `../shared/vectors` next to
 * the checkout. Returns undefined if the variable is unset or empty and the default directory does not exist.
 *
 * @throws CliError if `MOBILECOIN_VECTORS` is not a directory.
 */
export function findVectorsDirectory(): string | undefined {
  const configured = process.env.MOBILECOIN_VECTORS ?? "";
  if (configured === "") {
    const adjacent = fileURLToPath(new URL("../../../../../../shared/vectors", import.meta.url));
    return isDirectory(adjacent) ? adjacent : undefined;
  }
  if (isDirectory(configured)) return configured;
  throw new CliError(
    `MOBILECOIN_VECTORS is set to ${configured}, which is not a directory: set it to the test vector directory, or unset it`,
  );
}

function isDirectory(path: string): boolean {
  return existsSync(path) && statSync(path).isDirectory();
}
