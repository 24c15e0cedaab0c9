import { existsSync, readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";

/** Matches a dependency's directory in a file path. */
const LIBRARY = /^(?:.*\/)?node_modules\/(?:@[^/]+\/)?[^/]+/;

/**
 * Returns the full licence text of each dependency that contains one of the `inputs` files. The paths are relative to
 * the root and use forward slashes.
 */
export function licencesOf(root: string, inputs: Iterable<string>): string {
  const folders = new Set([...inputs].flatMap((path) => LIBRARY.exec(path)?.[0] ?? []));
  const parts = [...folders].sort().map((folder) => {
    const { name, version, license } = JSON.parse(readFileSync(join(root, folder, "package.json"), "utf8"));
    const file = readdirSync(join(root, folder)).find((entry) => /^licen[cs]e(?:\.\w+)?$/i.test(entry));
    const text = file === undefined ? "" : readFileSync(join(root, folder, file), "utf8").trim();
    return `${name} ${version} (${license})\n\n${text}`;
  });
  const own = join(root, "LICENSE");
  const ownText = existsSync(own) ? readFileSync(own, "utf8").trim() : "";
  return `${[`mobilecoin-ts (Apache-2.0)\n\n${ownText}`, ...parts].join(`\n\n${"-".repeat(80)}\n\n`)}\n`;
}
