import { mkdir, open, rename, rm, writeFile } from "node:fs/promises";
import { dirname } from "node:path";

/**
 * Creates or replaces a file atomically, so that readers never see a partial file. It syncs before and after the rename,
 * so if a file survives a power failure, so do all files written before it. Missing directories are created.
 *
 * @param content The bytes, or their parts in order. Parts are written as they arrive.
 * @throws The system's error, or any error from `content`. The partial file is removed.
 */
export async function writeFileAtomically(
  path: string,
  content: Uint8Array | AsyncIterable<Uint8Array>,
): Promise<void> {
  const temporary = `${path}.part`;
  await mkdir(dirname(path), { recursive: true });
  try {
    await writeFile(temporary, content, { flush: true });
    await rename(temporary, path);
  } catch (error) {
    await rm(temporary, { force: true }).catch(() => undefined);
    throw error;
  }
  await syncDirectory(dirname(path));
}

/** Makes the renames in a directory durable. @throws The system's error. */
export async function syncDirectory(path: string): Promise<void> {
  // Windows cannot open directories, but it journals renames automatically.
  if (process.platform === "win32") return;
  await using directory = await open(path, "r");
  await directory.sync();
}
