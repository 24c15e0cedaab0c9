import { constants, copyFileSync, existsSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";

/** A folder for copies of another program's files, which only this user can read and which is gone with `dispose`. */
export class PrivateCopy implements Disposable {
  readonly folder = mkdtempSync(join(tmpdir(), "mobilecoin-take-over-"));

  /** Copies a file, where there is one; gives the path of the copy. */
  add(source: string, name: string): string {
    const path = join(this.folder, name);
    if (existsSync(source)) copyFileSync(source, path, constants.COPYFILE_FICLONE);
    return path;
  }

  [Symbol.dispose](): void {
    rmSync(this.folder, { recursive: true, force: true });
  }
}
