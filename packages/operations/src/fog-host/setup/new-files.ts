import { mkdirSync } from "node:fs";
import { dirname } from "node:path";
import { writeFileAtomicallySync } from "@mobilecoin-ts/runtime/files";

export type NewFile = readonly [path: string, contents: string];

/** Creates private files durably and in order. Existing files are kept. */
export function createFiles(files: readonly NewFile[]): void {
  for (const [path, contents] of files) {
    mkdirSync(dirname(path), { recursive: true, mode: 0o700 });
    writeFileAtomicallySync(path, contents, { secret: true, exclusive: true });
  }
}
