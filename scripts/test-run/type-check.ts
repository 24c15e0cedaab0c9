/**
 * The incremental type check. After a change to a global declaration, TypeScript 7.0 keeps its earlier results for the files
 * that use it (https://github.com/microsoft/typescript-go/issues/4664). The stored state is therefore trusted only while the
 * global declarations are those of the last complete check.
 */
import { existsSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { z } from "zod";
import { runTool } from "./run-tool.ts";

const STATE = ".state/types.tsbuildinfo";
const CHECKED_GLOBALS = ".state/types.globals";

const stateSchema = z.object({ fileInfos: z.array(z.unknown()) });
const globalFileSchema = z.object({ version: z.string(), affectsGlobalScope: z.literal(true) });

/** Returns the type errors of the whole project, or an empty string. Rechecks only the files that a change can affect. */
export async function checkTypes(root: string): Promise<string> {
  const state = join(root, STATE);
  const checkedGlobals = join(root, CHECKED_GLOBALS);
  const hadState = existsSync(state);
  // Parallel checkers repeat part of the work, which takes CPU time from the tests.
  const args = ["-p", ".", "--checkers", "1", "--incremental", "--tsBuildInfoFile", STATE];
  const errors = await runTool(root, "typescript/bin/tsc", args);
  if (!existsSync(state)) return errors;

  const globals = hashGlobals(state);
  if (!hadState) writeFileSync(checkedGlobals, globals ?? "");
  else if (!existsSync(checkedGlobals) || readFileSync(checkedGlobals, "utf8") !== globals) {
    rmSync(state, { force: true });
    return checkTypes(root);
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
