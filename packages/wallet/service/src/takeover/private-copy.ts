import { constants, copyFileSync, existsSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";

/**
 * A temporary directory for copies of database files. Only the current user can read the directory, and it is deleted
 * on disposal.
 */
export class PrivateCopy implements Disposable {
  readonly directory = mkdtempSync(join(tmpdir(), "mobilecoin-take-over-"));

  /** Copies a file if it exists, and returns the path of the copy. */
  add(source: string, name: string): string {
    const path = join(this.directory, name);
    if (existsSync(source)) copyFileSync(source, path, constants.COPYFILE_FICLONE);
    return path;
  }

  [Symbol.dispose](): void {
    rmSync(this.directory, { recursive: true, force: true });
  }
}
