import { execFileSync } from "node:child_process";
import { chmodSync, globSync, mkdirSync, mkdtempSync, rmSync, statSync, writeFileSync } from "node:fs";
import { isBuiltin } from "node:module";
import { tmpdir } from "node:os";
import { dirname, join, posix } from "node:path";
import type { OutputChunk } from "rolldown";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { OWN } from "./bundle.ts";
import { bundlePrograms, createChunks, SHARED_CHUNKS } from "./programs.ts";
import type { PackageFiles } from "./published.ts";
import { compileSources, findReachable, listStaticImports, memoize } from "./testing/built-modules.ts";

const root = join(import.meta.dirname, "../..");

const SOURCES = {
  "package.json": '{ "type": "module" }',
  "cli/main.js": "console.log(await (await import('../tool/deep/tasks.js'))[process.argv[2]]());",
  "tool/deep/data.txt": "hi",
  "tool/deep/tasks.js": `
    import { once } from "node:events";
    import { readFileSync } from "node:fs";
    import { Worker } from "node:worker_threads";
    import { hex } from "@scure/base";
    export const readData = () => hex.encode(readFileSync(new URL("./data.txt", import.meta.url)));
    export const quoteCode = () => "import.meta.url";
    export const captureStack = () => new Error().stack;
    export async function findThreadCache() {
      const thread = new Worker(new URL("./thread.js", import.meta.url), { env: {} });
      return (await once(thread, "message"))[0];
    }`,
  "tool/deep/thread.js": `
    import { getCompileCacheDir } from "node:module";
    import { parentPort } from "node:worker_threads";
    parentPort.postMessage(getCompileCacheDir() ?? "none");`,
};

let directory: string;
let files: PackageFiles;

beforeAll(async () => {
  directory = mkdtempSync(join(tmpdir(), "programs-"));
  const sources = new Map(Object.entries(SOURCES));
  files = await bundlePrograms(root, sources, ["cli/main.js"]);
  for (const [path, content] of [...sources, ...files]) {
    mkdirSync(dirname(join(directory, path)), { recursive: true });
    writeFileSync(join(directory, path), content);
  }
});
afterAll(() => rmSync(directory, { recursive: true, force: true }));

const createHome = (): string => mkdtempSync(join(directory, "home-"));

function run(task: string, caches = createHome()): string {
  const env = { XDG_CACHE_HOME: caches };
  return execFileSync(process.execPath, [join(directory, "cli/main.js"), task], {
    env,
    encoding: "utf8",
  }).trim();
}

test("a program finds its data files, and includes its libraries with their licenses", () => {
  expect(run("readData")).toBe("6869");
  expect(files.get("programs/licenses.txt")).toMatch(/@scure\/base \S+ \(MIT\).*Copyright/s);
});

test("code in a string, such as an enclave's banner, is unchanged", () => {
  expect(run("quoteCode")).toBe("import.meta.url");
});

test("stack traces name functions", () => {
  expect(run("captureStack")).toMatch(/captureStack .*tasks\.js:\d+/);
});

describe.skipIf(process.platform === "win32")("the compile cache", () => {
  test("is private, and does not apply to a thread that starts as enclaves do", () => {
    const caches = createHome();
    expect(run("findThreadCache", caches)).toBe("none");
    expect(globSync("mobilecoin-ts/*/*", { cwd: caches })).not.toEqual([]);
    expect(statSync(join(caches, "mobilecoin-ts")).mode & 0o777).toBe(0o700);
  });

  test.each([
    [".", 0o777],
    ["caches", 0o770],
    ["caches/mobilecoin-ts", 0o1777],
  ])("is not used if other users can write to %s", (path, mode) => {
    const home = createHome();
    mkdirSync(join(home, "caches/mobilecoin-ts"), { recursive: true, mode: 0o700 });
    chmodSync(join(home, path), mode);
    expect(run("readData", join(home, "caches"))).toBe("6869");
    expect(globSync("caches/mobilecoin-ts/*", { cwd: home })).toEqual([]);
  });

  test("is not used if the user has no cache directory", () => {
    const home = createHome();
    expect(run("readData", join(home, "missing"))).toBe("6869");
    expect(globSync("*", { cwd: home })).toEqual([]);
  });
});

