import { execFileSync } from "node:child_process";
import { chmodSync, globSync, mkdirSync, mkdtempSync, rmSync, statSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { bundlePrograms } from "./programs.ts";
import type { PackageFiles } from "./published.ts";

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
  files = await bundlePrograms(join(import.meta.dirname, "../.."), new Map(Object.entries(SOURCES)), [
    "cli/main.js",
  ]);
  for (const [path, content] of files) {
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
