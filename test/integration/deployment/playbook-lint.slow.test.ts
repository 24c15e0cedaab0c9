import { spawnSync } from "node:child_process";
import { cpSync, mkdtempDisposableSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, test } from "vitest";

test("the Fog playbook passes ansible-lint's production profile", ({ skip }) => {
  skip(spawnSync("sh", ["-c", "command -v ansible-lint"]).status !== 0, "ansible-lint is not installed");
  // The linter writes caches to the project and the home directory, and reads settings from both.
  using copy = mkdtempDisposableSync(join(tmpdir(), "playbook-lint-"));
  cpSync(join(import.meta.dirname, "../../../deploy/fog"), copy.path, { recursive: true });

  const flags = ["--offline", "--strict", "--nocolor", "--profile", "production"];
  const { status, stdout, stderr } = spawnSync("ansible-lint", [...flags, "playbook.yaml"], {
    cwd: copy.path,
    env: { PATH: process.env.PATH, HOME: copy.path, LC_ALL: "C.UTF-8" },
    encoding: "utf8",
  });
  expect(status, `${stdout}${stderr}`).toBe(0);
});
