import { createHash } from "node:crypto";
import { readFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join, resolve } from "node:path";
import { writeFileAtomicallySync } from "@mobilecoin-ts/runtime/files";
import { version } from "esbuild";
import { compileProgram } from "./compile-program.ts";
import { ensurePrivateDirectory } from "./private-directory.ts";

/** A trusted program bundled into one file. A simulated enclave's measurement is derived from the file's hash. */
export interface EnclaveBundle {
  /** The path of the file. */
  readonly file: string;
  /** The SHA-256 hash of the file (32 bytes). */
  readonly sha256: Uint8Array;
}

/** The cache record version. Increment it whenever the bundling method changes, to invalidate older records. */
const RECORD_FORMAT = 3;

/** The files that affect import resolution if they are in any ancestor directory of a source file. */
const RESOLUTION_FILES = ["package.json", "tsconfig.json", "node_modules/.package-lock.json"];

export interface BundleOptions {
  /**
   * The directory in which to cache bundles. It must not be writable by other users. Defaults to a per-user directory
   * in the system's temporary directory.
   */
  readonly folder?: string;
}

/** The inputs of a bundle: the hex SHA-256 hash of each file, or null for a file that did not exist. */
interface BundleRecord {
  readonly bundle: string;
  readonly inputs: Readonly<Record<string, string | null>>;
}

/**
 * Bundles a trusted program with all of its imports. The same sources produce the same bytes, and therefore the same
 * measurement, regardless of their location and comments. If the sources are unchanged, the cached bundle is returned
 * after its hash is verified. A program that is already a bundle, as in the published packages, is left unchanged.
 *
 * @param entry The path of the program's main file.
 * @throws EnclaveError `Bundle` if bundling fails or the cache directory is unsafe.
 */
export async function bundleEnclave(entry: string, options: BundleOptions = {}): Promise<EnclaveBundle> {
  const main = resolve(entry);
  const directory = options.folder ?? join(tmpdir(), `mobilecoin-enclaves-${process.getuid?.() ?? 0}`);
  ensurePrivateDirectory(directory);
  const record = join(directory, `${hashOf(new TextEncoder().encode(main))}.json`);
  const known = bundleOfRecord(directory, readRecord(record));
  if (known !== undefined) return known;

  const { code, sources } = await compileProgram(main);
  const bundle = hashOf(code);
  const file = fileOf(directory, bundle);
  writeFileAtomicallySync(file, code, { secret: true });
  const inputs = Object.fromEntries(inputFiles(sources).map((path) => [path, hashOfFile(path)]));
  writeFileAtomicallySync(record, JSON.stringify({ key: recordKey(), bundle, inputs }), { secret: true });
  return { file, sha256: bytesOf(bundle) };
}

const recordKey = (): string => `${RECORD_FORMAT} esbuild ${version}`;

const fileOf = (directory: string, bundle: string): string => join(directory, `${bundle}.mjs`);

const bytesOf = (hex: string): Uint8Array => Uint8Array.from(Buffer.from(hex, "hex"));

function hashOf(bytes: Uint8Array): string {
  return createHash("sha256").update(bytes).digest("hex");
}

function hashOfFile(path: string): string | null {
  try {
    return hashOf(readFileSync(path));
  } catch {
    return null;
  }
}

/** Returns the cached bundle if none of its files have changed, or undefined if it must be rebuilt. */
function bundleOfRecord(directory: string, record: BundleRecord | undefined): EnclaveBundle | undefined {
  if (record === undefined) return undefined;
  const { bundle, inputs } = record;
  if (Object.entries(inputs).some(([path, hash]) => hashOfFile(path) !== hash)) return undefined;
  const file = fileOf(directory, bundle);
  return hashOfFile(file) === bundle ? { file, sha256: bytesOf(bundle) } : undefined;
}

function readRecord(path: string): BundleRecord | undefined {
  try {
    const read: unknown = JSON.parse(readFileSync(path, "utf8"));
    if (typeof read !== "object" || read === null) return undefined;
    if (!("key" in read && "bundle" in read && "inputs" in read) || read.key !== recordKey())
      return undefined;
    const { bundle, inputs } = read;
    if (typeof bundle !== "string" || typeof inputs !== "object" || inputs === null) return undefined;
    return { bundle, inputs: Object.fromEntries(Object.entries(inputs)) };
  } catch {
    return undefined;
  }
}

/** Returns the source files and the files that affect how their imports are resolved. */
function inputFiles(sources: readonly string[]): string[] {
  const directories = new Set<string>();
  for (const source of sources) {
    for (let directory = dirname(source); !directories.has(directory); directory = dirname(directory))
      directories.add(directory);
  }
  const resolution = [...directories].flatMap((directory) =>
    RESOLUTION_FILES.map((name) => join(directory, name)),
  );
  return [...sources, ...resolution];
}
