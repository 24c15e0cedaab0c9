import { fileURLToPath } from "node:url";
import { expect, test } from "vitest";
import { combinedManifestFields } from "./manifests.ts";
import { readManifest, readWorkspace } from "./workspace.ts";

const root = fileURLToPath(new URL("../..", import.meta.url));

test("the root manifest lists the commands and dependencies of all packages", () => {
  const manifest = readManifest(root);
  const { bin, "react-native": reactNative, dependencies, devDependencies } = manifest;
  expect(
    { bin, "react-native": reactNative, dependencies, devDependencies },
    "run `npm run package` to update it",
  ).toEqual(combinedManifestFields(manifest, readWorkspace(root)));
});
