import { execFile } from "node:child_process";
import { join } from "node:path";
import { promisify } from "node:util";
import { OFFLINE_OPTIONS } from "../../../../deploy/chart.ts";

/**
 * Runs the manual's `helm template` command with the real Helm, and returns its output.
 *
 * @param deploy The directory with the deployment files under test.
 * @param directory The operator's working directory.
 * @throws Error for any other command, or if Helm fails.
 */
export async function helm(deploy: string, directory: string, args: readonly string[]): Promise<string> {
  if (args[0] !== "template") throw new Error("the test does not implement this command");
  // The deployment files are mounted at `deploy` only in the operator's shell.
  const resolved = args.map((word) => (word === "deploy/helm" ? join(deploy, "helm") : word));
  const { stdout } = await promisify(execFile)("helm", [...resolved, ...OFFLINE_OPTIONS], { cwd: directory });
  return stdout;
}
