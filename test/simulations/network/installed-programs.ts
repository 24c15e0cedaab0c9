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

/** Packs and installs the working tree, unless it is unchanged, and returns the path of its `mobilecoin` command. */
export async function installOurCommand(log: Log): Promise<string> {
  log("preparing this checkout's package");
  const { whole } = await buildPackages();
  return installCommand({ node: process.execPath, directory: ROOT }, whole);
}

/** Works like `installOurCommand`, and returns its `mobilecoin consensus-node`. */
export async function installOurProgram(log: Log): Promise<NodeProgram> {
  return createInstalledProgram("this checkout", process.execPath, await installOurCommand(log));
}

/** Returns the installed `mobilecoin consensus-node` of another commit or release. */
export async function installCommitProgram(revision: string, log: Log): Promise<NodeProgram> {
  log(`preparing the package of ${revision}`);
  const commit = otherCommit(revision);
  return createInstalledProgram(
    commit.name,
    commit.node,
    await installCommand(commit, await packCommit(commit)),
  );
}

/** Installs a checkout's tarball in that checkout's `.state`. The installation is reused only for the same bytes. */
async function installCommand(
  { node, directory }: Readonly<Record<"node" | "directory", string>>,
  tarball: string,
): Promise<string> {
  const hash = createHash("sha256").update(readFileSync(tarball)).digest("hex");
  const installed = await buildOnce(join(directory, ".state/installed-package"), hash, (target) =>
    installIn(target, [tarball], dirname(node)),
  );
  return join(installed, "node_modules/.bin/mobilecoin");
}

function createInstalledProgram(name: string, node: string, command: string): NodeProgram {
  return {
    ...createCliProgram(name, node, command),
    // `npm run` sets this variable, but users do not.
    env: { NODE_COMPILE_CACHE: "" },
  };
}
