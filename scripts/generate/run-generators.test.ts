import { existsSync, globSync, mkdtempDisposableSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, matchesGlob } from "node:path";
import { expect, test } from "vitest";
import { deploymentFiles } from "../../deploy/files.ts";
import { GENERATORS } from "./generators.ts";
import { runGenerators } from "./run-generators.ts";

const root = join(import.meta.dirname, "../..");

/** Runs one generator per script, in a directory that has `old.txt`. Returns the report without its durations. */
function run(scripts: Record<string, string>) {
  using directory = mkdtempDisposableSync(join(tmpdir(), "generate-"));
  writeFileSync(join(directory.path, "old.txt"), "old");
  const generators = Object.entries(scripts).map(([name, code]) => {
    writeFileSync(join(directory.path, `${name}.mjs`), `import fs from "node:fs";\n${code}`);
    return { name, script: `${name}.mjs`, files: ["*.txt"] };
  });
  let report = "";
  const hasSucceeded = runGenerators(directory.path, generators, (text) => {
    report += text.replace(/ \(\d+ s\)/, "");
  });
  return { hasSucceeded, lines: report.trimEnd().split(/\n */) };
}

test("generators run in order, and only real changes are reported", () => {
  expect(
    run({ move: 'fs.renameSync("old.txt", "new.txt")', same: 'fs.writeFileSync("new.txt", "old")' }),
  ).toEqual({
    hasSucceeded: true,
    lines: [
      "[1/2] move ... updated",
      "new.txt",
      "old.txt (deleted)",
      "[2/2] same ... unchanged",
      "Changed 2 files.",
    ],
  });
});

test("a failure is reported with its output, and the other generators still run", () => {
  expect(
    run({
      broken: 'console.error("no input"); process.exitCode = 1',
      next: 'fs.writeFileSync("old.txt", "new")',
    }),
  ).toEqual({
    hasSucceeded: false,
    lines: [
      "[1/2] broken ... FAILED",
      "no input",
      "[2/2] next ... updated",
      "old.txt",
      "Changed 1 file.",
      "Not updated: *.txt, because broken failed. See its error above.",
    ],
  });
});

test.each(GENERATORS)("$name has a script and files, and none is a release fixture", ({ script, files }) => {
  expect(existsSync(join(root, script))).toBe(true);
  for (const pattern of files) {
    const paths = globSync(pattern, { cwd: root });
    expect(paths, pattern).not.toEqual([]);
    expect(paths.filter((path) => matchesGlob(path, "test/integration/releases/**"))).toEqual([]);
  }
});

test("the generators list every deployment file", () => {
  const patterns = GENERATORS.flatMap(({ files }) => files);
  const paths = [...deploymentFiles().keys()];
  expect(paths.filter((path) => !patterns.some((pattern) => matchesGlob(path, pattern)))).toEqual([]);
});
