import { isAbsolute } from "node:path";
import { pathToFileURL } from "node:url";
import { userPath } from "../core/user-path.ts";

/** Converts an archive location to a URL. Accepts a directory path, a `file:` URL, or an HTTP or S3 URL. */
export function archiveUrl(text: string): string {
  const location = userPath(text);
  return isAbsolute(location) ? pathToFileURL(`${location}/`).href : location;
}
