/** Finds the names that the user documentation imports and shows. See docs/releases.md. */
import { globSync, readFileSync } from "node:fs";
import { join } from "node:path";

/** The pages that the compatibility policy covers. */
export const USER_PAGES = [
  "README.md",
  "docs/*.md",
  "docs/{operators,reference,sdk,wallet-service}/**/*.md",
  "examples/**/*.md",
  "packages/{protocol,wallet}/*/README.md",
  "packages/devnet/README.md",
  "packages/base/{crypto,curve,wire}/README.md",
];

const EXAMPLE_SOURCES = "examples/**/*.{ts,tsx,js,mjs}";

/** Matches a code span or a block of JavaScript or TypeScript. Other blocks match without a group. */
const CODE = /```[jt]sx?\n([\s\S]*?)```|```[\s\S]*?```|`([^`\n]+)`/g;
/** Matches an identifier that is not a member or a part of a path or a flag. */
const IDENTIFIER = /(?<![\w./-])[A-Za-z_]\w*/g;
/** Matches the heading of an export's section in the API reference. */
const API_HEADING = /(?<=^<a id="[\w-]+"><\/a>\n\n#+ )\w+/gm;
const IMPORT = /\bimport (?:type )?\{([^}]*)\} from "(@?mobilecoin-ts(?:\/[^"]+)?)"/g;

export interface DocumentedImport {
  readonly path: string;
  readonly specifier: string;
  readonly name: string;
}

/** Returns the text of each user page and example source, by path. */
export function readUserDocs(root: string): ReadonlyMap<string, string> {
  const paths = globSync([...USER_PAGES, EXAMPLE_SOURCES], { cwd: root, exclude: ["**/node_modules"] });
  return new Map(paths.map((path) => [path, readFileSync(join(root, path), "utf8")]));
}

/** Returns each name that the documents import from this project's packages. */
export function listImports(documents: ReadonlyMap<string, string>): DocumentedImport[] {
  return [...documents].flatMap(([path, text]) =>
    [...text.matchAll(IMPORT)].flatMap(([, list = "", specifier = ""]) => {
      const names = list.replace(/\btype | as \w+/g, "").match(IDENTIFIER) ?? [];
      return names.map((name) => ({ path, specifier, name }));
    }),
  );
}

/** Returns the names that the documents import, the identifiers in the pages' code, and the API reference's entries. */
export function listShownNames(documents: ReadonlyMap<string, string>): Set<string> {
  const code = [...documents]
    .filter(([path]) => path.endsWith(".md"))
    .flatMap(([, text]) => Array.from(text.matchAll(CODE), ([, block, span]) => block ?? span ?? ""));
  const imported = listImports(documents).map(({ name }) => name);
  const entries = [...documents]
    .filter(([path]) => path.replaceAll("\\", "/").startsWith("docs/reference/sdk/"))
    .flatMap(([, text]) => text.match(API_HEADING) ?? []);
  return new Set([...imported, ...entries, ...code.flatMap((text) => text.match(IDENTIFIER) ?? [])]);
}
