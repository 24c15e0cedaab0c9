/**
 * Builds the web apps into the directory that the `mobilecoin devnet` gateway serves. Does nothing if no input has
 * changed.
 */
import { createHash } from "node:crypto";
import { existsSync, mkdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { FileLock, writeFileAtomicallySync } from "@mobilecoin-ts/runtime/files";
import type { AppName } from "./build-app.ts";

const root = join(import.meta.dirname, "../..");
const folder = join(root, "apps/cli/src/generated");

/** The output directory, with one subdirectory per app. */
export const PAGES_FOLDER = join(folder, "pages");

/** The files that affect the build output but are not bundled themselves. */
const TOOLS = [
  "package.json",
  "node_modules/esbuild/package.json",
  "node_modules/markdown-it/package.json",
  "node_modules/rolldown/package.json",
  ".vitepress/markdown.ts",
  "scripts/package/documentation.ts",
  ...["build-app", "bundler", "guide-markdown", "guides", "licences", "policy"].map(
    (name) => `scripts/apps/${name}.ts`,
  ),
];

const LOCK_TIMEOUT_MS = 600_000;

/** The inputs of an app's last build. */
interface Stamp {
  readonly inputs: readonly string[];
  readonly hash: string;
}

for (const name of ["wallet", "explorer", "tour"] as const satisfies readonly AppName[]) {
  const stampFile = join(folder, `${name}.inputs`);
  if (!isCurrent(stampFile)) await build(name, stampFile);
}

/** Builds an app, unless another process does so first. Tests import this module without holding the setup's lock. */
async function build(name: AppName, stampFile: string): Promise<void> {
  mkdirSync(join(root, ".state"), { recursive: true });
  using resources = new DisposableStack();
  const lock = new FileLock(join(root, ".state/pages.lock"), LOCK_TIMEOUT_MS);
  resources.defer(() => lock.close());
  if (!lock.take()) throw new Error("timed out waiting for another process to build the web apps");
  if (isCurrent(stampFile)) return;

  const { buildApp } = await import("./build-app.ts");
  const inputs = [...(await buildApp(name, join(PAGES_FOLDER, name))), ...TOOLS];
  writeFileAtomicallySync(stampFile, JSON.stringify({ inputs, hash: hashOf(inputs) } satisfies Stamp));
  process.stderr.write(`web app ${name}: built\n`);
}

function isCurrent(stampFile: string): boolean {
  if (!existsSync(stampFile)) return false;
  const { inputs, hash }: Stamp = JSON.parse(readFileSync(stampFile, "utf8"));
  return hashOf(inputs) === hash;
}

function hashOf(inputs: readonly string[]): string {
  const hash = createHash("sha256");
  for (const path of inputs) {
    const file = join(root, path);
    hash.update(`\0${path}\0`).update(existsSync(file) ? readFileSync(file) : "");
  }
  return hash.digest("hex");
}
