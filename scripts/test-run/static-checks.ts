import { join } from "node:path";
import { checkDirectories } from "../checks/directories.ts";
import { checkDirectoryLayers } from "../checks/directory-layers.ts";
import { checkEnclaveImports } from "../checks/enclave-imports.ts";
import { checkImportCycles } from "../checks/import-cycles.ts";
import { checkLayers } from "../checks/layers.ts";
import { checkTiers } from "../checks/tiers.ts";
import { runTool } from "./run-tool.ts";
import { checkTypes } from "./type-check.ts";

const root = join(import.meta.dirname, "../..");

/** Checks by name. Each returns its problems, or an empty string if there are none. */
export type Checks = Readonly<Record<string, () => string | Promise<string>>>;

/** More paths than this may exceed the limit of a command line on Windows. */
const MAX_LINTED_FILES = 200;

/** The checks of the static tier. */
export const STATIC_CHECKS: Checks = {
  "type check": () => checkTypes(root),
  "lint and format": () => lint(root, ["."]),
  layering: () => [...checkLayers(root), ...checkDirectoryLayers(root), ...checkDirectories(root)].join("\n"),
  "import cycles": () => checkImportCycles(root).join("\n"),
  "enclave imports": () => checkEnclaveImports(root).join("\n"),
  tiers: () => checkTiers(root).join("\n"),
};

/** The checks that run next to the slow tier's test files. */
export const SLOW_CHECKS: Checks = { "unused code": () => runTool(root, "knip/bin/knip.js", []) };

/** Returns the static checks, with lint limited to the modified files unless the linter's configuration has changed. */
export function createChangedChecks(directory: string, modified: readonly string[]): Checks {
  const lintsAll = modified.includes("biome.json") || modified.length > MAX_LINTED_FILES;
  return {
    ...STATIC_CHECKS,
    "lint and format": () => {
      if (lintsAll) return lint(directory, ["."]);
      // The prefix keeps a name that starts with a dash from being read as an option.
      const paths = modified.map((path) => `./${path}`);
      return paths.length === 0 ? "" : lint(directory, ["--no-errors-on-unmatched", ...paths]);
    },
  };
}

function lint(cwd: string, args: readonly string[]): Promise<string> {
  return runTool(cwd, "@biomejs/biome/bin/biome", ["check", "--error-on-warnings", ...args]);
}
