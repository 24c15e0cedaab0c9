import { existsSync, globSync, readFileSync } from "node:fs";
import { join, posix } from "node:path";
import { expect, test } from "vitest";
import { findClient } from "./client.ts";
import { collectDocumentation, relinkPage } from "./documentation.ts";
import { readWorkspace } from "./workspace.ts";

const root = join(import.meta.dirname, "../..");
const combined = collectDocumentation(root);

function isInstalled(documents: typeof combined, target: string): boolean {
  return (
    documents.has(target) || [...documents.keys()].some((path) => path.startsWith(posix.join(target, "/")))
  );
}

test("the combined package has every page that the programs and the deployment files cite", () => {
  const sources = globSync(
    ["{apps/*,packages/devnet,packages/operations,packages/*/*}/src/**/*.ts", "deploy/**/*.*"],
    {
      cwd: root,
    },
  );
  const cited = sources
    .filter((path) => !path.endsWith(".test.ts"))
    .flatMap((path) => readFileSync(join(root, path), "utf8").match(/(?<![\w/])docs\/[\w/-]+\.md/g) ?? []);
  expect(cited).toContain("docs/reference/alerts.md");
  expect(cited.filter((page) => !combined.has(page))).toEqual([]);
});

test("the combined package has every deployment file that its pages name, except for the generators", () => {
  const named = [...combined.values()]
    .flatMap(({ text }) => text?.match(/\bdeploy\/[\w./@-]*\w/g) ?? [])
    .filter((path) => !/\.ts$|^deploy\/reference/.test(path) && existsSync(join(root, path)));
  expect(named).toContain("deploy/monitoring/alerts.yaml");
  expect(named.filter((path) => !isInstalled(combined, path))).toEqual([]);
});

test("every relative link in either package leads to a file of that package", () => {
  for (const documents of [combined, collectDocumentation(root, findClient(readWorkspace(root)))]) {
    const targets = [...documents].flatMap(([path, { text = "" }]) => {
      const links = text
        .replace(/```[\s\S]*?```|`[^`\n]*`/g, "")
        .match(/(?<=\]\()(?![a-z]+:)[^()#\s]+(?=[#)])/g);
      return (links ?? []).map((href) => posix.join(posix.dirname(path), href));
    });
    expect([...documents.keys()]).toEqual(expect.arrayContaining(["README.md", "LICENSE"]));
    expect(targets.filter((target) => !isInstalled(documents, target))).toEqual([]);
  }
});

test("the client package has the pages for apps, and none about the CLI or a server's operation", () => {
  const client = collectDocumentation(root, findClient(readWorkspace(root)));
  const pages = ["docs/sdk/chat.md", "docs/command-line.md", "docs/wallet-service/operate.md"];
  expect(pages.filter((page) => combined.has(page))).toEqual(pages);
  expect(pages.filter((page) => client.has(page))).toEqual(["docs/sdk/chat.md"]);
});

test.each([
  ["[`a`](../docs/a.md#b)", "[`a`](docs/a.md#b)"],
  ["[all](../docs/)", "[all](docs)"],
  ["[![b](../docs/b.png)](../docs/a.md)", "[![b](docs/b.png)](docs/a.md)"],
  ["[start](../README.md#start)", "start (`README.md` in a clone)"],
  ["`a[0](b)` [c](https://example.com) [d](#d)", "`a[0](b)` [c](https://example.com) [d](#d)"],
])("in a package's README, %s becomes %s", (text, expected) => {
  const paths = new Map([
    ["own/README.md", "README.md"],
    ["docs/a.md", "docs/a.md"],
    ["docs/b.png", "docs/b.png"],
  ]);
  expect(relinkPage(text, "own/README.md", paths, () => "a clone")).toBe(expected);
});
