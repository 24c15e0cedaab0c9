import { execFile } from "node:child_process";
import { join } from "node:path";
import { checkDirectories } from "../checks/directories.ts";
import { checkEnclaveImports } from "../checks/enclave-imports.ts";
import { checkImportCycles } from "../checks/import-cycles.ts";
import { checkLayers } from "../checks/layers.ts";
import { checkServiceLayers } from "../checks/service-layers.ts";
import { checkTiers } from "../checks/tiers.ts";

const root = join(import.meta.dirname, "../..");

/** Checks by name. Each returns its problems, or an empty string if there are none. */
export type Checks = Readonly<Record<string, () => string | Promise<string>>>;

/** The checks of the static tier. */
export const STATIC_CHECKS: Checks = {
  // Parallel checkers repeat part of the work, which takes CPU time from the tests.
  "type check": () => runTool("typescript/bin/tsc", ["-p", ".", "--checkers", "1"]),
  "lint and format": () => runTool("@biomejs/biome/bin/biome", ["check", "--error-on-warnings", "."]),
  layering: () => [...checkLayers(root), ...checkServiceLayers(root), ...checkDirectories(root)].join("\n"),
  "import cycles": () => checkImportCycles(root).join("\n"),
  "enclave imports": () => checkEnclaveImports(root).join("\n"),
  tiers: () => checkTiers(root).join("\n"),
};

/** The checks that run next to the slow tier's test files. */
export const SLOW_CHECKS: Checks = { "unused code": () => runTool("knip/bin/knip.js", []) };

/** Runs a tool, and returns its output if it fails or an empty string if it succeeds. */
function runTool(script: string, args: readonly string[]): Promise<string> {
  const path = join(root, "node_modules", script);
  return new Promise((resolve) => {
    execFile(process.execPath, [path, ...args], { cwd: root, maxBuffer: 2 ** 26 }, (error, stdout, stderr) =>
      resolve(
        error === null ? "" : `${stdout}${stderr}`.trim() || `exited with ${error.signal ?? error.code}`,
      ),
    );
  });
}
