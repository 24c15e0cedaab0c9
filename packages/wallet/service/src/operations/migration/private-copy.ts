import { chmodSync, constants, copyFileSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { pathExists } from "@mobilecoin-ts/runtime/files";

/**
 * A temporary directory for copies of database files. Only the current user can read the directory, and it is deleted
 * on disposal.
 */
export class PrivateCopy implements Disposable {
  readonly directory = mkdtempSync(join(tmpdir(), "mobilecoin-take-over-"));

  /** Copies a file if it exists. The copy is writable even if the original is not. */
  add(source: string, name: string): void {
    if (!pathExists(source)) return;
    const path = join(this.directory, name);
    copyFileSync(source, path, constants.COPYFILE_FICLONE);
    chmodSync(path, 0o600);
  }

  [Symbol.dispose](): void {
    rmSync(this.directory, { recursive: true, force: true });
  }
}
