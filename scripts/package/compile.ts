/** Compiles the TypeScript sources to JavaScript and declarations. */

import { spawnSync } from "node:child_process";
import {
  existsSync,
  globSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  writeFileSync,
} from "node:fs";
import { basename, join, posix, relative } from "node:path";
import { bundleEnclave, listBundledPackages } from "@mobilecoin-ts/enclave";
import { transform } from "esbuild";
import { licencesOf } from "../apps/licences.ts";
import { pageFile, WORKER_STARTER, withWorkerInside } from "./browser.ts";
import type { Build } from "./build.ts";
import { listPublicEntries } from "./public-entries.ts";
import { locateBuiltFile } from "./published.ts";
import { REACT_NATIVE_MODULES } from "./react-native.ts";
import { entriesOf, oldestEngines, readManifest, SCOPE, type WorkspacePackage } from "./workspace.ts";

/** The path of the single-file SDK bundle, for web pages that do not use a bundler. */
const PAGE_FILE = "sdk/browser.js";

/** The functions that generate the modules into which other code is inlined, by source path. */
const GENERATED = new Map([[WORKER_STARTER, withWorkerInside], ...REACT_NATIVE_MODULES]);

const NOT_PUBLISHED = /\/(?:kernel|testing)\/|\.test\.ts$/;

/**
 * Matches `new URL(path, import.meta.url)` expressions. They refer to data files, directories, and the entry points of
 * threads and processes.
 */
