/** Checks the packed packages with the package managers and linters that users run. */
import { execFile } from "node:child_process";
import { globSync, lstatSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { promisify } from "node:util";
import { installTool } from "./runtimes.ts";

const run = promisify(execFile);

export const PACKAGE_MANAGERS = ["npm", "pnpm", "yarn", "bun"] as const;

const MAX_INSTALLED_BYTES = 10_000_000;
const MAX_PACKAGES = 15;
/** Small files occupy a whole block on disk. */
const BLOCK_BYTES = 4096;

/**
 * Installs the client package in a new project under `parent`, and returns the project's directory.
 *
 * @throws Error if the installation fails, exceeds a limit, or contains install scripts or native code.
 */
export async function installClient(
  manager: (typeof PACKAGE_MANAGERS)[number],
  tarball: string,
  parent: string,
): Promise<string> {
  const cwd = join(parent, `${manager}-app`);
  mkdirSync(cwd);
  writeFileSync(join(cwd, "package.json"), JSON.stringify({ private: true, type: "module" }));
  const tool = manager === "npm" ? process.env : await installTool(manager, join(parent, manager));
  // Yarn caches a tarball by its name and version, and would install an earlier build.
  const env = { ...tool, YARN_CACHE_FOLDER: join(parent, "yarn-cache") };
  await run(manager, ["add", tarball, ...(manager === "npm" ? ["--prefix", cwd, "--no-audit"] : [])], {
    cwd,
    env,
  });
  requireSmallInstallation(join(cwd, manager === "pnpm" ? "node_modules/.pnpm" : "node_modules"));
  return cwd;
}

/** Writes to a `fileStore` under Yarn 4, whose Plug'n'Play replaces `node:fs`. @throws Error if the write fails. */
export async function writeUnderPlugAndPlay(tarball: string, parent: string): Promise<void> {
  const cwd = join(parent, "pnp-app");
  mkdirSync(cwd);
  const files = {
    "package.json": '{ "type": "module" }',
    "yarn.lock": "",
    ".yarnrc.yml": "enableTelemetry: false\nenableNetwork: false\nglobalFolder: .global\n",
    "app.js": `import { fileStore } from "@mobilecoin-ts/client/files";
      await fileStore("wallet").update("record", () => new Uint8Array(1));`,
  };
  for (const [name, text] of Object.entries(files)) writeFileSync(join(cwd, name), text);
  // Yarn 4 rejects the settings of Yarn 1.
  const { YARN_DISABLE_SELF_UPDATE_CHECK: _, ...env } = await installTool(
    "@yarnpkg/cli-dist",
    join(parent, "yarn-4"),
  );
  await run("yarn", ["add", `@mobilecoin-ts/client@${tarball}`], { cwd, env });
  await run("yarn", ["node", "app.js"], { cwd, env });
}

function requireSmallInstallation(directory: string): void {
  const paths = globSync("**", { cwd: directory }).map((path) => join(directory, path));
  const bytes = paths.reduce(
    (sum, path) => sum + Math.ceil(lstatSync(path).size / BLOCK_BYTES) * BLOCK_BYTES,
    0,
  );
  if (bytes >= MAX_INSTALLED_BYTES)
    throw new Error(`expected under ${MAX_INSTALLED_BYTES} installed bytes, got ${bytes}`);
  const manifests = paths.filter((path) => path.endsWith("package.json"));
  if (manifests.length === 0 || manifests.length > MAX_PACKAGES)
    throw new Error(`expected 1 to ${MAX_PACKAGES} packages, got ${manifests.length}`);
  const forbidden = [
    ...paths.filter((path) => /\.(?:node|gyp|exe)$/.test(path)),
    ...manifests.filter((path) => /"(?:pre|post)?install":/.test(readFileSync(path, "utf8"))),
  ];
  if (forbidden.length > 0) throw new Error(`found install scripts or native code: ${forbidden.join(", ")}`);
}

/** Runs publint and arethetypeswrong on a tarball, installing them under `parent`. @throws Error with their report. */
export async function lintPackage(tarball: string, parent: string): Promise<void> {
  const linters = [
    ["publint", "publint", "run", tarball, "--strict"],
    // The packages contain only ES modules.
    ["@arethetypeswrong/cli", "attw", tarball, "--profile", "esm-only", "--no-definitely-typed"],
  ] as const;
  for (const [name, command, ...args] of linters) {
    const env = await installTool(name, join(parent, command));
    await run(command, args, { cwd: parent, env }).catch(({ stdout, stderr }) => {
      throw new Error(`${command} rejected ${tarball}:\n${stdout}${stderr}`);
    });
  }
}
