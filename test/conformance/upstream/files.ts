/** Reads the upstream files. They are only ever data: nothing imports or evaluates them. */
import { createHash } from "node:crypto";
import { existsSync, readFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { SOURCES, type Source } from "./sources.ts";

/** The variable that names a directory with the files, which replaces the download. */
export const DIRECTORY_VARIABLE = "MOBILECOIN_UPSTREAM";

export const DOWNLOAD_DIRECTORY = resolve(import.meta.dirname, "../../../.state/upstream");

type Repository = keyof typeof SOURCES;
type Path<Name extends Repository> = keyof (typeof SOURCES)[Name]["files"] & string;

/** Returns the directory that replaces the download, if there is one. */
export function findSuppliedDirectory(): string | undefined {
  const directory = process.env[DIRECTORY_VARIABLE];
  // npm runs scripts in the repository's root, and stores the user's directory in INIT_CWD.
  return directory ? resolve(process.env.INIT_CWD ?? "", directory) : undefined;
}

/** Returns a file's bytes. Throws if it is missing or has another hash. */
export function readUpstream<Name extends Repository>(repository: Name, path: Path<Name>): Uint8Array {
  const { files }: Source = SOURCES[repository];
  const file = join(findSuppliedDirectory() ?? DOWNLOAD_DIRECTORY, repository, path);
  const bytes = readIfExists(file);
  const problem = findProblem(file, bytes, files[path]);
  if (bytes === undefined || problem !== undefined) throw new Error(problem);
  return bytes;
}

export function readUpstreamText<Name extends Repository>(repository: Name, path: Path<Name>): string {
  return new TextDecoder().decode(readUpstream(repository, path));
}

export function readIfExists(file: string): Uint8Array | undefined {
  return existsSync(file) ? new Uint8Array(readFileSync(file)) : undefined;
}

/** Returns the reason why some bytes are not the pinned file, or undefined if they are. */
export function findProblem(
  name: string,
  bytes: Uint8Array | undefined,
  expected: string | undefined,
): string | undefined {
  if (bytes === undefined) return `${name} is missing`;
  const actual = createHash("sha256").update(bytes).digest("hex");
  return actual === expected ? undefined : `${name}: expected the SHA-256 ${expected}, got ${actual}`;
}
