import { existsSync, readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";

/** Matches a dependency's directory in a file path. */
const LIBRARY = /^(?:.*\/)?node_modules\/(?:@[^/]+\/)?[^/]+/;

/**
 * Returns the full licence text of each dependency that contains one of the `inputs` files. The paths are relative to
 * the root and use forward slashes.
 */
export function licencesOf(root: string, inputs: Iterable<string>): string {
  const paths = [...inputs].sort();
  const folders = new Set(paths.flatMap((path) => LIBRARY.exec(path)?.[0] ?? []));
  const parts = [...folders].sort().map((folder) => {
    const { name, version, license } = JSON.parse(readFileSync(join(root, folder, "package.json"), "utf8"));
    const file = readdirSync(join(root, folder)).find((entry) => /^licen[cs]e(?:\.\w+)?$/i.test(entry));
    const sources = paths.filter((path) => path.startsWith(`${folder}/`)).map((path) => join(root, path));
    const text =
      file === undefined ? readHeaders(sources) : readFileSync(join(root, folder, file), "utf8").trim();
    return `${name} ${version} (${license})\n\n${text}`;
  });
  const own = join(root, "LICENSE");
  const ownText = existsSync(own) ? readFileSync(own, "utf8").trim() : "";
  return `${[`mobilecoin-ts (Apache-2.0)\n\n${ownText}`, ...parts].join(`\n\n${"-".repeat(80)}\n\n`)}\n`;
}

/** Returns the distinct copyright headers of source files, for a dependency that has no licence file. */
function readHeaders(files: readonly string[]): string {
  const texts = files.filter((file) => existsSync(file)).map((file) => readFileSync(file, "utf8"));
  const headers = texts.flatMap((text) => /^\/\/ Copyright.*(?:\n\/\/.*)*/.exec(text)?.[0] ?? []);
  return [...new Set(headers)].join("\n\n").replace(/^\/\/ ?/gm, "");
}