describe("the workspace's programs", () => {
  let sources: PackageFiles;
  let chunks: ReadonlyMap<string, OutputChunk>;

  beforeAll(async () => {
    sources = await compileSources(root);
    chunks = new Map(
      (await createChunks(root, sources)).map((chunk) => [`./${posix.basename(chunk.fileName)}`, chunk]),
    );
  });

  const readSource = (path: string): string => String(sources.get(path) ?? "");
  const listSourceImports = memoize((path) =>
    listStaticImports(readSource(path)).map((name) =>
      name.startsWith(".") ? posix.join(posix.dirname(path), name) : name,
    ),
  );
  const listChunkImports = memoize((name) => listStaticImports(chunks.get(name)?.code ?? ""));
  /** Returns the own modules in a chunk, or the name itself if it is an external library. */
  const listOwnModules = (name: string): string[] =>
    chunks
      .get(name)
      ?.moduleIds.filter((id) => id.startsWith(OWN))
      .map((id) => id.slice(OWN.length)) ?? [name];

  /** Returns the packages and libraries that the modules belong to or import directly. */
  function listPackages(modules: readonly string[]): Set<string> {
    const libraries = modules.flatMap(listSourceImports).filter((name) => !sources.has(name));
    const names = [...modules, ...libraries].filter((name) => !isBuiltin(name));
    return new Set(names.map((name) => name.split("/", name.startsWith("@") ? 2 : 1).join("/")));
  }

  /** Returns the modules of the sources that a chunk replaces. Every program may also load the shared chunks. */
  function listAllowedModules(path: string): string[] {
    const shared = [...sources.keys()].filter((name) =>
      SHARED_CHUNKS.some(({ test }) => test.test(OWN + name)),
    );
    return findReachable([path, ...shared], listSourceImports);
  }

  // A process loads its entry and some dynamic imports, so checking each of those covers every command in every
  // configuration, including the child processes.
  test("no entry or dynamic import loads a package or library that its sources do not", () => {
    const extras = new Map<string, string[]>();
    for (const [name, { facadeModuleId }] of chunks) {
      if (!facadeModuleId?.startsWith(OWN)) continue;
      const path = facadeModuleId.slice(OWN.length);
      const allowed = listPackages(listAllowedModules(path));
      const loaded = listPackages(findReachable([name], listChunkImports).flatMap(listOwnModules));
      extras.set(
        path,
        [...loaded].filter((library) => !allowed.has(library)),
      );
    }

    const commands = ["cli/program.js", "cli/commands/compatibility/reference-commands.js"].flatMap((list) =>
      [...readSource(list).matchAll(/\bimport\("(.+?)"\)/g)].map(([, path = ""]) =>
        posix.join(posix.dirname(list), path),
      ),
    );
    expect(commands).toContain("cli/commands/node-operators/consensus-node/command.js");
    expect(commands.filter((path) => !extras.has(path))).toEqual([]);
    expect([...extras].filter(([, libraries]) => libraries.length > 0)).toEqual([]);
  });

  test("no module loads a PostgreSQL driver before it opens such a database", () => {
    const imports = [...chunks.keys()].flatMap(listChunkImports);
    expect(imports.filter((name) => ["pg", "@electric-sql/pglite"].includes(name))).toEqual([]);
  });

  test("chunks have no import cycles, so each module is initialized after its dependencies", () => {
    const isCyclic = (name: string): boolean =>
      findReachable(listChunkImports(name), listChunkImports).includes(name);
    expect([...chunks.keys()].filter(isCyclic)).toEqual([]);
  });
});
