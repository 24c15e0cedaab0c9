/**
 * Derives the combined package's lockfile from the repository's, so that `deploy/install.sh` installs the dependency
 * versions that were tested.
 */
import { readFileSync } from "node:fs";
import { z } from "zod";

/**
 * The lockfile's name in the package. npm never packs `package-lock.json`. It ignores `npm-shrinkwrap.json` in a global
 * installation from a tarball, and npm 12 ignores that file everywhere.
 */
export const LOCK_FILE = "dependencies.lock.json";

const ranges = z.record(z.string(), z.string()).optional();

const lockfileSchema = z.looseObject({
  packages: z.record(
    z.string(),
    z.looseObject({
      name: z.string().optional(),
      version: z.string().optional(),
      integrity: z.string().optional(),
      dependencies: ranges,
      optionalDependencies: ranges,
      peerDependencies: ranges,
      peerDependenciesMeta: z.record(z.string(), z.object({ optional: z.boolean().optional() })).optional(),
    }),
  ),
});

export type Lockfile = z.infer<typeof lockfileSchema>;

/** Reads an npm lockfile. @throws Error if the file has another format. */
export function readLockfile(path: string): Lockfile {
  return lockfileSchema.parse(JSON.parse(readFileSync(path, "utf8")));
}

/** Returns the path of the package that `name` resolves to from the package at `path`, or undefined if there is none. */
export function resolveLocked(packages: object, path: string, name: string): string | undefined {
  const candidate = `${path === "" ? "" : `${path}/`}node_modules/${name}`;
  if (candidate in packages) return candidate;
  if (path === "") return undefined;
  return resolveLocked(packages, path.slice(0, Math.max(0, path.lastIndexOf("/"))), name);
}

/**
 * Returns a lockfile with only the packages that the root needs at runtime, including the native binaries of every
 * platform. It omits workspaces, development dependencies and optional peers.
 *
 * @throws Error if a needed package is missing from the lockfile or has no hash.
 */
export function selectLockedPackages(lockfile: Lockfile): Lockfile {
  const { packages } = lockfile;
  const needed = new Set([""]);
  for (const path of needed) {
    const { dependencies, optionalDependencies, peerDependencies, peerDependenciesMeta } =
      packages[path] ?? {};
    const peers = Object.keys(peerDependencies ?? {}).filter(
      (name) => !peerDependenciesMeta?.[name]?.optional,
    );
    for (const name of [...Object.keys({ ...dependencies, ...optionalDependencies }), ...peers]) {
      const resolved = resolveLocked(packages, path, name);
      if (resolved === undefined || packages[resolved]?.integrity === undefined)
        throw new Error(
          `package-lock.json has no hash for ${name}, which ${path || "the root"} needs: run npm install`,
        );
      needed.add(resolved);
    }
  }
  const { workspaces: _workspaces, devDependencies: _devDependencies, ...root } = packages[""] ?? {};
  const selected = Object.entries(packages).filter(([path]) => needed.has(path));
  return { ...lockfile, packages: { ...Object.fromEntries(selected), "": root } };
}
