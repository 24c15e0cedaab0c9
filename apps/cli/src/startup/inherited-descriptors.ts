import { readdirSync, readFileSync, readlinkSync } from "node:fs";

const O_ACCMODE = 0o3;
const O_CLOEXEC = 0o2000000;

interface Descriptor {
  readonly number: number;
  readonly target: string;
  readonly flags: number;
}

/**
 * Returns whether replacing this process could close a descriptor that its parent passed to it, such as a lock or
 * `/dev/fd/3`. Node.js marks those as close-on-exec at startup, and offers no way to undo that. Without Linux's `/proc`,
 * the result is always true. Call it before opening any files.
 */
export function mayLoseInheritedDescriptors(): boolean {
  let all: readonly Descriptor[];
  try {
    all = readdirSync("/proc/self/fd").flatMap(describe);
  } catch {
    return true;
  }
  return all.some((descriptor) => (descriptor.flags & O_CLOEXEC) !== 0 && !isDispensable(descriptor, all));
}

/** Returns whether a descriptor duplicates a standard stream or belongs to an event loop of Node.js. */
function isDispensable({ target, flags }: Descriptor, all: readonly Descriptor[]): boolean {
  if (target === "/dev/null" || target.startsWith("anon_inode:")) return true;
  const alike = all.filter((other) => other.target === target);
  if (alike.some(({ number }) => number <= 2)) return true;
  // An event loop holds both ends of its pipes.
  return target.startsWith("pipe:") && alike.some((other) => ((other.flags ^ flags) & O_ACCMODE) !== 0);
}

function describe(name: string): Descriptor[] {
  try {
    const [, flags = "0"] = /^flags:\s*(\d+)/m.exec(readFileSync(`/proc/self/fdinfo/${name}`, "utf8")) ?? [];
    const target = readlinkSync(`/proc/self/fd/${name}`);
    return [{ number: Number(name), target, flags: Number.parseInt(flags, 8) }];
  } catch {
    // The listing includes the descriptor that read the directory, which is closed by now.
    return [];
  }
}
