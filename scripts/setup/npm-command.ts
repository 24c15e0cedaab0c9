import type { SpawnOptions } from "node:child_process";

/** The arguments of `spawn` or `spawnSync`. */
export type Command = [string, string[], SpawnOptions];

/** Returns the command that runs npm in the clone at `root`, with its output on stderr. */
export function npmCommand(root: string, args: readonly string[]): Command {
  const npm = process.env.npm_execpath;
  const options: SpawnOptions = { cwd: root, stdio: ["ignore", 2, 2] };
  if (npm !== undefined) return [process.execPath, [npm, ...args], options];
  return ["npm", [...args], { ...options, shell: process.platform === "win32" }];
}
