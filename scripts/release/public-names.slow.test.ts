import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { listPublicNames, PUBLIC_NAMES_FILE } from "./public-names.ts";

const root = join(import.meta.dirname, "../..");

test("the public names match the checked-in list", () => {
  const current = new Set(listPublicNames(root));
  const listed = new Set(readFileSync(join(root, PUBLIC_NAMES_FILE), "utf8").trimEnd().split(/\r?\n/));
  const added = [...current].filter((name) => !listed.has(name));
  const removed = [...listed].filter((name) => !current.has(name));
  expect(
    { added, removed },
    `The public names differ from ${PUBLIC_NAMES_FILE}. If only other packages need a name, export it from an ` +
      '"./internal" entry point. If the change is intended for users, run: npm run generate',
  ).toEqual({ added: [], removed: [] });
});
