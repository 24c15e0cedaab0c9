import { readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { VERSION } from "@mobilecoin-ts/runtime/version";
import { expect, test } from "vitest";
import { readImageNodeVersion } from "../release/image-node.ts";
import { planVersionChange } from "../release/version-copies.ts";
import { packagesOf } from "./layers.ts";

const root = new URL("../../", import.meta.url);
const textOf = (path: string) => readFileSync(new URL(path, root), "utf8").replaceAll("\n", " ");

interface Manifest {
  readonly version: string;
  readonly engines: { readonly node: string };
  /** The repository's manifest. */
  readonly devEngines: { readonly runtime: { readonly version: string } };
  readonly browserslist: readonly string[];
}

const manifest = (directory: string): Manifest => JSON.parse(textOf(`${directory}package.json`));

test("every copy of the version matches the one that programs report", () => {
  const { version } = manifest("");
  expect(version).toBe(VERSION);
  const stale = [...planVersionChange(fileURLToPath(root), VERSION).keys()];
  expect(stale, `run "npm run set-version -- ${VERSION}"`).toEqual([]);
  for (const { folder } of packagesOf(fileURLToPath(root))) {
    expect([folder, manifest(`${folder}/`).version]).toEqual([folder, version]);
  }
});

test("the documented minimum engine versions match the manifest", () => {
  const { engines, devEngines, browserslist } = manifest("");
  const major = /^>=(\d+)$/.exec(engines.node)?.[1];
  expect(devEngines.runtime.version).toBe(engines.node);
  for (const page of ["README.md", "CONTRIBUTING.md", "docs/install.md"]) {
    expect(textOf(page), page).toContain(`Node.js ${major} or later`);
  }
  expect(textOf("README.md").toLowerCase()).toContain(`${browserslist.join(", ")} or later`);
  expect(readImageNodeVersion(fileURLToPath(root)).split(".")[0], "the container image").toBe(major);
  for (const { folder } of packagesOf(fileURLToPath(root))) {
    expect([folder, manifest(`${folder}/`).engines.node]).toEqual([folder, engines.node]);
  }
});
