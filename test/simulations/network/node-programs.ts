import { join, resolve } from "node:path";
import { fileURLToPath } from "node:url";

export const ROOT: string = fileURLToPath(new URL("../../..", import.meta.url));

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
  /** True for another implementation, whose threads do not correspond to ours. */
  readonly isExternal?: true;
}

/** Returns the `consensus-node` command of the CLI that starts at `entry`, with its default settings. */
export function createCliProgram(name: string, node: string, entry: string): NodeProgram {
  return {
    name,
    command: ({ enclaveCss, sealDirectory }) => [
      node,
      entry,
      "consensus-node",
      "--simulation-root=reference",
      `--enclave-css=${enclaveCss}`,
      `--seal-folder=${sealDirectory}`,
    ],
  };
}

/** This checkout's sources, for tests. Benchmarks measure the installed package instead. */
export const OUR_PROGRAM: NodeProgram = createCliProgram(
  "this checkout",
  process.execPath,
  join(ROOT, "apps/cli/src/main.ts"),
);

export function disableMemorySettings(program: NodeProgram): NodeProgram {
  return { ...program, name: "no memory settings", env: { ...program.env, MC_TUNE_MEMORY: "0" } };
}

/** Returns the program for an executable that meets the contract in bench/README.md. */
export function externalProgram(path: string): NodeProgram {
  return { name: "other program", command: () => [resolve(path)], isExternal: true };
}
