import { execFile } from "node:child_process";
import { mkdtempSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, describe, expect, test } from "vitest";
import { writeFileAtomically, writeFileAtomicallySync } from "./write-file-atomically.ts";

const MODULE = new URL("./write-file-atomically.ts", import.meta.url).href;
const NO_LINKS = `fs.linkSync = () => { throw Object.assign(new Error("no links"), { code: "EPERM" }); };`;

let directory: string;
let path: string;

beforeEach(() => {
  directory = mkdtempSync(join(tmpdir(), "atomic-"));
  path = join(directory, "key");
});
afterEach(() => rmSync(directory, { recursive: true }));

/** Creates the secret file in another process, after running `setup` there. Returns the result or the error's code. */
function createInProcess(content: string, setup: string, shellSetup = ""): Promise<string> {
  const script = `
    import fs from "node:fs";
    import { syncBuiltinESMExports } from "node:module";
    ${setup}
    syncBuiltinESMExports();
    const { writeFileAtomicallySync } = await import(${JSON.stringify(MODULE)});
    try {
      console.log(String(writeFileAtomicallySync(process.argv[1], "${content}", { secret: true, exclusive: true })));
    } catch (error) {
      console.log(error.code);
    }`;
  const command = [process.execPath, "--input-type=module", "--eval", script, path];
  return new Promise((resolve) =>
    execFile("sh", ["-c", `${shellSetup} exec "$@"`, "sh", ...command], (_error, out) => resolve(out.trim())),
  );
}

describe.skipIf(process.platform === "win32")("a secret file", () => {
  test("is private even if it replaces a public file or a leftover", async () => {
    writeFileSync(`${path}.part`, "leftover", { mode: 0o644 });
    await writeFileAtomically(path, Uint8Array.of(1), { secret: true });
    expect(statSync(path).mode & 0o777).toBe(0o600);
    rmSync(path);
    writeFileSync(path, "old", { mode: 0o644 });
    writeFileAtomicallySync(path, "new", { secret: true });
    expect([statSync(path).mode & 0o777, readFileSync(path, "utf8")]).toEqual([0o600, "new"]);
  });

  test("leaves nothing behind if it cannot be written", async () => {
    expect(await createInProcess("a", "", "ulimit -f 0;")).toBe("EFBIG");
    expect(readdirSync(directory)).toEqual([]);
  });

  test.each([
    ["with", ""],
    ["without", NO_LINKS],
  ])("is created by exactly one of several writers, %s hard links", async (_, setup) => {
    // Pausing before the rename gives the other writers time to overtake.
    const slowRename = `const { renameSync } = fs;
      fs.renameSync = (...names) => { Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 500); renameSync(...names); };`;
    const contents = ["a", "b", "c"];
    const results = await Promise.all(
      contents.map((content) => createInProcess(content, setup + slowRename)),
    );
    expect(results.toSorted()).toEqual(["false", "false", "true"]);
    expect(readFileSync(path, "utf8")).toBe(contents[results.indexOf("true")]);
    expect(readdirSync(directory)).toEqual(["key"]);
  });

  test("does not appear if its writer is killed, and the retry removes the leftover", async () => {
    await createInProcess("a", `${NO_LINKS} fs.renameSync = () => process.kill(process.pid, "SIGKILL");`);
    expect(readdirSync(directory)).toEqual([expect.stringMatching(/\.part$/)]);
    expect(await createInProcess("b", NO_LINKS)).toBe("true");
    expect(readdirSync(directory)).toEqual(["key"]);
  });
});
