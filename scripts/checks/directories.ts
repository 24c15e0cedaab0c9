/**
 * Enforces the direction of imports between the top-level directories and the suites in `test`. Product code must not depend on test code, and the
 * test suites share code only through the test kit. See layers.ts for the rules between packages.
 */
import { globSync, readFileSync } from "node:fs";
import { join, posix } from "node:path";
import { importsOf, type SourceFile } from "./layers.ts";

const TOOLS = ["scripts", "deploy", "test/conformance"];

/** Maps each directory of tests or tools to the others that it may refer to. All of them may refer to the packages. */
const ALLOWED: ReadonlyMap<string, readonly string[]> = new Map([
  ["bench", ["test/testkit", ...TOOLS]],
  ["test/integration", ["test/testkit", ...TOOLS]],
  ["test/simulations", ["test/testkit", "test/proofs", ...TOOLS]],
  ["test/testkit", TOOLS],
  ["test/proofs", ["scripts"]],
  ["scripts", TOOLS],
  ["deploy", []],
  ["test/conformance", []],
]);

const PRODUCT = ["apps", "bin", "entries", "examples", "packages"];

/** Packages build and test their WebAssembly kernels with this tooling. */
const KERNEL_TOOLS = "scripts/kernel/";

const CLI = "apps/cli/";

/** Matches the tests, benchmarks, checks and generators. Code that anything else shares with the CLI belongs in a package. */
const CLI_IMPORTERS =
  /^(?:apps\/cli\/|test\/|bench\/|scripts\/(?:checks\/|generate\/|lock-enclaves\.ts$))|\.test\.tsx?$/;

/** Paths that are relative to the module, such as the entry file of a worker. */
const RELATIVE_PATH =
  /new URL\(\s*["'`]([^"'`]+)["'`],\s*import\.meta\.url|(?:import\.meta\.dirname,|import\.meta\.resolve\(|import\((?=`))((?:\s*["'`][^"'`]+["'`],?)+)/g;

/** Returns a message for each import or module-relative path in one file that points in a forbidden direction. */
export function forbiddenReferencesIn({ path, source }: SourceFile): string[] {
  const own = findArea(path);
  const imports = importsOf(source.replace(/(^|\s)\/\/ .*/g, "")).filter((specifier) =>
    specifier.startsWith("."),
  );
  const references = [
    ...imports,
    ...Array.from(source.matchAll(RELATIVE_PATH), (match) => match[1] ?? joinSegments(match[2] ?? "")),
  ];
  return references.flatMap((reference) => {
    const target = posix.join(posix.dirname(path), reference);
    // Any file may start the CLI as a process, so only imports count.
    if (target.startsWith(CLI) && imports.includes(reference) && !CLI_IMPORTERS.test(path))
      return [
        `${path} imports ${target}, but only tests, generators, checks and benchmarks may import the CLI; move the code to a package`,
      ];
    const other = findArea(target);
    if (other === own || !ALLOWED.has(other) || ALLOWED.get(own)?.includes(other)) return [];
    if (own === "packages" && target.startsWith(KERNEL_TOOLS)) return [];
    return [`${path} refers to ${target}, but ${own} may not depend on ${other}`];
  });
}

/** Returns a path's top-level directory, or its suite if it is in `test`. */
function findArea(path: string): string {
  return path.split("/", path.startsWith("test/") ? 2 : 1).join("/");
}

/** Returns the path that a list of string literals forms. */
function joinSegments(literals: string): string {
  return posix.join(...(literals.match(/[^"'`,\s]+/g) ?? []));
}

/** Returns every forbidden reference in the repository. */
export function checkDirectories(root: string): string[] {
  const pattern = `{${[...ALLOWED.keys(), ...PRODUCT].join(",")}}/**/*.{ts,tsx,js,mjs}`;
  return globSync(pattern, { cwd: root, exclude: ["**/node_modules", "**/generated"] }).flatMap((file) =>
    forbiddenReferencesIn({
      path: file.replaceAll("\\", "/"),
      source: readFileSync(join(root, file), "utf8"),
    }),
  );
}
