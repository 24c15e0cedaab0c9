import { isAbsolute, join, relative, resolve, sep } from "node:path";
import { EXTERNAL } from "./archive.ts";

/** Returns whether a path is a directory or is below it. */
export function isWithin(directory: string, path: string): boolean {
  const name = relative(directory, path);
  return !isAbsolute(name) && name.split(sep)[0] !== "..";
}

/** Returns the name under which an archive stores an absolute path. */
export function nameEntry(directory: string, path: string): string {
  const segments = isWithin(directory, path) ? [relative(directory, path)] : [EXTERNAL, path];
  return segments
    .flatMap((segment) => segment.split(sep))
    .filter((segment) => segment !== "")
    .join("/");
}

export function isExternal(name: string): boolean {
  return name.split("/")[0] === EXTERNAL;
}

/** Returns the absolute path to which an entry is restored. */
export function locateEntry(directory: string, name: string): string {
  return isExternal(name) ? resolve("/", name.slice(EXTERNAL.length + 1)) : join(directory, name);
}
