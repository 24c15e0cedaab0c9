import { existsSync, readdirSync, readFileSync } from "node:fs";

/** Returns the environment variables that make node processes record their process ids and support profiling. */
export function nodeEnvironment(directory: string): Readonly<Record<string, string>> {
  const preload = new URL("./profile-node.ts", import.meta.url);
  return { NODE_PROFILES: directory, NODE_OPTIONS: `--import ${preload}` };
}

/** Returns the node process ids recorded in the directory that was passed to `nodeEnvironment`. */
export function nodeProcesses(directory: string): number[] {
  return readdirSync(directory).flatMap((name) => (name.endsWith(".pid") ? [Number.parseInt(name, 10)] : []));
}

/**
 * Matches the first line of a memory mapping in smaps. That line starts with the address range and ends with the file
 * name, if there is one.
 */
const MAPPING = /^[0-9a-f]+-[0-9a-f]+ /;

/**
 * Returns a process's private memory in bytes, excluding mapped database pages, or undefined on systems other than
 * Linux.
 */
export function privateMemory(pid: number): number | undefined {
  const path = `/proc/${pid}/smaps`;
  if (!existsSync(path)) return undefined;
  let kilobytes = 0;
  let isDatabase = false;
  for (const line of readFileSync(path, "utf8").split("\n")) {
    if (MAPPING.test(line)) isDatabase = line.endsWith(".mdb");
    else if (!isDatabase && line.startsWith("Private_"))
      kilobytes += Number.parseInt(line.split(/\s+/)[1]!, 10);
  }
  return kilobytes * 1024;
}
