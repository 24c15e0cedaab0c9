import { existsSync, lstatSync, mkdirSync, readlinkSync, symlinkSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { ROOT } from "../paths.ts";

export interface Mount {
  readonly source: string;
  readonly target: string;
  /** Defaults to false. */
  readonly isWritable?: boolean;
}

/** A container image. */
export interface Image {
  /** The directory that each container gets a copy of as its root. */
  readonly files: string;
  /** The large parts of the image, which come from this machine. */
  readonly mounts: readonly Mount[];
  readonly env: Readonly<Record<string, string>>;
  readonly entrypoint: readonly string[];
  readonly cmd: readonly string[];
  readonly workingDirectory: string;
  readonly stopSignal: NodeJS.Signals;
}

/** The location of the repository in every image. */
export const SOURCES = "/opt/mobilecoin-ts";

/** The parts of this machine that stand in for a Debian base image. */
const SYSTEM = [
  "/usr",
  "/bin",
  "/sbin",
  "/lib",
  "/lib64",
  "/etc/alternatives",
  "/etc/ld.so.cache",
  "/etc/ssl",
];
const DEVICES = ["/dev/null", "/dev/zero", "/dev/random", "/dev/urandom"];

/**
 * Creates a stand-in for the official Node.js image in an empty directory: this machine's system directories, and a
 * `/usr/local` that contains only Node.js.
 */
export function baseImage(files: string): Image {
  const mounts: Mount[] = [];
  for (const path of SYSTEM.filter((candidate) => existsSync(candidate))) {
    const isLink = dirname(path) === "/" && lstatSync(path).isSymbolicLink();
    if (isLink) symlinkSync(readlinkSync(path), join(files, path));
    else mounts.push({ source: path, target: path });
  }
  for (const directory of ["proc", "tmp", "dev/shm"]) mkdirSync(join(files, directory), { recursive: true });
  symlinkSync("/proc/self/fd", join(files, "dev/fd"));
  addFile(files, "/etc/passwd", "root:x:0:0::/root:/bin/sh\n");
  addFile(files, "/etc/nsswitch.conf", "passwd: files\ngroup: files\nhosts: files\n");
  addFile(files, "/usr/local/bin/node", "");
  mounts.push(
    { source: join(files, "usr/local"), target: "/usr/local" },
    { source: process.execPath, target: "/usr/local/bin/node" },
    { source: ROOT, target: SOURCES },
    ...DEVICES.map((device) => ({ source: device, target: device, isWritable: true })),
  );
  const env = { PATH: "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin" };
  return { files, mounts, env, entrypoint: [], cmd: [], workingDirectory: "/", stopSignal: "SIGTERM" };
}

/** Writes an executable file to an absolute path in an image's directory. */
export function addFile(files: string, path: string, content: string | Uint8Array): void {
  mkdirSync(dirname(join(files, path)), { recursive: true });
  writeFileSync(join(files, path), content, { mode: 0o755 });
}
