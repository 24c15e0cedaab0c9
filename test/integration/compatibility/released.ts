/** Locates the recorded interfaces and data of earlier releases. See ../releases/README.md. */
import { execFileSync } from "node:child_process";
import {
  existsSync,
  mkdtempDisposableSync,
  readdirSync,
  readFileSync,
  statSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { basename, join } from "node:path";
import { gunzipSync, zstdDecompressSync } from "node:zlib";
import { describe } from "vitest";
import { findRelease, RELEASES } from "../../../scripts/release/releases.ts";
import { type Expected, expectedSchema } from "../record-release/expected.ts";

const COMMITTED = join(import.meta.dirname, "../releases");
const DEFAULT_EXTERNAL = join(import.meta.dirname, "../../../../shared/released");

/** With the default of 16 KB, decompressing an archive of 40 MB takes thousands of calls. */
const ARCHIVE_CHUNK_BYTES = 2 ** 24;

/** The directory of the latest release, which alone has recorded programs and interfaces. */
export const PREVIOUS_RELEASE = join(COMMITTED, RELEASES.at(-1)?.version ?? "");

const isDirectory = (path: string): boolean => existsSync(path) && statSync(path).isDirectory();

/**
 * Returns the directory of each release by name: the committed releases, and any others in `external`.
 *
 * @throws Error if `external` is specified but is not a directory, or has no releases.
 */
export function listReleases(external = process.env.MOBILECOIN_RELEASED): ReadonlyMap<string, string> {
  if (external && !isDirectory(external)) {
    throw new Error(
      `MOBILECOIN_RELEASED is set to ${external}, which is not a directory; correct the path, or unset the variable`,
    );
  }
  const releases = new Map(RELEASES.map(({ version }) => [version, join(COMMITTED, version)]));
  const parent = external || DEFAULT_EXTERNAL;
  const names = (isDirectory(parent) ? readdirSync(parent) : []).filter(
    (name) => !name.startsWith(".") && isDirectory(join(parent, name)),
  );
  if (external && names.length === 0) {
    throw new Error(
      `MOBILECOIN_RELEASED is set to ${external}, which has no releases; set it to a directory with one subdirectory per release`,
    );
  }
  for (const name of names) {
    if (findRelease(name) === undefined) releases.set(name, join(parent, name));
  }
  return releases;
}

/**
 * Defines a suite for each release that has a file whose name starts with `file`, and that `isIncluded` accepts. Throws
 * if there is no such release.
 */
export function describeReleases(
  subject: string,
  define: (directory: string) => void,
  file = "",
  isIncluded = (_directory: string) => true,
): void {
  const releases = [...listReleases()].filter(
    ([, directory]) => readdirSync(directory).some((name) => name.startsWith(file)) && isIncluded(directory),
  );
  if (releases.length === 0) throw new Error(`no release in ${COMMITTED} has the file ${file}`);
  for (const [name, directory] of releases)
    describe(`${subject} of release ${name}`, () => define(directory));
}

/** Extracts a release's archive, such as `wallet-data.tar`, which is stored with the suffix `.zst` or `.gz`. */
export function extractArchive(release: string, archive: string, target: string): void {
  execFileSync("tar", ["-xf", "-"], { input: readArchive(release, archive), cwd: target });
}

/** Returns the paths in a release's archive. */
export function listArchive(release: string, archive: string): readonly string[] {
  return execFileSync("tar", ["-tf", "-"], { input: readArchive(release, archive), encoding: "utf8" }).split(
    "\n",
  );
}

export function readCompressedJson(release: string, file: string): unknown {
  return JSON.parse(zstdDecompressSync(readFileSync(join(release, file))).toString());
}

/** Returns the description of the stores in a release's `wallet-data` archive. */
export function readExpected(release: string): Expected {
  const archive = "wallet-data.tar";
  using directory = mkdtempDisposableSync(join(tmpdir(), "released-"));
  // The tar program skips over the contents of a file, but would have to read all of a pipe.
  const file = join(directory.path, archive);
  writeFileSync(file, readArchive(release, archive));
  const tar = (...words: string[]) => execFileSync("tar", ["-f", file, ...words], { encoding: "utf8" });
  const path = tar("-t")
    .split("\n")
    .find((name) => basename(name) === "expected.json");
  if (path === undefined) throw new Error(`${archive} in ${release} has no expected.json`);
  const json = tar("-xO", path);
  return expectedSchema.parse(JSON.parse(json));
}

function readArchive(release: string, archive: string): Uint8Array {
  const path = join(release, archive);
  return existsSync(`${path}.zst`)
    ? zstdDecompressSync(readFileSync(`${path}.zst`), { chunkSize: ARCHIVE_CHUNK_BYTES })
    : gunzipSync(readFileSync(`${path}.gz`));
}
