import { join, resolve } from "node:path";
import { fileURLToPath } from "node:url";
import { otherCommit } from "../../testkit/commits/other-commit.ts";

/** The files of one node that are not part of the reference's flags. */
interface NodeFiles {
  /** The SIGSTRUCT that identifies the simulated enclave of every node in the network. */
  readonly enclaveCss: string;
  readonly sealDirectory: string;
}

/** A way to run a consensus node. */
export interface NodeProgram {
  readonly name: string;
  /** Returns the executable and the arguments that precede the reference's flags. */
  readonly command: (files: NodeFiles) => readonly [string, ...string[]];
  readonly env?: Readonly<Record<string, string>>;
}

function checkoutProgram(name: string, node: string, root: string): NodeProgram {
  return {
    name,
    command: ({ enclaveCss, sealDirectory }) => [
      node,
      join(root, "apps/cli/src/main.ts"),
      "consensus-node",
      "--simulation-root=reference",
      `--enclave-css=${enclaveCss}`,
      `--seal-folder=${sealDirectory}`,
    ],
  };
}

/** `mobilecoin consensus-node` from this checkout, with its default settings. */
export const OUR_PROGRAM: NodeProgram = checkoutProgram(
  "this checkout",
  process.execPath,
  fileURLToPath(new URL("../..", import.meta.url)),
);

export const UNTUNED_PROGRAM: NodeProgram = {
  ...OUR_PROGRAM,
  name: "no memory settings",
  env: { MC_TUNE_MEMORY: "0" },
};

/** Installs another commit or release, and returns its `mobilecoin consensus-node`. */
export function installCommitProgram(revision: string): NodeProgram {
  const { name, node, directory } = otherCommit(revision);
  return checkoutProgram(name, node, directory);
}

/** Returns the program for an executable that meets the contract in bench/README.md. */
export function externalProgram(path: string): NodeProgram {
  return { name: "other program", command: () => [resolve(path)] };
}
