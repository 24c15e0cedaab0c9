/** If a command is not installed, a package runner downloads and runs the package with that name, regardless of its publisher. */

import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { PAGES, root } from "../../.vitepress/pages.ts";

/** The commands that come from the package of the same name. */
const SAME_NAME = new Set(["expo", "install-expo-modules", "jest", "vite", "vitest"]);
const RUNNER = /\b(?:npx|bunx|pnpx|npm exec|(?:pnpm|yarn) dlx)\s+((?:-\S+\s+)*)([@\w][\w/@-]*)/g;

function findUnsafeCommands(text: string): string[] {
  return [...text.matchAll(RUNNER)].flatMap(([, flags = "", name = ""]) =>
    SAME_NAME.has(name) || /--no(?:-install)?\s/.test(flags) ? [] : [name],
  );
}

test.each([
  ["`npx mobilecoin devnet`", ["mobilecoin"]],
  ["npx\n-y mobilecoin-ts", ["mobilecoin-ts"]],
  ["npm exec -- tsc; pnpm dlx @mobilecoin-ts/client", ["tsc", "@mobilecoin-ts/client"]],
  ["npx --no-install mobilecoin; npx expo start", []],
])("finds the unsafe commands in %j", (text, expected) => {
  expect(findUnsafeCommands(text)).toEqual(expected);
});

test("no page, message or example runs a command that could download an unrelated package", () => {
  const sources = execFileSync("git", ["ls-files", "apps", "bin", "examples", "packages"], {
    cwd: root,
    encoding: "utf8",
  })
    .split("\n")
    .filter((path) => /\.(?:md|tsx?|m?js|json|html)$/.test(path));
  expect(sources).toContain("packages/wallet/sdk/src/error.ts");
  const found = [...new Set([...PAGES, ...sources])].flatMap((path) =>
    findUnsafeCommands(readFileSync(join(root, path), "utf8")).map((name) => `${path}: ${name}`),
  );
  expect(found, "use an npm script, or add --no-install").toEqual([]);
});
