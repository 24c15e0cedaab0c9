import { readFileSync } from "node:fs";
import { join } from "node:path";

/** The mount point of each cgroup version, and its files with limits. Node.js also treats the soft limits as limits. */
const HIERARCHIES = [
  { membership: /^0::(\/.*)$/m, mount: "sys/fs/cgroup", files: ["memory.max", "memory.high"] },
  {
    membership: /^\d+:(?:[^:\n]*,)?memory(?:,[^:\n]*)?:(\/.*)$/m,
    mount: "sys/fs/cgroup/memory",
    files: ["memory.limit_in_bytes", "memory.soft_limit_in_bytes", "memory.stat"],
  },
];
/** A file's only value, or the line of `memory.stat` that also covers the ancestors that a container cannot see. */
const LIMIT = /^(?:hierarchical_memory_limit )?([1-9]\d*)$/m;

/**
 * Returns the lowest memory limit of this process's cgroup and its ancestors, or Infinity. `process.constrainedMemory`
 * ignores the ancestors, such as a systemd slice.
 */
export function readCgroupLimit(root = "/"): number {
  const memberships = readOptional(join(root, "proc/self/cgroup"));
  let lowest = Infinity;
  for (const { membership, mount, files } of HIERARCHIES) {
    const names = membership.exec(memberships)?.[1]?.split("/") ?? [];
    // The process is outside its cgroup namespace, so no visible group contains it.
    if (names.includes("..")) continue;

    // A container can have its own group at the mount point, in which case the deeper directories do not exist.
    for (let depth = names.length; depth > 0; depth--) {
      for (const file of files) {
        const text = readOptional(join(root, mount, ...names.slice(0, depth), file));
        lowest = Math.min(lowest, Number(LIMIT.exec(text)?.[1] ?? Infinity));
      }
    }
  }
  return lowest;
}

function readOptional(file: string): string {
  try {
    return readFileSync(file, "utf8");
  } catch {
    // The file is missing on other systems and in groups without the memory controller, and a sandbox can hide it.
    return "";
  }
}
