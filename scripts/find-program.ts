import { existsSync } from "node:fs";
import { delimiter, join } from "node:path";

/** Returns the path in the environment variable `variable`, or else the first of `names` that is in `PATH`. */
export function findProgram(variable: string, names: readonly string[]): string | undefined {
  return (
    process.env[variable] ||
    ["/usr/bin", ...(process.env.PATH ?? "").split(delimiter)]
      .flatMap((directory) => names.map((name) => join(directory, name)))
      .find((path) => existsSync(path))
  );
}

/**
 * Returns the path of a Chromium executable, or undefined if none is found. The headless shell is preferred, because the
 * full browser also renders its own toolbar for every window, which takes seconds of CPU time.
 */
export function findChromium(): string | undefined {
  return findProgram("CHROMIUM_PATH", [
    "chromium-headless-shell",
    "chromium",
    "chromium-browser",
    "google-chrome",
  ]);
}
