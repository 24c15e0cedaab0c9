/**
 * Removes the declarations that a package's entry points do not need. A workspace's index re-exports all of its modules,
 * so one imported type would otherwise add hundreds of files, each of which occupies a block on disk.
 */
import { posix } from "node:path";

/** Matches an import or a re-export of listed names. */
const NAMED = /^(import|export)( type)? \{([^}]*)\} from "(\.[^"]+)";\n/gm;
const REEXPORT_ALL = /^export (?:type )?\* from "(\.[^"]+)";\n/gm;
/** Matches a type that the compiler has inferred, such as `import("./a.js").Name`. */
const INLINE = /\bimport\("(\.[^"]+)"\)\.(\w+)/g;
/** Matches any reference to another module. */
const REFERENCE = /(?:\bfrom |^import |\bimport\()"(\.[^"]+)"/gm;

/** Stands for every name that a module exports. */
const ALL = "*";

/** Returns the declaration files that `entries` need, without the re-exports that no file imports. */
export function pruneDeclarations(
  files: ReadonlyMap<string, string>,
  entries: readonly string[],
): Map<string, string> {
  const needed = new Map<string, Set<string>>();
  const need = (path: string, name: string): void => {
    const text = files.get(path);
    const names = needed.get(path) ?? new Set();
    // A path in a comment has no file.
    if (text === undefined || names.has(name)) return;
    const isFirst = names.size === 0;
    needed.set(path, names.add(name));
    const uses = [...(isFirst ? listImports(text) : []), ...listOrigins(text, name)];
    for (const [specifier, used] of uses)
      need(posix.join(posix.dirname(path), specifier).replace(/\.js$/, ".d.ts"), used);
  };
  for (const path of entries) need(path, ALL);

  const kept = [...files].filter(([path]) => needed.has(path));
  return new Map(kept.map(([path, text]) => [path, keepReexports(text, needed.get(path) ?? new Set())]));
}

type Use = readonly [specifier: string, name: string];

/** Returns the names that a module's own declarations use. */
function listImports(text: string): Use[] {
  const named = [...text.matchAll(NAMED)].flatMap(([, keyword, , list = "", specifier = ""]) =>
    keyword === "import" ? parseList(list).map(({ original }): Use => [specifier, original]) : [],
  );
  const inline = [...text.matchAll(INLINE)].map(([, specifier = "", name = ""]): Use => [specifier, name]);
  const rest = text.replace(NAMED, "").replace(REEXPORT_ALL, "").replace(INLINE, "");
  const whole = [...rest.matchAll(REFERENCE)].map(([, specifier = ""]): Use => [specifier, ALL]);
  return [...named, ...inline, ...whole];
}

/** Returns the modules from which a module may re-export a name. */
function listOrigins(text: string, name: string): Use[] {
  const named = [...text.matchAll(NAMED)].flatMap(([, keyword, , list = "", specifier = ""]) =>
    parseList(list)
      .filter(({ alias }) => keyword === "export" && (name === ALL || alias === name))
      .map(({ original }): Use => [specifier, original]),
  );
  return [...named, ...[...text.matchAll(REEXPORT_ALL)].map(([, specifier = ""]): Use => [specifier, name])];
}

function keepReexports(text: string, names: ReadonlySet<string>): string {
  if (names.has(ALL)) return text;
  const pruned = text.replace(NAMED, (statement, keyword, type = "", list: string, specifier) => {
    if (keyword === "import") return statement;
    const kept = parseList(list).filter(({ alias }) => names.has(alias));
    if (kept.length === 0) return "";
    return `export${type} { ${kept.map(({ item }) => item).join(", ")} } from "${specifier}";\n`;
  });
  // Without any export, the file would no longer be a module.
  return /^export /m.test(pruned) ? pruned : `${pruned}export {};\n`;
}

/** Parses a list such as `a, type B as C`, which may contain comments. */
function parseList(list: string): { item: string; original: string; alias: string }[] {
  const items = list.replace(/\/\*[\s\S]*?\*\/|\/\/.*/g, "").split(",");
  return items
    .map((item) => item.trim())
    .filter((item) => item !== "")
    .map((item) => {
      const [original = "", alias = original] = item.replace(/^type /, "").split(" as ");
      return { item, original, alias };
    });
}
