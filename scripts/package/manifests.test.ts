import { existsSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { expect, test } from "vitest";
import { combinedManifestFields } from "./manifests.ts";
import { readManifest, readWorkspace } from "./workspace.ts";

const root = fileURLToPath(new URL("../..", import.meta.url));

test("the root manifest lists the public entry points, and the commands and dependencies of all packages", () => {
  const manifest = readManifest(root);
  const fields = combinedManifestFields(root);
  expect(manifest, "package.json is out of date; run: npm run generate").toEqual({ ...manifest, ...fields });
});

test("every command has a launcher", () => {
  const missing = Object.values(readManifest(root).bin ?? {}).filter((path) => !existsSync(join(root, path)));
  expect(missing, "add a launcher like bin/mobilecoin.mjs").toEqual([]);
});

test("every peer dependency is optional, so that npm installs none of them", () => {
  const required = readWorkspace(root).flatMap(({ manifest }) =>
    Object.keys(manifest.peerDependencies ?? {}).filter(
      (name) => !manifest.peerDependenciesMeta?.[name]?.optional,
    ),
  );
  expect(required).toEqual([]);
});
