/** The node programs that benchmarks measure. Users run the package's bundles, whose costs differ from the sources'. */
import { createHash } from "node:crypto";
import { readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { packCommit } from "../../testkit/commits/commit-package.ts";
import { otherCommit } from "../../testkit/commits/other-commit.ts";
import { buildPackages, installIn } from "../../testkit/package/installed-package.ts";
import { buildOnce } from "../../testkit/package/shared-build.ts";
import { createCliProgram, type NodeProgram, ROOT } from "./node-programs.ts";

type Log = (line: string) => void;

/** Packs and installs the working tree, unless it is unchanged, and returns its `mobilecoin consensus-node`. */
export async function installOurProgram(log: Log): Promise<NodeProgram> {
  log("preparing this checkout's package");
  const { whole } = await buildPackages();
  return installProgram({ name: "this checkout", node: process.execPath, directory: ROOT }, whole);
}

/** Returns the installed `mobilecoin consensus-node` of another commit or release. */
export async function installCommitProgram(revision: string, log: Log): Promise<NodeProgram> {
  log(`preparing the package of ${revision}`);
  const commit = otherCommit(revision);
  return installProgram(commit, await packCommit(commit));
}

/** Installs a checkout's tarball in that checkout's `.state`. The installation is reused only for the same bytes. */
async function installProgram(
  { name, node, directory }: Readonly<Record<"name" | "node" | "directory", string>>,
  tarball: string,
): Promise<NodeProgram> {
  const hash = createHash("sha256").update(readFileSync(tarball)).digest("hex");
  const installed = await buildOnce(join(directory, ".state/installed-package"), hash, (target) =>
    installIn(target, [tarball], dirname(node)),
  );
  return {
    ...createCliProgram(name, node, join(installed, "node_modules/.bin/mobilecoin")),
    // `npm run` sets this variable, but users do not.
    env: { NODE_COMPILE_CACHE: "" },
  };
}
