import { readFileSync, statSync } from "node:fs";
import { pathExists, writeFileAtomicallySync } from "@mobilecoin-ts/runtime/files";
import { EnclaveError } from "../error.ts";

/** The maximum size of a sealed key, in bytes. */
const MAX_LENGTH = 64 * 1024;

/** A file that persists an enclave's sealed key between runs. Only the same enclave can unseal its contents. */
export class SealedKeyFile {
  readonly path: string;

  constructor(path: string) {
    this.path = path;
  }

  /**
   * Returns the stored sealed key, or undefined on the first run. Throws if the file cannot be examined or read.
   *
   * @throws EnclaveError `Unseal` if the file is too large to be a sealed key. This keeps an unrelated file from being
   * overwritten.
   */
  read(): Uint8Array | undefined {
    if (!pathExists(this.path)) return undefined;
    if (statSync(this.path).size > MAX_LENGTH) {
      throw new EnclaveError("Unseal", `${this.path} does not contain a sealed key: specify another file`);
    }
    const bytes = new Uint8Array(readFileSync(this.path));
    return bytes.length === 0 ? undefined : bytes;
  }

  /** Replaces the file's contents atomically. */
  write(sealed: Uint8Array): void {
    writeFileAtomicallySync(this.path, sealed, { secret: true });
  }
}
