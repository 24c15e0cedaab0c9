import { spawnSync } from "node:child_process";
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { afterEach, beforeEach, expect, test } from "vitest";
import { REFERENCE_PROGRAMS } from "../../reference/programs.ts";

const main = fileURLToPath(new URL("../../main.ts", import.meta.url));
let folder: string;

beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), "names '"));
});
afterEach(() => rmSync(folder, { recursive: true }));

function run(command: string, ...words: readonly string[]) {
  const { status, stdout, stderr } = spawnSync(command, words, {
    encoding: "utf8",
    env: { MC_SENTRY_DSN: "x" },
  });
  return { status, stdout, stderr };
}
const install = (...words: readonly string[]) =>
  run(process.execPath, main, "install-names", "--to", join(folder, "bin"), ...words);

test("installs launchers under the reference program names and leaves other files alone", () => {
  expect(install()).toMatchObject({ status: 0, stdout: expect.stringContaining("launchers in") });
  expect(readdirSync(join(folder, "bin"))).toEqual(Object.keys(REFERENCE_PROGRAMS).sort());
  const decoder = join(folder, "bin", "mc-util-b58-decoder");
  expect(run(decoder, "no code")).toMatchObject({
    status: 1,
    stdout: expect.stringContaining("Failed decoding b58"),
    stderr: "note: MC_SENTRY_DSN has no effect: errors are only reported to the log\n",
  });
  writeFileSync(decoder, "somebody's");
  expect(install()).toMatchObject({
    status: 1,
    stderr: expect.stringContaining("did not create: mc-util-b58-decoder"),
  });
  expect(install("--remove")).toMatchObject({ status: 0 });
  expect(readdirSync(join(folder, "bin"))).toEqual(["mc-util-b58-decoder"]);
  expect(readFileSync(decoder, "utf8")).toBe("somebody's");
});
