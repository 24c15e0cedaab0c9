import { globSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { expect, test } from "vitest";
import { deploymentFiles, GENERATED } from "../../../deploy/files.ts";

const root = fileURLToPath(new URL("../../..", import.meta.url));

test("the generated files are up to date (regenerate them with: npm run generate)", () => {
  const files = deploymentFiles();
  const outdated = [...files].filter(([path, text]) => readFileSync(join(root, path), "utf8") !== text);
  expect(outdated.map(([path]) => path)).toEqual([]);
  const strays = globSync(GENERATED, { cwd: root }).filter((path) => !files.has(path));
  expect(strays).toEqual([]);
});
