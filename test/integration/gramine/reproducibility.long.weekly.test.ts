/** Checks with Gramine's signing tool that MRENCLAVE depends on an enclave's code and not on the build environment. */
import assert from "node:assert/strict";
import { execFileSync, spawnSync } from "node:child_process";
import {
  appendFileSync,
  cpSync,
  existsSync,
  globSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from "node:fs";
import { dirname, join } from "node:path";
import { test } from "vitest";
import { readSgxLock } from "../../../apps/cli/src/commands/enclave/lock-files.ts";
import { PROGRAM_NAMES } from "../../../packages/operations/src/enclaves/programs.ts";
import { hasGramine, NO_GRAMINE } from "./installed-gramine.ts";

const ROOT = join(import.meta.dirname, "../../..");
const CLI = "apps/cli/src/main.ts";
const NODE = process.execPath;
const GENERATORS = [
  "packages/base/curve/scripts/build-kernel.ts",
  "packages/fog/oblivious/scripts/build-kernel.ts",
  "packages/base/wire/scripts/generate.ts",
];
/** The generated files that are slow to build and are not part of an enclave. */
const HOST_FILES = ["apps/cli/src/generated", "packages/fog/recovery/src/generated"];
const LIBRARY = "/usr/lib/x86_64-linux-gnu/libgcc_s.so.1";

/** The test compiles the kernels, builds the package and signs 16 enclaves. */
const TIMEOUT_MS = 1_200_000;

test("an edited clone and its package reproduce MRENCLAVE, and enclave verify names changed inputs", {
  timeout: TIMEOUT_MS,
}, ({ skip, onTestFinished }) => {
  skip(!hasGramine, NO_GRAMINE);
  skip(
    spawnSync("unshare", ["--map-root-user", "--mount", "true"]).status !== 0,
    "user namespaces are not available",
  );
  // The clone hard-links its dependencies, so it must be on the same file system.
  mkdirSync(join(ROOT, ".state"), { recursive: true });
  const directory = mkdtempSync(join(ROOT, ".state/reproducibility-"));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  for (const name of PROGRAM_NAMES) {
    const args = ["enclave", "lock", "--program", name, "--node", NODE];
    write(join(directory, `${name}.lock.json`), run(directory, NODE, join(ROOT, CLI), ...args));
  }
  const clone = createEditedClone(join(directory, "another/clone"));
  requireSameMeasurements(directory, join(clone, CLI), "2001-02-03");
  const installed = unpackRelease(clone, directory);
  requireSameMeasurements(directory, installed, "2040-05-06");
  checkVerify(directory, clone, installed);
});

function run(cwd: string, program: string, ...args: string[]): string {
  return execFileSync(program, args, { cwd, encoding: "utf8", stdio: "pipe" });
}

function write(file: string, text: string): void {
  mkdirSync(dirname(file), { recursive: true });
  writeFileSync(file, text);
}

/** Runs a command in a private mount namespace in which the system has an additional library. */
function runWithExtraLibrary(cwd: string, ...command: string[]): string {
  write(join(cwd, "extra/libunrelated.so.1"), cwd);
  const libraries = dirname(LIBRARY);
  const script = `mount -t overlay overlay -o lowerdir=extra:${libraries} ${libraries} && exec "$@"`;
  return run(cwd, "unshare", "--map-root-user", "--mount", "sh", "-c", script, "sh", ...command);
}

/** Copies the sources, edits the comments in every package and kernel, adds an npm package, and builds the kernels. */
function createEditedClone(clone: string): string {
  const sources = run(ROOT, "git", "ls-files", "-z", "--cached", "--others", "--exclude-standard").split(
    "\0",
  );
  for (const path of [...sources, ...HOST_FILES]) {
    if (path !== "" && existsSync(join(ROOT, path)))
      cpSync(join(ROOT, path), join(clone, path), { recursive: true });
  }
  for (const path of globSync("{,apps/*/,packages/*/,packages/*/*/}node_modules", { cwd: ROOT })) {
    run(ROOT, "cp", "--archive", "--link", path, join(clone, path));
  }
  write(join(clone, "node_modules/unrelated/package.json"), '{"name":"unrelated","version":"1.0.0"}');
  for (const path of sources.filter((source) => /^packages\/.*\/src\/.*\.ts$/.test(source))) {
    const file = join(clone, path);
    if (!existsSync(file)) continue;
    write(file, `// A new comment.\n${readFileSync(file, "utf8").replace(/^ *\/\*\*/gm, "$& Edited.\n")}`);
  }
  for (const script of GENERATORS) run(clone, NODE, script);
  return clone;
}

/** Packages a clone, unpacks the tarball, and returns its command. It uses the repository's dependencies. */
function unpackRelease(clone: string, directory: string): string {
  run(clone, NODE, "scripts/package.ts");
  run(directory, "tar", "-xf", ...globSync(join(clone, "dist/mobilecoin-ts-[0-9]*.tgz")));
  const notices = globSync(join(directory, "package/lib/**/*.licenses.txt"));
  assert.equal(notices.length, PROGRAM_NAMES.length);
  for (const file of notices)
    assert.match(readFileSync(file, "utf8"), /Copyright 2008 Google.*@noble\/hashes \S+ \(MIT\)/s);
  return join(directory, "package/bin/mobilecoin.mjs");
}

/** Signs each enclave as an operator does, with a new directory and key, and compares it with its lock file. */
function requireSameMeasurements(directory: string, cli: string, date: string): void {
  const build = join(directory, date);
  mkdirSync(build);
  run(build, "gramine-sgx-gen-private-key", "key.pem");
  for (const name of PROGRAM_NAMES) {
    write(
      join(build, "template"),
      runWithExtraLibrary(build, NODE, cli, "enclave", "manifest", "--program", name, "--node", NODE),
    );
    runWithExtraLibrary(build, "gramine-manifest", "template", `${name}.manifest`);
    const output = runWithExtraLibrary(
      build,
      "gramine-sgx-sign",
      "--key=key.pem",
      `--date=${date}`,
      `--manifest=${name}.manifest`,
      `--output=${name}.manifest.sgx`,
    );
    const { mrEnclave } = readSgxLock(join(directory, `${name}.lock.json`));
    assert.equal(
      /Measurement:\s+(\w+)/.exec(output)?.[1],
      mrEnclave,
      `${name} has another MRENCLAVE when built by ${cli}`,
    );
  }
}

function checkVerify(directory: string, clone: string, installed: string): void {
  const verify = (cli: string, expectedStatus: number, ...more: string[]): string => {
    const args = [
      cli,
      "enclave",
      "verify",
      "--lock=fog-view.lock.json",
      "--sigstruct=2040-05-06/fog-view.sig",
      "--node",
      NODE,
      ...more,
    ];
    const { status, stdout, stderr } = spawnSync(NODE, args, { cwd: directory, encoding: "utf8" });
    assert.equal(status, expectedStatus, stdout + stderr);
    return stdout;
  };
  for (const cli of [join(clone, CLI), installed]) assert.match(verify(cli, 0), /MRENCLAVE \w{64} matches/);

  const library = join(directory, "libgcc_s.so.1");
  cpSync(LIBRARY, library, { dereference: true });
  appendFileSync(library, "changed");
  const changed = verify(installed, 1, "--debug", "--library", library);
  assert.match(changed, /libgcc_s\.so\.1 differs/);
  assert.match(changed, /sgx\.debug differs: expected false, got true/);

  const source = join(clone, "packages/node/enclave/src/trusted/enclave-main.ts");
  appendFileSync(source, 'process.title = "changed";\n');
  const inputs = verify(join(clone, CLI), 1).match(/(?<=^fog-view: ).*(?= differs)/gm);
  assert.deepEqual(inputs, ["@mobilecoin-ts/enclave", "bundle", "MRENCLAVE", "signed MRENCLAVE"]);
}
