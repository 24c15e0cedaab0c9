/**
 * Enforces the layering rule in docs/internals/architecture.md. Each package belongs to a layer and must not import from a higher
 * one. Imports between packages must be acyclic and use declared entry points. The first two layers and the SDK must
 * run in a browser.
 */
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { builtinModules } from "node:module";
import { join, relative } from "node:path";

/** Maps each layer to the other layers that it may import from. */
const LAYERS: Readonly<Record<string, readonly string[]>> = {
  base: [],
  protocol: ["base"],
  node: ["base", "protocol"],
  fog: ["base", "protocol", "node"],
  wallet: ["base", "protocol", "node"],
  operations: ["base", "protocol", "node", "fog", "wallet"],
  devnet: ["base", "protocol", "node", "fog", "wallet", "operations"],
  apps: ["base", "protocol", "node", "fog", "wallet", "operations", "devnet"],
};

/**
 * The packages with stricter import rules than the rest of their layer, mapped to the layers that they may import from.
 * Their Node.js entry points are exempt.
 */
const RESTRICTED_PACKAGES: ReadonlyMap<string, readonly string[]> = new Map([["sdk", ["base", "protocol"]]]);

/** The directories of Node.js-only entry points in portable packages. */
const NODE_DIRECTORIES = ["src/files/"];

/** The built-ins that portable packages may load at run time if they are available. */
const OPTIONAL_BUILTINS = new Set(["node:crypto", "node:buffer"]);

