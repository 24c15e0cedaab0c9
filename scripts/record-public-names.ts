/** Updates the checked-in list of public names, unless a released name is missing. See docs/internals/releasing.md. */
import { execFileSync } from "node:child_process";
import { globSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { zstdDecompressSync } from "node:zlib";
import {
  findLostNames,
  listDeclaredEntries,
  listPublicEntries,
  listPublicNames,
  PUBLIC_NAMES_FILE,
} from "./release/public-names.ts";
import { createScratchDirectory, openTypeProgram } from "./release/type-program.ts";

const root = join(import.meta.dirname, "..");

using scratch = createScratchDirectory(root);
const released = extractLatestDeclarations(scratch.path);
const entries = listPublicEntries(root);
using program = openTypeProgram(root, [...released.values(), ...entries.values()]);
const lost = findLostNames(program, released, entries);
if (lost.length > 0) {
  process.stderr.write(
    `${lost.join("\n")}\nA released name must be kept permanently. Export it again, and mark it @deprecated if it has a replacement.\n`,
  );
  process.exitCode = 1;
} else {
  const names = listPublicNames(program, entries);
  writeFileSync(join(root, PUBLIC_NAMES_FILE), `${names.join("\n")}\n`);
  process.stdout.write(`Wrote ${names.length} names to ${PUBLIC_NAMES_FILE}.\n`);
}

/** Returns the entry points of the latest recorded release, which has the names of all earlier ones. */
function extractLatestDeclarations(directory: string): ReadonlyMap<string, string> {
  const pattern = "integration/releases/*/declarations.tar.zst";
  const archive = globSync(pattern, { cwd: root })
    .sort(new Intl.Collator("en", { numeric: true }).compare)
    .at(-1);
  if (archive === undefined) throw new Error(`expected a file that matches ${pattern}, found none`);
  execFileSync("tar", ["-xf", "-"], {
    input: zstdDecompressSync(readFileSync(join(root, archive))),
    cwd: directory,
  });
  return listDeclaredEntries(directory);
}
