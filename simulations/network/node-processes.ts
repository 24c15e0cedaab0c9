import { existsSync, readdirSync, readFileSync } from "node:fs";

/** What the processes of nodes are to be started with so that they tell their numbers, and can be profiled. */
export function nodeEnvironment(folder: string): Readonly<Record<string, string>> {
  const preload = new URL("./profile-node.ts", import.meta.url);
  return { NODE_PROFILES: folder, NODE_OPTIONS: `--import ${preload}` };
}

/** @param folder that of their `nodeEnvironment` */
export function nodeProcesses(folder: string): number[] {
  return readdirSync(folder).flatMap((name) => (name.endsWith(".pid") ? [Number.parseInt(name, 10)] : []));
}

/** A mapping's first line in smaps: its addresses, and last the file, if it is one. */
const MAPPING = /^[0-9a-f]+-[0-9a-f]+ /;

/**
 * Bytes of memory that a process shares with no other, without the pages of a database that it maps. Linux alone tells.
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
