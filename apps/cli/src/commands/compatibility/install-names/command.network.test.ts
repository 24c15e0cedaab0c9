import { spawnSync } from "node:child_process";
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { afterEach, beforeEach, expect, test } from "vitest";
import { REFERENCE_PROGRAMS } from "../../../reference/programs.ts";

const main = fileURLToPath(new URL("../../../main.ts", import.meta.url));
let directory: string;

beforeEach(() => {
  directory = mkdtempSync(join(tmpdir(), "names '"));
});
afterEach(() => rmSync(directory, { recursive: true }));

function run(command: string, ...args: readonly string[]) {
  const { status, stdout, stderr } = spawnSync(command, args, {
    encoding: "utf8",
    env: { MC_SENTRY_DSN: "x" },
  });
  return { status, stdout, stderr };
}
const install = (...args: readonly string[]) =>
  run(process.execPath, main, "install-names", "--to", join(directory, "bin"), ...args);

test("installs launchers under the reference program names and leaves other files alone", () => {
  expect(install()).toMatchObject({ status: 0, stdout: expect.stringContaining("launchers in") });
  expect(readdirSync(join(directory, "bin"))).toEqual(Object.keys(REFERENCE_PROGRAMS).sort());
  const decoder = join(directory, "bin", "mc-util-b58-decoder");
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
  expect(readdirSync(join(directory, "bin"))).toEqual(["mc-util-b58-decoder"]);
  expect(readFileSync(decoder, "utf8")).toBe("somebody's");
});
