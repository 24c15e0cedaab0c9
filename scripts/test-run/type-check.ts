/**
 * The incremental type check. After a change to a global declaration, TypeScript 7.0 keeps its earlier results for the files
 * that use it (https://github.com/microsoft/typescript-go/issues/4664). The stored state is therefore trusted only while the
 * global declarations are those of the last complete check.
 */
import { existsSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { z } from "zod";
import { runTool } from "./run-tool.ts";

const PORTABLE_NOTE =
  "Browsers load these files, so they can use only the built-ins that tsconfig.portable.json lists for the oldest ones.";

const stateSchema = z.object({ fileInfos: z.array(z.unknown()) });
const globalFileSchema = z.object({ version: z.string(), affectsGlobalScope: z.literal(true) });

/**
 * Returns the type errors of the whole project, or an empty string. All code is checked against Node.js 26's built-ins.
 * If that passes, portable code and every module that it imports are also checked against those of the oldest browsers.
 */
export async function checkTypes(root: string): Promise<string> {
  const errors = await checkProject(root, "tsconfig.json", "types");
  if (errors !== "") return errors;
  const portableErrors = await checkProject(root, "tsconfig.portable.json", "portable-types");
  return portableErrors === "" ? "" : `${portableErrors}\n${PORTABLE_NOTE}`;
}

/** Returns the errors of one configuration. Rechecks only the files that a change can affect. */
async function checkProject(root: string, config: string, stateName: string): Promise<string> {
  const state = join(root, `.state/${stateName}.tsbuildinfo`);
  const checkedGlobals = join(root, `.state/${stateName}.globals`);
  const hadState = existsSync(state);
  // Parallel checkers repeat part of the work, which takes CPU time from the tests.
  const args = ["-p", config, "--checkers", "1", "--incremental", "--tsBuildInfoFile", state];
  const errors = await runTool(root, "typescript/bin/tsc", args);
  if (!existsSync(state)) return errors;

  const globals = hashGlobals(state);
  if (!hadState) writeFileSync(checkedGlobals, globals ?? "");
  else if (!existsSync(checkedGlobals) || readFileSync(checkedGlobals, "utf8") !== globals) {
    rmSync(state, { force: true });
    return checkProject(root, config, stateName);
  }
  return errors;
}

/** Returns the compiler's hashes of the files that declare globals, or undefined if the state is unreadable. */
function hashGlobals(state: string): string | undefined {
  try {
    const { fileInfos } = stateSchema.parse(JSON.parse(readFileSync(state, "utf8")));
    const hashes = fileInfos.flatMap((file) => globalFileSchema.safeParse(file).data?.version ?? []);
    return hashes.sort().join("\n");
  } catch {
    // The caller discards an unreadable state, and checks every file.
    return undefined;
  }
}
