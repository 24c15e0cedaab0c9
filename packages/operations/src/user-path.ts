import { homedir } from "node:os";
import { isAbsolute, join, resolve, sep } from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";

const FILE_URL = /^file:\/\//i;
const SERVER_URL = /^(?!file:)[a-z][a-z0-9+.-]+:\/\//i;

/**
 * Resolves a user-supplied location to an absolute path. Accepts paths relative to the working directory, a leading `~`
 * (which shells do not expand in `--option=~/file`), and `file:` URLs. All other characters are literal, including `#`,
 * `%` and `?`. Server URLs are returned unchanged.
 *
 * @throws TypeError if a `file:` URL refers to another host. On Windows, such a URL names a network share.
 */
export function userPath(text: string): string {
  return resolveUserPath(text, ".");
}

/** Resolves a location like `userPath`, for a process whose working directory is `directory`. */
export function resolveUserPath(text: string, directory: string): string {
  if (SERVER_URL.test(text)) return text;
  if (FILE_URL.test(text)) return fileURLToPath(plainFileUrl(text));
  const isInHome = text === "~" || text.startsWith("~/") || text.startsWith(`~${sep}`);
  return isInHome ? join(homedir(), text.slice(1)) : resolve(directory, text);
}

/** Converts an archive location to a URL. Accepts a directory path, a `file:` URL, or an HTTP or S3 URL. */
export function archiveUrl(text: string): string {
  const location = userPath(text);
  return isAbsolute(location) ? pathToFileURL(`${location}/`).href : location;
}

/**
 * Escapes `?`, `#` and any `%` that does not start an escape sequence. A file URL has no query or fragment, so these
 * characters must be part of the path.
 */
function plainFileUrl(text: string): string {
  return text
    .replace(/%(?![0-9a-f]{2})/gi, "%25")
    .replaceAll("?", "%3F")
    .replaceAll("#", "%23");
}
