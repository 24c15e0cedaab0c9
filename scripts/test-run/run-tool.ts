import { execFile } from "node:child_process";
import { join } from "node:path";

/** Runs a script in `node_modules`, and returns its output if it fails or an empty string if it succeeds. */
export function runTool(cwd: string, script: string, args: readonly string[]): Promise<string> {
  const path = join(import.meta.dirname, "../../node_modules", script);
  return new Promise((resolve) => {
    execFile(process.execPath, [path, ...args], { cwd, maxBuffer: 2 ** 26 }, (error, stdout, stderr) =>
      resolve(
        error === null ? "" : `${stdout}${stderr}`.trim() || `exited with ${error.signal ?? error.code}`,
      ),
    );
  });
}
