/** Installs the published package in its own directory and runs it on the Node.js versions that users have. */
import { execFile } from "node:child_process";
import { cpSync, globSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { basename, delimiter, dirname, join, resolve } from "node:path";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import { readManifest } from "../../../scripts/package/workspace.ts";
import { startNpx } from "../cli/mobilecoin.ts";
import { NETWORK_READY, programFor } from "./quick-start.ts";
import { buildOnce, hashCheckout } from "./shared-build.ts";

const root = fileURLToPath(new URL("../../..", import.meta.url));
const run = promisify(execFile);

/** The directories that contain the `node` executables. */
export interface NodeVersions {
  /** The oldest supported version. */
  readonly oldest: string;
  /** The version that runs the tests. */
  readonly current: string;
}

/** Returns the supported Node.js versions to test on, installing the oldest if necessary. */
export async function nodeVersions(): Promise<NodeVersions> {
  const oldest = await installNode(readManifest(root).engines.node.replace(">=", ""));
  return { oldest, current: dirname(process.execPath) };
}

/** Installs a Node.js version such as "26" or "24.24" into `.state`, once, and returns the directory of its executable. */
export async function installNode(version: string): Promise<string> {
  const installed = await buildOnce(join(root, `.state/node-${version}`), "installed", async (directory) => {
    const manifest = { private: true, allowScripts: { node: true } };
    writeFileSync(join(directory, "package.json"), JSON.stringify(manifest));
    await run("npm", ["install", "--prefix", directory, `node@${version}.0`], { cwd: directory });
  });
  return join(installed, "node_modules/node/bin");
}

/** The paths of the packed packages. */
export interface Tarballs {
  readonly whole: string;
  readonly client: string;
}

/**
 * Returns the packed packages. Tests and simulations share one build until the checkout changes.
 * `MOBILECOIN_TEST_PACKAGES` can name a directory that already has the tarballs.
 */
export async function buildPackages(): Promise<Tarballs> {
  const prebuilt = process.env.MOBILECOIN_TEST_PACKAGES;
  const directory =
    prebuilt === undefined
      ? await buildOnce(join(root, ".state/test-packages"), await hashCheckout(root), packInto)
      : resolve(root, prebuilt);
  const { version } = readManifest(root);
  return {
    whole: join(directory, `mobilecoin-ts-${version}.tgz`),
    client: join(directory, `mobilecoin-ts-client-${version}.tgz`),
  };
}

/** Packs a checkout with the `node` executable, and copies its tarballs to `directory`. */
export async function packInto(directory: string, checkout = root, node = process.execPath): Promise<void> {
  await run(node, ["scripts/package.ts"], { cwd: checkout });
  for (const name of globSync("*.tgz", { cwd: join(checkout, "dist") }))
    cpSync(join(checkout, "dist", name), join(directory, name));
}

/**
 * Copies an example to a temporary directory, and installs its dependencies and the packed client package there.
 * Returns the directory, which the caller must remove.
 */
export async function installExample(name: string): Promise<string> {
  const { client } = await buildPackages();
  const directory = mkdtempSync(join(tmpdir(), `${name}-`));
  try {
    const filter = (path: string) =>
      !["node_modules", "package-lock.json", "dist", ".next"].includes(basename(path));
    cpSync(join(root, "examples", name), directory, { recursive: true, filter });
    const args = [
      "install",
      "--prefix",
      directory,
      "--prefer-offline",
      "--no-audit",
      "--include=dev",
      `@mobilecoin-ts/client@file:${client}`,
    ];
    await run("npm", args, { cwd: directory, env: onNode(dirname(process.execPath)) });
    return directory;
  } catch (error) {
    rmSync(directory, { recursive: true, force: true });
    throw error;
  }
}

/** Installs packages in an empty directory. */
export async function installIn(directory: string, packages: readonly string[], node: string): Promise<void> {
  writeFileSync(join(directory, "package.json"), JSON.stringify({ private: true, type: "module" }));
  const args = ["install", "--prefix", directory, "--prefer-offline", "--allow-git=root", ...packages];
  await run("npm", args, { cwd: directory, env: onNode(node) });
}

/** A network run by the installed command. */
export interface InstalledNetwork extends AsyncDisposable {
  /** The URL from which apps load the network configuration. */
  readonly url: string;
  /** Stops the network with `exit`. @throws Error if its exit status is not zero. */
  end(): Promise<void>;
}

export async function startNetwork(directory: string, node: string): Promise<InstalledNetwork> {
  const devnet = startNpx(["mobilecoin", "devnet"], { cwd: directory, env: onNode(node) });
  const [, url = ""] = await devnet.says(NETWORK_READY);
  return {
    url,
    end: async () => {
      devnet.end("exit\n");
      await devnet.succeeds();
    },
    [Symbol.asyncDispose]: () => devnet[Symbol.asyncDispose](),
  };
}

/**
 * Runs the README's first program against a network, and returns its output.
 *
 * @param packageName The installed package from which the program imports.
 */
export async function payOver(
  { url }: InstalledNetwork,
  { folder, node, packageName = "mobilecoin-ts" }: { folder: string; node: string; packageName?: string },
): Promise<string> {
  writeFileSync(
    join(folder, "pay.mjs"),
    programFor(url).replaceAll('"@mobilecoin-ts/client"', JSON.stringify(packageName)),
  );
  return (await run(join(node, "node"), ["pay.mjs"], { cwd: folder })).stdout;
}

/** Returns an environment with the Node.js in `directory` first on `PATH`. */
export function onNode(directory: string): NodeJS.ProcessEnv {
  return { ...process.env, PATH: `${directory}${delimiter}${process.env.PATH}` };
}
