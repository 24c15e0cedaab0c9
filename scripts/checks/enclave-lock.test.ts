import { globSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { describeBundle, readSourceLock } from "../../apps/cli/src/commands/enclave/lock-files.ts";
import { PROGRAM_NAMES, programNamed } from "../../packages/operations/src/enclaves/programs.ts";
import { readImageNodeVersion } from "../release/image-node.ts";

const root = join(import.meta.dirname, "../..");
const read = (path: string) => readFileSync(join(root, path), "utf8");
const lock = readSourceLock();

describe.each(PROGRAM_NAMES)("the %s bundle", (name) => {
  test("matches the lock file", async () => {
    expect(await describeBundle(name), "if the change is intended, run: npm run generate").toEqual(
      lock.bundles[name],
    );
  });

  test("has no documentation comments, installation paths or renamed error classes", async () => {
    const { file } = await (await programNamed(name)).bundle();
    const unwanted = /^\s*\/\*\*.*|node_modules\/\S*|\b(?:class _\w*Error\b|\w*Error\d+ = class)/gm;
    expect(readFileSync(file, "utf8").match(unwanted)).toBeNull();
  });

  test("has a higher security version than every release with different code", () => {
    const files = globSync("test/integration/releases/*/enclaves.lock.json", { cwd: root });
    expect(files).not.toEqual([]);
    const current = lock.bundles[name];
    for (const file of files) {
      const { node, bundles } = JSON.parse(read(file));
      if (bundles[name].sha256 === current?.sha256 && node.sha256 === lock.node.sha256) continue;
      expect(current?.securityVersion, `raise securityVersion above that in ${file}`).toBeGreaterThan(
        bundles[name].securityVersion,
      );
    }
  });
});

test("the lock file has the container image's Node.js", () => {
  expect(lock.node.version, "run npm run generate").toBe(readImageNodeVersion(root));
});
