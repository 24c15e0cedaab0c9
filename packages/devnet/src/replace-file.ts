import { renameSync, rmSync, writeFileSync } from "node:fs";

/** Writes a file atomically, replacing any existing one. */
export function replaceFile(path: string, content: string | Uint8Array, mode = 0o644): void {
  const next = `${path}.next`;
  try {
    writeFileSync(next, content, { mode, flush: true });
    renameSync(next, path);
  } finally {
    rmSync(next, { force: true });
  }
}
