/** Runs the Containerfile's installation steps in a temporary directory, which needs no container engine. */
import { execFile } from "node:child_process";
import {
  cpSync,
  globSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  realpathSync,
  renameSync,
  rmSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { basename, dirname, join } from "node:path";
import { promisify } from "node:util";
import { afterAll, beforeAll, expect, test } from "vitest";
import { freePorts } from "../../../packages/node/service/src/run/free-ports.ts";
import { LOCK_FILE, readLockfile } from "../../../scripts/package/locked-dependencies.ts";
import { readManifest } from "../../../scripts/package/workspace.ts";
import { startShell } from "../../testkit/cli/mobilecoin.ts";
import type { RunningCommand } from "../../testkit/cli/running-command.ts";
import { packCommit } from "../../testkit/commits/commit-package.ts";
import { otherCommit } from "../../testkit/commits/other-commit.ts";
import { readStages } from "../../testkit/package/containerfile.ts";
import { buildPackages, onNode, type Tarballs } from "../../testkit/package/installed-package.ts";
import { listProcessTree, readCommandLine } from "../../testkit/runs/process-tree.ts";

const root = join(import.meta.dirname, "../../..");
const run = promisify(execFile);
const env = { ...onNode(dirname(process.execPath)), npm_config_prefer_offline: "true" };
const { version, dependencies = {} } = readManifest(root);
const PACKAGE = "lib/node_modules/mobilecoin-ts";
const RELEASES = "lib/mobilecoin/releases";

let directory: string;
let tarballs: Tarballs;
/** A copy of the image's `/usr/local`, as in Containerfile.sgx. */
let prefix: string;

beforeAll(async () => {
  directory = mkdtempSync(join(tmpdir(), "locked-install-"));
  tarballs = await buildPackages();
  const image = join(directory, "image");
  await runRecipe(image);
  prefix = join(directory, "C# tools");
  renameSync(join(image, "usr/local"), prefix);
});

afterAll(() => rmSync(directory, { recursive: true, force: true }));

/** Runs the `COPY` and `RUN` instructions, except for `useradd`, with `image` in place of the root directory. */
async function runRecipe(image: string): Promise<void> {
  mkdirSync(join(image, "root/.npm"), { recursive: true });
  const options = { cwd: image, env: { ...env, npm_config_prefix: join(image, "usr/local") } };
  for (const { keyword, text } of readStages(join(root, "deploy/container/Containerfile")).flat()) {
    if (keyword === "COPY") {
      const [source = "", target = ""] = text.split(" ");
      const isPackage = source === `dist/${basename(tarballs.whole)}`;
      cpSync(isPackage ? tarballs.whole : join(root, source), join(image, target));
    } else if (keyword === "RUN") {
      for (const command of text.split(" && ").filter((command) => !command.startsWith("useradd ")))
        await run("sh", ["-ec", command.replaceAll(" /", " ./")], options);
    }
  }
}

/** Installs as the manual does, into npm's global prefix. */
function install(tarball: string) {
  return run("sh", ["deploy/install.sh", tarball], { cwd: root, env: { ...env, npm_config_prefix: prefix } });
}

async function runCommand(...args: string[]): Promise<string> {
  return (await run(join(prefix, "bin/mobilecoin"), args, { cwd: directory, env })).stdout;
}

function expectLockedVersions(): void {
  const { packages } = readLockfile(join(root, "package-lock.json"));
  const cwd = realpathSync(join(prefix, PACKAGE));
  const paths = globSync("**/node_modules/{[!@]*,@*/*}/package.json", { cwd }).map(dirname);
  expect(paths).toEqual(
    expect.arrayContaining(Object.keys(dependencies).map((name) => `node_modules/${name}`)),
  );
  expect(paths.map((path) => `${path} ${readManifest(join(cwd, path)).version}`)).toEqual(
    paths.map((path) => `${path} ${packages[path]?.version}`),
  );
  expect(paths.filter((path) => packages[path]?.dev)).toEqual([]);
  console.info(`${paths.length} installed packages match package-lock.json`);
}

test("the image has exactly the versions in package-lock.json", expectLockedVersions);

test("the image's command creates a ledger and measures an enclave", async () => {
  expect(await runCommand("--version")).toContain(version);
  await runCommand("account", "new", "treasury", "--data-dir", "accounts");
  const address = await runCommand("account", "address", "treasury", "--data-dir", "accounts");
  await runCommand("network", "new-origin", "ledger", "--pay", address.trim());
  expect(readdirSync(join(directory, "ledger"))).toContain("data.mdb");
  expect(await runCommand("enclave", "measure", "--program", "consensus")).toMatch(/[0-9a-f]{64}/);
});

test("a repeated installation reuses the release, unless it is damaged", async () => {
  await install(tarballs.whole);
  expect(readdirSync(join(prefix, RELEASES))).toEqual([version]);

  await runCommand("install-names", "--to", "names", "mobilecoind");
  rmSync(join(prefix, PACKAGE, "node_modules/pg"), { recursive: true });
  await install(tarballs.whole);
  expect(readdirSync(join(prefix, RELEASES))).toEqual([version, `${version}-2`]);
  expectLockedVersions();

  rmSync(join(prefix, RELEASES, version), { recursive: true });
  expect((await run(join(directory, "names/mobilecoind"), ["--help"])).stdout).toContain("Usage");
});

test("a failed installation leaves the earlier one in place", async () => {
  await expect(install("missing.tgz")).rejects.toThrow("missing.tgz is not a file");
  await expect(install(tarballs.client)).rejects.toThrow("has no lockfile");

  await run("tar", ["-xzf", tarballs.whole], { cwd: directory });
  const lockPath = join(directory, "package", LOCK_FILE);
  const lock = readFileSync(lockPath, "utf8");
  const { packages } = readLockfile(lockPath);
  for (const [name, message] of [
    ["@noble/hashes", "EINTEGRITY"],
    [`@lmdb/lmdb-${process.platform}-${process.arch}`, "native code of lmdb or esbuild is missing"],
  ]) {
    const hash = packages[`node_modules/${name}`]?.integrity ?? "";
    writeFileSync(lockPath, lock.replace(hash, `sha512-${"A".repeat(86)}==`));
    await run("tar", ["-czf", "altered.tgz", "package"], { cwd: directory });
    await expect(install(join(directory, "altered.tgz"))).rejects.toThrow(message);
  }

  expect(readdirSync(join(prefix, "lib/node_modules"))).toEqual(["mobilecoin-ts"]);
  expect(readdirSync(join(prefix, RELEASES))).toHaveLength(1);
  expect(await runCommand("--version")).toContain(version);
});

test.runIf(process.platform === "linux")(
  "a Fog host restarts its parts from its own release during an upgrade from 0.12 and a rollback",
  { timeout: 900_000 },
  async () => {
    const old = otherCommit("0.12");
    const OLD = await packCommit(old);
    const cwd = mkdtempSync(join(directory, "upgrade-"));
    const options = {
      cwd,
      env: { ...env, PATH: `${cwd}/bin:${dirname(process.execPath)}:${process.env.PATH}` },
    };
    const shell = async (line: string) => (await run("sh", ["-ec", line], options)).stdout;
    const installWith = (checkout: string, ...args: string[]) =>
      run("sh", [join(checkout, "deploy/install.sh"), ...args, cwd], options);
    const [port, admin] = await freePorts(2);
    const crashPart = async ({ pid: hostPid }: RunningCommand) => {
      if (hostPid === undefined) throw new Error("the Fog host is not running");
      const findPart = () =>
        listProcessTree(hostPid).find((pid) => readCommandLine(pid).includes("fog part ledger"));
      const read = async () => (await fetch(`http://127.0.0.1:${admin}/metrics`)).text();
      const crashed = findPart();
      if (crashed === undefined) throw new Error("the ledger part is not running");
      process.kill(crashed, "SIGKILL");
      await expect.poll(() => findPart() ?? crashed).not.toBe(crashed);
      await expect.poll(read, { interval: 500 }).toMatch(/^fog_part_up\{.*part="ledger".*\} 1$/m);
    };

    await installWith(old.directory, OLD);
    await using devnet = startShell("exec mobilecoin devnet --nodes 1 --no-fog --no-prompt", options);
    await devnet.says(/Running/);
    const init = `mobilecoin fog init --network local --url insecure-fog://localhost:${port} --admin 127.0.0.1:${admin}`;
    await shell(init);
    await using oldHost = startShell("exec mobilecoin fog run", options);
    await oldHost.says(/Fog is ready/);

    await installWith(root, "--no-switch", tarballs.whole);
    expect(await shell("mobilecoin --version")).toContain("0.12.0");
    await crashPart(oldHost);

    await installWith(root, tarballs.whole);
    expect(await shell("mobilecoin --version")).toContain(version);
    await crashPart(oldHost);

    oldHost.kill("SIGTERM");
    await oldHost.ended;
    // A release may change the ingest enclave, and a trial cannot change its enclave.
    await shell(`mv fog old-trial; ${init}`);
    await using host = startShell("exec mobilecoin fog run", options);
    await host.says(/Fog is ready/);
    await installWith(root, OLD);
    expect(await shell("mobilecoin --version")).toContain("0.12.0");
    expect(new Set(readdirSync(join(cwd, RELEASES)))).toEqual(new Set(["0.12.0", version]));
    await crashPart(host);
  },
);
