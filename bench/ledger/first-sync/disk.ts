import { execFileSync } from "node:child_process";
import { existsSync, readdirSync, readFileSync, statSync } from "node:fs";
import { join } from "node:path";
import { sum } from "../../../test/testkit/runs/process-tree.ts";

/** The position of the completed write requests in a block device's `stat` file. */
const WRITES_FIELD = 4;

/** Returns the bytes that are allocated to a directory's files. */
export function measureDisk(directory: string): number {
  const files = readdirSync(directory, { recursive: true, withFileTypes: true }).filter((one) =>
    one.isFile(),
  );
  return 512 * sum(files.map(({ parentPath, name }) => statSync(join(parentPath, name)).blocks));
}

/**
 * Starts counting the write requests that all processes send to a directory's block device. Returns a function that
 * flushes the file system and returns the count, or undefined if the directory is not on a block device.
 */
export function countDeviceWrites(directory: string): () => number | undefined {
  const { dev } = statSync(directory);
  const [major, minor] = [(dev >>> 8) & 0xfff, (dev & 0xff) | ((dev >>> 12) & 0xf_ff00)];
  const path = `/sys/dev/block/${major}:${minor}/stat`;
  if (!existsSync(path)) return () => undefined;
  const read = (): number => {
    execFileSync("sync", ["-f", directory]);
    return Number(readFileSync(path, "utf8").trim().split(/\s+/)[WRITES_FIELD]);
  };
  const before = read();
  return () => read() - before;
}
