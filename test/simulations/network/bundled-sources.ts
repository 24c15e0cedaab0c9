import { readFileSync } from "node:fs";

/** The position of a function in a CPU profile. Lines are counted from 0. */
interface Position {
  readonly url: string;
  readonly lineNumber: number;
}

/** The comment that the bundler writes before each module. */
const MODULE_COMMENT = /^\/\/ (\S+\.[cm]?js)$/;

/** Maps positions in the package's bundles to their modules. */
export class BundledSources {
  /** The module of each line, by the file's URL. */
  readonly #modules = new Map<string, readonly string[]>();

  /** Returns the path of the module that contains a position, or the position's URL if it is not in a bundled module. */
  findModule({ url, lineNumber }: Position): string {
    if (!url.startsWith("file:")) return url;
    const modules = this.#modules.get(url) ?? readModules(url);
    this.#modules.set(url, modules);
    return modules[lineNumber] ?? url;
  }
}

function readModules(url: string): string[] {
  let current = url;
  return readFileSync(new URL(url), "utf8")
    .split("\n")
    .map((line) => {
      current = MODULE_COMMENT.exec(line)?.[1] ?? current;
      return current;
    });
}
