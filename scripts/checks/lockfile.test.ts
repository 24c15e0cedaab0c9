/**
 * npm silently leaves an optional dependency out of the lockfile if the registry does not have it. The lockfile then
 * works on the machine that wrote it, and lacks a native binary on other platforms.
 */
import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { z } from "zod";
import { resolveLocked } from "../package/locked-dependencies.ts";

const names = z.union([z.array(z.string()), z.string().transform((name) => [name])]);

const lockedPackage = z.object({
  version: z.string().optional(),
  resolved: z.string().optional(),
  integrity: z.string().optional(),
  link: z.boolean().optional(),
  dev: z.boolean().optional(),
  devOptional: z.boolean().optional(),
  os: names.optional(),
  cpu: names.optional(),
  optionalDependencies: z.record(z.string(), z.string()).default({}),
});

const { packages } = z
  .object({ packages: z.record(z.string(), lockedPackage) })
  .parse(JSON.parse(readFileSync(new URL("../../package-lock.json", import.meta.url), "utf8")));

/** Returns the package that `name` resolves to from the package at `path`. */
function resolve(path: string, name: string): z.infer<typeof lockedPackage> | undefined {
  const resolved = resolveLocked(packages, path, name);
  return resolved === undefined ? undefined : packages[resolved];
}

const optionalDependencies = Object.entries(packages).map(([path, { optionalDependencies }]) => ({
  path,
  dependencies: Object.keys(optionalDependencies).map((name) => ({ name, locked: resolve(path, name) })),
}));

test("the lockfile has every optional dependency", () => {
  const missing = optionalDependencies.flatMap(({ path, dependencies }) =>
    dependencies.filter(({ locked }) => locked === undefined).map(({ name }) => `${name} for ${path}`),
  );
  expect(missing, "choose versions whose binaries the registry has for every platform").toEqual([]);
});

/** Vite needs this native module only on Windows. */
const WINDOWS_ONLY = "napi-windows-process-start-time";

test.each([
  ["darwin", "arm64"],
  ["darwin", "x64"],
  ["linux", "arm64"],
  ["linux", "x64"],
  ["win32", "x64"],
])("every native dependency has a binary for %s on %s", (os, cpu) => {
  const native = optionalDependencies.filter(({ dependencies }) =>
    dependencies.some(({ name, locked }) => locked?.cpu && name !== WINDOWS_ONLY),
  );
  expect(native.map(({ path }) => path)).toEqual(
    expect.arrayContaining(["node_modules/lmdb", "node_modules/esbuild"]),
  );
  const unsupported = native.filter(
    ({ dependencies }) =>
      !dependencies.some(({ locked }) => locked?.os?.includes(os) && locked.cpu?.includes(cpu)),
  );
  expect(unsupported.map(({ path }) => path)).toEqual([]);
});

test("a devnet installs no test tool", () => {
  const tools = ["@biomejs/biome", "playwright-core", "selenium-webdriver", "vitepress", "vitest"];
  expect(tools.filter((name) => !packages[`node_modules/${name}`]?.dev)).toEqual([]);
});

test.each(["wallet", "explorer", "tour"])(
  "a devnet installs every package that the %s is built from",
  (app) => {
    const stamp = readFileSync(
      new URL(`../../apps/cli/src/generated/${app}.inputs`, import.meta.url),
      "utf8",
    );
    const { inputs } = z.object({ inputs: z.array(z.string()) }).parse(JSON.parse(stamp));
    const used = Object.entries(packages).filter(
      ([path]) => path.includes("node_modules/") && inputs.some((input) => input.startsWith(`${path}/`)),
    );
    expect(used).not.toEqual([]);
    const omitted = used.filter(([, { dev, devOptional }]) => dev || devOptional).map(([path]) => path);
    expect(omitted, "add them to the app's dependencies").toEqual([]);
  },
);

test("downloaded packages have a hash and no registry address", () => {
  const invalid = Object.entries(packages).filter(
    ([path, { link, resolved, integrity }]) =>
      path.includes("node_modules/") && !link && (resolved !== undefined || integrity === undefined),
  );
  expect(invalid.map(([path]) => path)).toEqual([]);
});
