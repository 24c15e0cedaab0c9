/** Runs before each bundled program. Node.js executes cached code, so no other user may be able to replace it. */
import { mkdirSync, realpathSync, statSync } from "node:fs";
import { enableCompileCache } from "node:module";
import { homedir } from "node:os";
import { dirname, isAbsolute, join } from "node:path";

const WRITABLE_BY_OTHERS = 0o022;
const ACCESSIBLE_TO_OTHERS = 0o077;
/** In a sticky directory, such as /tmp, users cannot replace each other's entries. */
const STICKY = 0o1000;

/**
 * Enables Node.js's compile cache in the user's cache directory, unless that is unsafe or the user has configured the
 * cache. It affects only the calling thread and sets no environment variable, so enclaves never use the cache.
 */
export function enablePrivateCompileCache(): void {
  const { NODE_COMPILE_CACHE, NODE_DISABLE_COMPILE_CACHE } = process.env;
  if (NODE_COMPILE_CACHE || NODE_DISABLE_COMPILE_CACHE) return;
  try {
    // The user's cache directory is never created, because a server's home is often its data volume.
    const path = join(resolveProtected(findUserCacheDirectory()), "mobilecoin-ts");
    mkdirSync(path, { recursive: true, mode: 0o700 });
    const directory = resolveProtected(path);
    if (process.platform !== "win32" && (statSync(directory).mode & ACCESSIBLE_TO_OTHERS) !== 0) return;
    enableCompileCache(directory);
  } catch {
    // The directory is missing, unsafe or read-only. The program only starts more slowly.
  }
}

function findUserCacheDirectory(): string {
  const { XDG_CACHE_HOME = "" } = process.env;
  if (process.platform === "win32") return join(homedir(), "AppData/Local");
  if (isAbsolute(XDG_CACHE_HOME)) return XDG_CACHE_HOME;
  return join(homedir(), process.platform === "darwin" ? "Library/Caches" : ".cache");
}

/** Returns a directory's real path. Throws if a user other than root could replace it or one of its ancestors. */
function resolveProtected(path: string): string {
  const real = realpathSync(path);
  // Windows has no permission bits. It restricts a user's profile to that user.
  if (process.geteuid === undefined) return real;
  for (let directory = real; ; directory = dirname(directory)) {
    const { uid, mode } = statSync(directory);
    if (uid !== 0 && uid !== process.geteuid()) throw new Error(`${directory} belongs to another user`);
    if ((mode & WRITABLE_BY_OTHERS) !== 0 && (mode & STICKY) === 0)
      throw new Error(`other users can write to ${directory}`);
    if (directory === dirname(directory)) return real;
  }
}
