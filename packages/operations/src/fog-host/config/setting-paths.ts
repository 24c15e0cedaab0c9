import { resolve } from "node:path";
import { resolveUserPath } from "../../user-path.ts";
import { type Setting, SettingError } from "./fog-toml.ts";

/** Returns the absolute path that a setting means: the same as in a flag, but relative to `directory`. @throws SettingError */
export function resolvePath(setting: Setting, text: string, directory: string): string {
  return resolve(directory, resolveLocation(setting, text, directory));
}

/** Returns a path as `resolvePath` does, or a server's URL unchanged. @throws SettingError */
export function resolveLocation(setting: Setting, text: string, directory: string): string {
  try {
    return resolveUserPath(text, directory);
  } catch (error) {
    if (!(error instanceof TypeError || error instanceof URIError)) throw error;
    throw new SettingError(
      setting,
      'has an invalid file URL; use a path, or a URL such as "file:///srv/fog"',
    );
  }
}
