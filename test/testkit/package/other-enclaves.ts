import { execFileSync } from "node:child_process";
import { createHash } from "node:crypto";
import { appendFileSync, mkdtempDisposableSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";

const LOCK_FILE = "package/lib/cli/commands/enclave/enclaves.lock.json";

/** Writes a copy of a packed release whose three Fog enclaves have other measurements, and returns its path. */
export function packWithOtherEnclaves(tarball: string, directory: string): string {
  using unpacked = mkdtempDisposableSync(join(directory, "other-enclaves-"));
  const cwd = unpacked.path;
  execFileSync("tar", ["-xzf", tarball], { cwd });

  let lock = readFileSync(join(cwd, LOCK_FILE), "utf8");
  for (const program of ["fog-ingest", "fog-view", "fog-ledger"]) {
    const bundle = join(cwd, "package/lib", program, "enclave/main.js");
    const hashBundle = () => createHash("sha256").update(readFileSync(bundle)).digest("hex");
    const before = hashBundle();
    if (!lock.includes(before)) throw new Error(`${LOCK_FILE} does not list the bundle of ${program}`);
    appendFileSync(bundle, "// Another release.\n");
    lock = lock.replace(before, hashBundle());
  }
  writeFileSync(join(cwd, LOCK_FILE), lock);

  const copy = join(directory, "other-enclaves.tgz");
  execFileSync("tar", ["-czf", copy, "package"], { cwd });
  return copy;
}