const ADDRESS = /new URL\("(\.[^"]+)", import\.meta\.url\)/g;
const ENCLAVE_PROGRAM = /^enclaveMain\(/m;

/**
 * Compiles everything reachable from the packages' entry points and commands, without type checking.
 *
 * @param directory A scratch directory.
 */
export async function compileWorkspace(
  root: string,
  packages: readonly WorkspacePackage[],
  directory: string,
): Promise<Build> {
  const addressed = addressedFiles(root, packages);
  const data = addressed.filter((path) => !path.endsWith(".ts"));
  const programs = addressed.filter((path) => path.endsWith(".ts"));
  const isEnclave = (path: string): boolean => ENCLAVE_PROGRAM.test(readFileSync(join(root, path), "utf8"));
  const entries = packages.flatMap((own) =>
    [...entriesOf(root, own)].map(
      ([entry, path]) => [posix.join(SCOPE + own.name, entry), posix.join(own.folder, path)] as const,
    ),
  );
  const commands = packages.flatMap(({ folder, manifest }) =>
    Object.values(manifest.bin ?? {}).map((path) => posix.join(folder, path)),
  );
  const replacements = packages.flatMap(({ folder, manifest }) =>
    Object.values(manifest["react-native"] ?? {}).map((path) => posix.join(folder, path)),
  );
  const output = join(directory, "declarations");
  writeDeclarations(root, {
    entries: new Map(entries),
    programs: [
      ...listPublicEntries(root, packages).values(),
      ...commands,
      ...replacements,
      ...programs.filter((path) => !isEnclave(path)),
    ],
    output,
  });

  const builtPath = (path: string): string => locateBuiltFile(path, packages);
  const modules = new Map<string, string>();
  const target = oldestEngines(readManifest(root));
  const commit = commitOf(root);
  const sources = globSync("**/*.d.ts", { cwd: output }).map((path) => path.replace(/\.d\.ts$/, ""));
  for (const path of sources.map((source) => source.replaceAll("\\", "/")).sort()) {
    modules.set(`${builtPath(path)}.d.ts`, readFileSync(join(output, `${path}.d.ts`), "utf8"));
    const file = join(root, `${path}.ts`);
    const generated = await GENERATED.get(`${path}.ts`)?.(file, target);
    const { code, map } = await javaScriptOf(generated ?? readFileSync(file, "utf8"), file, target, commit);
    modules.set(`${builtPath(path)}.js`, code);
    if (generated === undefined) modules.set(`${builtPath(path)}.js.map`, map);
  }
  const verbatim = new Map<string, Uint8Array>(
    data.map((path) => [builtPath(path), readFileSync(join(root, path))]),
  );
  for (const path of programs.filter(isEnclave)) {
    // Bundle the enclave from source, so that it has the same measurement in the checkout and in the installed package.
    const { file } = await bundleEnclave(join(root, path), { folder: join(directory, "enclaves") });
    verbatim.set(builtPath(path).replace(/ts$/, "js"), readFileSync(file));
    // The notices are in a separate file so that they are not measured.
    const bundled = await listBundledPackages(join(root, path));
    const notices = licencesOf(
      root,
      bundled
        .flatMap((library) => library.sources)
        .map((source) => relative(root, source).replaceAll("\\", "/")),
    );
    verbatim.set(builtPath(path).replace(/ts$/, "licenses.txt"), new TextEncoder().encode(notices));
  }
  verbatim.set(PAGE_FILE, await pageFile(root, target));
  return { modules, verbatim };
}

/** Returns the files that the packages' sources reference by URL, relative to the root. */
function addressedFiles(root: string, packages: readonly WorkspacePackage[]): string[] {
  return packages.flatMap(({ folder }) =>
    globSync(`${folder}/src/**/*.ts`, { cwd: root })
      .map((path) => path.replaceAll("\\", "/"))
      .filter((path) => !NOT_PUBLISHED.test(path))
      .flatMap((path) =>
        [...readFileSync(join(root, path), "utf8").matchAll(ADDRESS)].map(([, file = ""]) =>
          posix.join(posix.dirname(path), file),
        ),
      )
      // Files outside the package are optional and may not exist.
      .filter((path) => path.startsWith(`${folder}/src/`) && existsSync(join(root, path)))
      .flatMap((path) => filesIn(root, path)),
  );
}

/** Returns every file under `path`. If `path` is itself a file, returns a list that contains only that path. */
function filesIn(root: string, path: string): string[] {
  if (!statSync(join(root, path)).isDirectory()) return [path];
  return readdirSync(join(root, path)).flatMap((name) => filesIn(root, posix.join(path, name)));
}

interface Compilation {
  /** The entry points' source files, keyed by import specifier. */
  readonly entries: ReadonlyMap<string, string>;
  /** The source files to compile in addition to the entry points. */
  readonly programs: readonly string[];
  readonly output: string;
}

/**
 * Compiles a source file, lowering any syntax that the oldest supported engines do not implement. It adds no
 * built-ins: tsconfig.portable.json restricts portable code to ES2024's, plus the disposable stacks, which only servers use.
 */
async function javaScriptOf(
  source: string,
  file: string,
  target: string[],
  commit: string | undefined,
): Promise<{ readonly code: string; readonly map: string }> {
  return transform(source, {
    sourcefile: basename(file),
    sourcemap: "external",
    sourcesContent: false,
    loader: "ts",
    tsconfigRaw: { compilerOptions: { verbatimModuleSyntax: true } },
    target,
    // React Native's Babel preset rejects static blocks.
    supported: { "class-static-blocks": false },
    charset: "utf8",
    ...(commit === undefined ? {} : { define: { "process.env.GIT_COMMIT": JSON.stringify(commit) } }),
  });
}

/**
 * Returns the commit that servers report. For builds outside a checkout, set `GIT_COMMIT`, which takes precedence over
 * git. Returns undefined if neither is available.
 */
function commitOf(root: string): string | undefined {
  const { GIT_COMMIT } = process.env;
  if (GIT_COMMIT) return GIT_COMMIT;
  const args = ["describe", "--always", "--dirty=-modified"];
  const { status, stdout } = spawnSync("git", args, { cwd: root, encoding: "utf8" });
  return status === 0 ? stdout.trim() : undefined;
}

function writeDeclarations(root: string, { entries, programs, output }: Compilation): void {
  rmSync(output, { recursive: true, force: true });
  mkdirSync(output, { recursive: true });
  const config = join(output, "tsconfig.json");
  const settings = {
    extends: join(root, "tsconfig.json"),
    compilerOptions: {
      noEmit: false,
      noCheck: true,
      declaration: true,
      emitDeclarationOnly: true,
      rootDir: root,
      outDir: output,
      // Map workspace imports directly to their source files. Otherwise, they would resolve through `node_modules`, and
      // the compiler emits no output for files in that directory.
      paths: Object.fromEntries([...entries].map(([specifier, path]) => [specifier, [join(root, path)]])),
    },
    files: [...entries.values(), ...programs].map((path) => join(root, path)),
    include: [],
  };
  writeFileSync(config, JSON.stringify(settings));
  const compiler = join(root, "node_modules/typescript/bin/tsc");
  const { status, stdout, stderr } = spawnSync(process.execPath, [compiler, "-p", config], {
    cwd: root,
    encoding: "utf8",
  });
  if (status !== 0) throw new Error(`failed to compile the sources:\n${stdout}${stderr}`);
}
