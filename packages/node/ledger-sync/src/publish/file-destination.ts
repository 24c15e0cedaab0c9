import { access, readFile } from "node:fs/promises";
import { join } from "node:path";
import { writeFileAtomically } from "@mobilecoin-ts/runtime/files";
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
      } catch (cause) {
        if (isMissing(cause)) return false;
        throw failed(join(directory, path), "read", cause);
      }
    },
    read: async (path) => {
      try {
        return new Uint8Array(await readFile(join(directory, path)));
      } catch (cause) {
        if (isMissing(cause)) return undefined;
        throw failed(join(directory, path), "read", cause);
      }
    },
    write: (path, bytes) => writeDestinationFile(join(directory, path), bytes),
    writeParts: (path, parts) => writeDestinationFile(join(directory, path), parts),
  };
}

/** Writes a file atomically. @throws LedgerSyncError `DestinationWrite` */
export async function writeDestinationFile(
  path: string,
  content: Uint8Array | AsyncIterable<Uint8Array>,
): Promise<void> {
  try {
    await writeFileAtomically(path, content);
  } catch (cause) {
    throw failed(path, "written", cause);
  }
}

function isMissing(error: unknown): boolean {
  return error instanceof Error && "code" in error && error.code === "ENOENT";
}

function failed(path: string, what: string, cause: unknown): LedgerSyncError<"distribution"> {
  const text = `${path} cannot be ${what}; check the directory's permissions and free space`;
  return new LedgerSyncError("distribution", "DestinationWrite", text, { cause, data: { file: path } });
}
