import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { gunzipSync } from "node:zlib";

/** Returns the URL of one of the sources in the fixtures. */
export function fixtureSource(node: number): string {
  return `https://archive.example/node${String(node).padStart(2, "0")}/`;
}

/**
 * Writes a watcher database that the reference's code created, in one of its format versions. Sources 0 and 1 are
 * configured and have signed block 1. Source `n` signs block `b` at 1,700,000,030 + 100 `b` − `n` seconds.
 *
 * - Version 20210121 adds an IAS report for source 0.
 * - Version 20210127 has 24 signatures for block 1, which need a multi-page tree; two for block 2, which are embedded
 *   in one page; one for block 3; and none for block 4. It also has the full blocks 1 to 3 of source 0, DCAP evidence
 *   for source 1, and a record that source 2 had no evidence.
 */
export function writeReferenceWatcherDb(directory: string, version = 20_210_127): void {
  mkdirSync(directory, { recursive: true });
  const file = readFileSync(new URL(`./watcher-${version}.mdb.gz`, import.meta.url));
  writeFileSync(join(directory, "data.mdb"), gunzipSync(file));
}
