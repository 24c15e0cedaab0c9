import { spawnSync } from "node:child_process";
import { existsSync, mkdirSync, mkdtempDisposableSync, readFileSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, test } from "vitest";

const DEPLOY = join(import.meta.dirname, "../../../deploy/fog");
const PAGE = new URL("../../../docs/operators/fog-go-live.md", import.meta.url);

test("the steps of Go live are numbered through all of its sections", () => {
  const numbers = readFileSync(PAGE, "utf8").match(/^\d+(?=\. )/gm) ?? [];
  expect(numbers.map(Number)).toEqual(Array.from(numbers, (_, index) => index + 1));
});

test("the backup guide quotes the script that Go live runs", () => {
  const script = readFileSync(join(DEPLOY, "configure-backup.sh"), "utf8");
  const commands = script.slice(script.indexOf("show() {")).replaceAll(/^#.*\n/gm, "");
  expect(readFileSync(join(DEPLOY, "archive.md"), "utf8").replaceAll(/^ {3}/gm, "")).toContain(commands);
});

test.runIf(process.platform === "linux")("the keys are deleted only after two drives have them", () => {
  using directory = mkdtempDisposableSync(join(tmpdir(), "fog-root-key-"));
  const locate = (name: string) => join(directory.path, name);
  for (const name of ["certificates", "gramine", "bin", "a", "b", "other", "signer"]) mkdirSync(locate(name));
  for (const name of [
    "certificates/root.key",
    "certificates/root.pem",
    "token",
    "other/root.key",
    "signer/enclave-key.pem",
  ])
    writeFileSync(locate(name), name);
  const env = {
    MC_FOG_DIR: directory.path,
    XDG_CONFIG_HOME: directory.path,
    PATH: `${locate("bin")}:${process.env.PATH}`,
  };
  const run = (...words: string[]) =>
    spawnSync("sh", [join(DEPLOY, "root-key.sh"), ...words], { cwd: directory.path, env, encoding: "utf8" });

  expect(run("copy", "a").stderr).toContain("Nothing is mounted at a");
  expect(existsSync(locate("a/root.key"))).toBe(false);
  expect(run("delete").stderr).toContain("0 of 2 drives");

  // Mounting needs root, so directories stand in for the drives.
  for (const name of ["mountpoint", "umount", "sync"])
    writeFileSync(locate(`bin/${name}`), "#!/bin/sh\n", { mode: 0o755 });
  expect(run("copy", "other").stderr).toContain("a different root.key");
  expect([run("copy", "a").status, run("copy", "a").status]).toEqual([0, 0]);
  expect(run("delete").stderr).toContain("1 of 2 drives");
  expect(run("copy", "b").status).toBe(0);

  // The earlier copies lack the signing key.
  writeFileSync(locate("gramine/enclave-key.pem"), "signing key");
  expect(run("delete").stderr).toContain("0 of 2 drives");
  expect(run("copy", "signer").stderr).toContain("a different enclave-key.pem");
  expect(readFileSync(locate("signer/enclave-key.pem"), "utf8")).toBe("signer/enclave-key.pem");
  expect([run("copy", "a").status, run("copy", "b").status, run("delete").status]).toEqual([0, 0, 0]);
  expect(existsSync(locate("gramine/enclave-key.pem"))).toBe(false);
  expect(readFileSync(locate("a/enclave-key.pem"), "utf8")).toBe("signing key");
  expect(existsSync(locate("certificates/root.key"))).toBe(false);
  expect(readFileSync(locate("b/root.key"), "utf8")).toBe("certificates/root.key");
});
