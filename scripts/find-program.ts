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

/** Returns the path of a Chromium executable, or undefined if none is found. */
export function findChromium(): string | undefined {
  return findProgram("CHROMIUM_PATH", ["chromium", "chromium-browser", "google-chrome"]);
}
