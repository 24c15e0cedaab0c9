/**
 * `npm run package` writes two tarballs to `dist/`: the combined `mobilecoin-ts` package and the self-contained client
 * package. npm runs this script with `--prepare` before packing the repository, including for installs from git. That
 * mode only builds `lib/`. The release workflow passes `--repository URL`, which prepares both packages for npm.
 */
import { spawnSync } from "node:child_process";
import { cpSync, globSync, mkdirSync, rmSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { fileURLToPath } from "node:url";
import { parseArgs } from "node:util";
import { buildClientPackage, CLIENT, findClient } from "./package/client.ts";
import { buildCombinedPackage } from "./package/combined.ts";
import { compileWorkspace } from "./package/compile.ts";
import { collectDocumentation } from "./package/documentation.ts";
import { LOCK_FILE, readLockfile, selectLockedPackages } from "./package/locked-dependencies.ts";
import { COMMANDS_FOLDER, packedRootManifest, updateRootManifest, writeJson } from "./package/manifests.ts";
import { BUILT_FOLDER, linkBuiltFiles, type PackageFiles } from "./package/published.ts";
import { createReleaseFields, parseRelease } from "./package/release.ts";
import { readManifest, readWorkspace, type WorkspacePackage } from "./package/workspace.ts";

const root = fileURLToPath(new URL("..", import.meta.url));
const staging = join(root, ".state/package");
const { values: options } = parseArgs({
  options: { prepare: { type: "boolean", default: false }, repository: { type: "string" } },
});
const release =
  options.repository === undefined ? undefined : parseRelease(options.repository, readManifest(root).version);

if (!options.prepare && updateRootManifest(root)) {
  process.stdout.write(
    "Updated package.json with the current entry points, commands and dependencies. Commit the change.\n",
  );
}
const packages = readWorkspace(root);
const built = linkBuiltFiles(root, await compileWorkspace(root, packages, staging), packages);
const all = await buildCombinedPackage(root, built, packages);
if (options.prepare) {
  writeFiles(join(root, BUILT_FOLDER), all);
} else {
  const manifest = readManifest(root);
  const directory = stage("all", all, packedRootManifest(manifest));
  cpSync(join(root, COMMANDS_FOLDER), join(directory, COMMANDS_FOLDER), { recursive: true });
  writeJson(join(directory, LOCK_FILE), selectLockedPackages(readLockfile(join(root, "package-lock.json"))));
  const client = findClient(packages);
  const packed = await buildClientPackage(root, client, built);
  pack([directory, stage(CLIENT, packed.files, packed.manifest, client)], join(root, "dist"));
  process.stdout.write(
    "Wrote two packages to dist. Install one of these:\n" +
      `  For apps:                  dist/${manifest.name}-${CLIENT}-${manifest.version}.tgz\n` +
      `  For the CLI and servers:   dist/${manifest.name}-${manifest.version}.tgz\n`,
  );
}

/** Stages a package's files and returns the directory to pack. */
function stage(name: string, files: PackageFiles, manifest: object, own?: WorkspacePackage): string {
  const directory = join(staging, name);
  writeFiles(join(directory, BUILT_FOLDER), files);
  const fields = release && createReleaseFields(release, own?.folder);
  writeJson(join(directory, "package.json"), { ...manifest, ...fields });
  for (const [path, { source, text }] of collectDocumentation(root, own, release)) {
    cpSync(join(root, source), join(directory, path));
    if (text !== undefined) writeFileSync(join(directory, path), text);
  }
  return directory;
}

/** Replaces the directory's contents with `files`. */
function writeFiles(directory: string, files: PackageFiles): void {
  rmSync(directory, { recursive: true, force: true });
  for (const [path, content] of files) {
    const file = join(directory, path);
    mkdirSync(dirname(file), { recursive: true });
    writeFileSync(file, content);
  }
}

function pack(directories: readonly string[], output: string): void {
  for (const old of globSync("*.tgz", { cwd: output })) rmSync(join(output, old));
  mkdirSync(output, { recursive: true });
  const npm = process.env.npm_execpath;
  const [command, ...first] = npm === undefined ? ["npm"] : [process.execPath, npm];
  const { status, stderr } = spawnSync(
    command,
    [...first, "pack", "--ignore-scripts", "--silent", "--pack-destination", output, ...directories],
    { cwd: root, encoding: "utf8", shell: npm === undefined && process.platform === "win32" },
  );
  if (status !== 0) throw new Error(`npm pack failed:\n${stderr}`);
}
