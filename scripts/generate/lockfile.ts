/** Compares the lockfile with the manifests. The npm scripts install without saving, so they do not update it. */
import { globSync, readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { isDeepStrictEqual } from "node:util";
import { z } from "zod";
import { resolveLocked } from "../package/locked-dependencies.ts";

const ranges = z.record(z.string(), z.string()).default({});
const requirementsSchema = z.object({
  dependencies: ranges,
  devDependencies: ranges,
  optionalDependencies: ranges,
  peerDependencies: ranges,
});
const lockSchema = z.object({ packages: z.record(z.string(), z.unknown()) });
const rootSchema = z.object({ workspaces: z.array(z.string()) });

/** Returns the path of each manifest that the lockfile lacks, or lists with different or unresolved dependencies. */
export function findUnlockedManifests(root: string): string[] {
  const read = (path: string): unknown => JSON.parse(readFileSync(join(root, path), "utf8"));
  const { packages } = lockSchema.parse(read("package-lock.json"));
  const patterns = rootSchema
    .parse(read("package.json"))
    .workspaces.map((pattern) => `${pattern}/package.json`);
  const manifests = globSync(["package.json", ...patterns], { cwd: root }).map((path) =>
    path.replaceAll("\\", "/"),
  );
  return manifests.sort().filter((manifest) => {
    const directory = manifest === "package.json" ? "" : dirname(manifest);
    const wanted = requirementsSchema.parse(read(manifest));
    if (!isDeepStrictEqual(wanted, requirementsSchema.safeParse(packages[directory]).data)) return true;
    return Object.keys({ ...wanted.dependencies, ...wanted.devDependencies }).some(
      (name) => resolveLocked(packages, directory, name) === undefined,
    );
  });
}
