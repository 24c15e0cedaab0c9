import { mkdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { systemRandom } from "@mobilecoin-ts/curve";
import { pathExists, writeFileAtomicallySync } from "@mobilecoin-ts/runtime/files";
import { EnclaveError } from "../error.ts";

const LENGTH = 32;
const FILE = "seal-root";

/**
 * Returns the key that simulates the CPU's sealing key on this machine. The key file is created on first use and is
 * readable only by its owner. Anyone who has the key can unseal the data that simulated enclaves sealed on this
 * machine.
 *
 * @throws EnclaveError `StartFailed` if the existing file is not a valid seal root.
 */
export function loadOrCreateSealRoot(directory: string): Uint8Array {
  const file = join(directory, FILE);
  if (!pathExists(file)) {
    mkdirSync(directory, { recursive: true, mode: 0o700 });
    // If two processes race, both use the file that was created first.
    writeFileAtomicallySync(file, systemRandom(LENGTH), { secret: true, exclusive: true });
  }
  const root = readSealRoot(directory);
  if (root === undefined) {
    throw new EnclaveError(
      "StartFailed",
      `${file} is not a valid seal root; restore it, or remove it and everything that was sealed with it`,
    );
  }
  return root;
}

/** Returns the key in a directory, or undefined if its file is missing or is not a valid seal root. */
export function readSealRoot(directory: string): Uint8Array | undefined {
  const file = join(directory, FILE);
  const root = pathExists(file) ? new Uint8Array(readFileSync(file)) : undefined;
  return root?.length === LENGTH ? root : undefined;
}
