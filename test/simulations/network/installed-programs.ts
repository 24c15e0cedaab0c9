/** The node programs that benchmarks measure. Users run the package's bundles, whose costs differ from the sources'. */
import { packCommit } from "../../testkit/commits/commit-package.ts";
import { otherCommit } from "../../testkit/commits/other-commit.ts";
import { installCommand, installOurCommand } from "../../testkit/package/installed-command.ts";
import { createCliProgram, type NodeProgram } from "./node-programs.ts";

type Log = (line: string) => void;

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

function createInstalledProgram(name: string, node: string, command: string): NodeProgram {
  return {
    ...createCliProgram(name, node, command),
    // `npm run` sets this variable, but users do not.
    env: { NODE_COMPILE_CACHE: "" },
  };
}