const SCOPE = "@mobilecoin-ts/";
const IMPORT =
  /(?:^|\n)\s*(?:import|export)\s(?:[^"';]*?\sfrom\s*)?["']([^"']+)["']|import\(\s*["']([^"']+)["']\s*\)/g;
/** Matches the lines of a doc comment, whose examples import what an app would. */
const DOC_LINE = /^ *\* .*$/gm;
const RUNTIME_BUILTIN = /getBuiltinModule\b(?:\??\.?\(\s*["']([^"']+)["']\s*\))?/g;
const BUILTINS = new Set(builtinModules);

/** Returns the module specifiers that a source file imports or re-exports. */
export function importsOf(source: string): string[] {
  return [...source.replace(DOC_LINE, "").matchAll(IMPORT)].map((match) => match[1] ?? match[2] ?? "");
}

/**
 * Returns the built-ins that a source file loads at run time. A computed module name is reported as "an unspecified
 * built-in".
 */
export function runtimeBuiltins(source: string): string[] {
  return [...source.matchAll(RUNTIME_BUILTIN)].map((match) => match[1] ?? "an unspecified built-in");
}

export interface Package {
  /** The package name without its scope. */
  readonly name: string;
  readonly layer: string;
  /** The directory relative to the repository root, with forward slashes. */
  readonly folder: string;
  /** The entry points declared in package.json. */
  readonly entries: readonly string[];
}

export interface SourceFile {
  /** The path relative to the repository root, with forward slashes. */
  readonly path: string;
  readonly source: string;
}

const isPortable = ({ layer, name }: Package): boolean =>
  layer === "base" || layer === "protocol" || RESTRICTED_PACKAGES.has(name);

/** Returns a message for each violation in one file. Use `cyclesIn` to find cycles. */
export function violationsIn(file: SourceFile, packages: readonly Package[]): string[] {
  const own = packages.find(({ folder }) => file.path.startsWith(`${folder}/`));
  if (own === undefined) return [];
  const inside = file.path.slice(own.folder.length + 1);
  const isTest = inside.endsWith(".test.ts") || inside.includes("/testing/") || !inside.startsWith("src/");
  const isForNode = NODE_DIRECTORIES.some((directory) => inside.startsWith(directory));
  const needsBrowser = isPortable(own) && !isTest && !isForNode;
  const breaches: string[] = [];
  for (const specifier of importsOf(file.source)) {
    if (specifier.startsWith(SCOPE)) {
      const breach = importViolation(own, specifier, packages, isForNode);
      if (breach !== undefined) breaches.push(`${file.path} imports ${specifier}, ${breach}`);
    } else if (specifier.startsWith("..") && escapes(inside, specifier) && !(isTest && isTool(specifier))) {
      breaches.push(`${file.path} imports ${specifier}, which is outside its package`);
    } else if (own.layer !== "apps" && specifier === "commander") {
      breaches.push(`${file.path} imports ${specifier}, but only apps may read a command line`);
    } else if (needsBrowser && isBuiltin(specifier)) {
      breaches.push(`${file.path} uses ${specifier}, but ${own.name} must run in a browser`);
    }
  }
  for (const name of needsBrowser ? runtimeBuiltins(file.source) : []) {
    if (!OPTIONAL_BUILTINS.has(name)) {
      breaches.push(
        `${file.path} loads ${name} at run time, but ${own.name} must run in a browser without it`,
      );
    }
  }
  return breaches;
}

function importViolation(
  own: Package,
  specifier: string,
  packages: readonly Package[],
  isForNode: boolean,
): string | undefined {
  const [name = "", ...rest] = specifier.slice(SCOPE.length).split("/");
  const target = packages.find((candidate) => candidate.name === name);
  if (target === undefined) return "which is not a package in this repository";
  if (target === own) return "which is the package itself";
  const narrower = isForNode ? undefined : RESTRICTED_PACKAGES.get(own.name);
  const allowed = narrower ?? [...(LAYERS[own.layer] ?? []), own.layer];
  if (!allowed.includes(target.layer)) return `but ${own.name} may not import from the ${target.layer} layer`;
  return isExported(rest.join("/"), target.entries) ? undefined : `which ${target.name} does not export`;
}

function isBuiltin(specifier: string): boolean {
  return specifier.startsWith("node:") || BUILTINS.has(specifier);
}

function isExported(subpath: string, entries: readonly string[]): boolean {
  const wanted = subpath === "" ? "." : `./${subpath}`;
  return entries.some((entry) =>
    entry.endsWith("/*") ? wanted.startsWith(entry.slice(0, -1)) : entry === wanted,
  );
}

/** Returns whether an import refers to the kernel tooling, which is shared by all packages that have a kernel. */
function isTool(specifier: string): boolean {
  return /^[./]+\/scripts\/kernel\//.test(specifier);
}

function escapes(inside: string, specifier: string): boolean {
  const depth = inside.split("/").length - 1;
  const ups = specifier.split("/").filter((part) => part === "..").length;
  return ups > depth;
}

/** Returns a message for each import cycle. `imports` maps each package to the packages that it imports. */
export function cyclesIn(imports: ReadonlyMap<string, ReadonlySet<string>>): string[] {
  const done = new Set<string>();
  const walk = (name: string, path: readonly string[]): string[] => {
    const start = path.indexOf(name);
    if (start >= 0)
      return [`${[...path.slice(start), name].join(" imports ")}: import cycles are not allowed`];
    if (done.has(name)) return [];
    const found = [...(imports.get(name) ?? [])].flatMap((next) => walk(next, [...path, name]));
    done.add(name);
    return found;
  };
  return [...imports.keys()].flatMap((name) => walk(name, []));
}

/** Returns every package in the repository. A package's directory determines its layer. */
export function packagesOf(root: string): Package[] {
  const directories = (directory: string): string[] =>
    readdirSync(join(root, directory), { withFileTypes: true })
      .filter((entry) => entry.isDirectory() && entry.name !== "node_modules")
      .map((entry) => `${directory}/${entry.name}`);
  const read = (directory: string, layer: string): Package[] => {
    const manifest = join(root, directory, "package.json");
    if (!existsSync(manifest)) return [];
    const { name, exports = {} }: { name: string; exports?: Record<string, string> } = JSON.parse(
      readFileSync(manifest, "utf8"),
    );
    return [{ name: name.slice(SCOPE.length), layer, folder: directory, entries: Object.keys(exports) }];
  };
  return [
    ...directories("packages").flatMap((directory) => {
      const layer = directory.split("/")[1] ?? "";
      const own = read(directory, layer);
      return own.length > 0 ? own : directories(directory).flatMap((inner) => read(inner, layer));
    }),
    ...directories("apps").flatMap((directory) => read(directory, "apps")),
  ];
}

/** Returns every violation in the repository. */
export function checkLayers(root: string): string[] {
  const packages = packagesOf(root);
  const imports = new Map(packages.map(({ name }) => [name, new Set<string>()]));
  const breaches = packages.flatMap((own) =>
    readdirSync(join(root, own.folder), { recursive: true, withFileTypes: true })
      .filter((entry) => entry.isFile() && /\.tsx?$/.test(entry.name))
      .map((entry) => relative(root, join(entry.parentPath, entry.name)).replaceAll("\\", "/"))
      .filter((path) => !path.includes("/node_modules/") && !path.includes("/src/kernel/"))
      .flatMap((path) => {
        const source = readFileSync(join(root, path), "utf8");
        for (const specifier of path.endsWith(".test.ts") ? [] : importsOf(source)) {
          if (!specifier.startsWith(SCOPE)) continue;
          imports.get(own.name)?.add(specifier.slice(SCOPE.length).split("/")[0] ?? "");
        }
        return violationsIn({ path, source }, packages);
      }),
  );
  return [...breaches, ...cyclesIn(imports)];
}
