import { access, mkdir, open, readFile, rename, writeFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import { LedgerSyncError } from "../error.ts";
import type { ArchiveDestination } from "./archive-destination.ts";

/**
 * Returns a destination that writes to a directory. Writes are atomic, and if a file survives a power failure, so do
 * all earlier files.
 */
export function fileDestination(directory: string): ArchiveDestination {
  return {
    name: directory,
    exists: async (path) => {
      try {
        await access(join(directory, path));
        return true;
      } catch {
        return false;
      }
    },
    read: async (path) => {
      try {
        return new Uint8Array(await readFile(join(directory, path)));
      } catch (cause) {
        if (cause instanceof Error && "code" in cause && cause.code === "ENOENT") return undefined;
        throw failed(join(directory, path), "read", cause);
      }
    },
    write: (path, bytes) => writeFileAtomically(join(directory, path), bytes),
  };
}

/** Writes a file atomically by syncing a temporary file and renaming it. @throws LedgerSyncError `DestinationWrite` */
export async function writeFileAtomically(path: string, bytes: Uint8Array): Promise<void> {
  const temporary = `${path}.part`;
  try {
    await mkdir(dirname(path), { recursive: true });
    await writeFile(temporary, bytes, { flush: true });
    await rename(temporary, path);
    // Windows cannot open directories, but it journals renames automatically.
    if (process.platform === "win32") return;
    await using handle = await open(dirname(path), "r");
    await handle.sync();
  } catch (cause) {
    throw failed(path, "written", cause);
  }
}

function failed(path: string, what: string, cause: unknown): LedgerSyncError<"distribution"> {
  const text = `${path} cannot be ${what}; check the directory's permissions and free space`;
  return new LedgerSyncError("distribution", "DestinationWrite", text, { cause, data: { file: path } });
}
