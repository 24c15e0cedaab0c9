import { fileURLToPath } from "node:url";
import { bytesToHex } from "@mobilecoin-ts/crypto";
import { readTextFile } from "@mobilecoin-ts/documents/files";
import { UserError } from "@mobilecoin-ts/operations";
import { PROGRAM_NAMES, programNamed } from "@mobilecoin-ts/operations/enclaves/programs";
import { z } from "zod";

/** The committed lock file. Do not move it: the Fog playbook reads it from installed releases by its published path. */
export const SOURCE_LOCK_FILE = fileURLToPath(new URL("./enclaves.lock.json", import.meta.url));

const hash = z.string().regex(/^[0-9a-f]{64}$/);
const hashes = z.record(z.string(), hash);
const bundleSchema = z.object({ securityVersion: z.int(), sha256: hash, packages: hashes });

const sourceLockSchema = z.object({
  node: z.object({ version: z.string(), sha256: hash }),
  bundles: z.record(z.string(), bundleSchema),
});

const sgxLockSchema = z.object({
  format: z.literal(1),
  program: z.enum(PROGRAM_NAMES),
  mrEnclave: hash,
  files: hashes,
  settings: z.record(z.string(), z.string()),
});

/** The inputs that follow from the repository alone: the bundles, and the pinned Node.js for x86-64 Linux. */
export type SourceLock = z.infer<typeof sourceLockSchema>;
/** One enclave's MRENCLAVE and all of its inputs, including those from the SGX image. */
export type SgxLock = z.infer<typeof sgxLockSchema>;
type LockedBundle = z.infer<typeof bundleSchema>;

export const readSourceLock = (): SourceLock =>
  readLock(SOURCE_LOCK_FILE, sourceLockSchema, "npm run generate");

export const readSgxLock = (file: string): SgxLock =>
  readLock(file, sgxLockSchema, "mobilecoin enclave lock");

function readLock<Lock>(file: string, schema: z.ZodType<Lock>, command: string): Lock {
  const advice = `create it with: ${command}`;
  try {
    return schema.parse(JSON.parse(readTextFile(file)));
  } catch (cause) {
    if (!(cause instanceof z.ZodError))
      throw new UserError(`cannot read the lock file ${file}`, { cause, advice });
    const fields = cause.issues.map(({ path }) => path.join(".") || "top-level object").join(", ");
    throw new UserError(`${file} is not a valid lock file; missing or invalid: ${fields}`, { advice });
  }
}

/** Bundles a program in `directory`, and returns its entry for the source lock. */
export async function describeBundle(name: string, directory?: string): Promise<LockedBundle> {
  const program = await programNamed(name);
  return {
    securityVersion: (await program.identity(directory)).securityVersion,
    sha256: bytesToHex((await program.bundle(directory)).sha256),
    packages: Object.fromEntries((await program.packages()).map(({ name, sha256 }) => [name, sha256])),
  };
}
