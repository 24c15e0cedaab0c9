import { existsSync, mkdirSync, rmSync } from "node:fs";
import { renameWithRetrySync } from "@mobilecoin-ts/runtime/internal/rename";

/** Calls `generate` to fill `folder`, unless an earlier run completed it. Returns `folder`. */
export async function generateOnce(
  folder: string,
  generate: (partial: string) => Promise<void>,
): Promise<string> {
  if (existsSync(folder)) return folder;
  const partial = `${folder}.partial`;
  rmSync(partial, { recursive: true, force: true });
  mkdirSync(partial, { recursive: true });
  process.stderr.write(`generating ${folder} ...\n`);
  await generate(partial);
  renameWithRetrySync(partial, folder);
  return folder;
}
