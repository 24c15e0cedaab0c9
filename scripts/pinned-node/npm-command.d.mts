import type { SpawnOptions } from "node:child_process";

export function npmCommand(root: string, args: readonly string[]): [string, string[], SpawnOptions];
