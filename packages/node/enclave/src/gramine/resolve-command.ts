import { statSync } from "node:fs";
import { resolve } from "node:path";

type Command = readonly [string, ...string[]];

/** Gramine takes a manifest's name without its extension. */
const EXTENSIONS = ["", ".manifest", ".manifest.sgx"];

/** Returns a command with absolute paths to its files and manifest, so that it can run in another directory. */
export function resolveCommand([program, ...words]: Command): Command {
  const isPath = (word: string) => EXTENSIONS.some((extension) => isFile(word + extension));
  return [
    program.includes("/") ? resolve(program) : program,
    ...words.map((word) => (isPath(word) ? resolve(word) : word)),
  ];
}

function isFile(path: string): boolean {
  try {
    return statSync(path).isFile();
  } catch {
    // Arguments do not have to be paths.
    return false;
  }
}
