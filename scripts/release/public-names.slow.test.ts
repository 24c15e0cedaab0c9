import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { isGeneratedEntry, listPublicEntries } from "../package/public-entries.ts";
import { readWorkspace } from "../package/workspace.ts";
import {
  findInternalImports,
  findUndocumentedNames,
  listPublicNames,
  PUBLIC_NAMES_FILE,
  readPublicApi,
} from "./public-names.ts";
import { readUserDocs } from "./user-docs.ts";

const root = join(import.meta.dirname, "../..");
const api = readPublicApi(root);
const documents = readUserDocs(root);

test("the public names match the checked-in list", () => {
  const current = new Set(listPublicNames(api));
  const listed = new Set(readFileSync(join(root, PUBLIC_NAMES_FILE), "utf8").trimEnd().split(/\r?\n/));
  const added = [...current].filter((name) => !listed.has(name));
  const removed = [...listed].filter((name) => !current.has(name));
  expect(
    { added, removed },
    `The public names differ from ${PUBLIC_NAMES_FILE}. If the change is intended for users, run: npm run generate`,
  ).toEqual({ added: [], removed: [] });
});

test("every public entry point lists its names", () => {
  const withWildcard = [...listPublicEntries(root, readWorkspace(root))].filter(
    ([entry, source]) =>
      !isGeneratedEntry(entry) && /^export (?:type )?\*/m.test(readFileSync(join(root, source), "utf8")),
  );
  expect(withWildcard).toEqual([]);
});

test("every public name is documented, needed by a public signature, or generated", () => {
  expect(
    findUndocumentedNames(api, documents),
    "Show these names in the user documentation, or remove them from their public entry points",
  ).toEqual([]);
});

test("the user documentation imports only public names", () => {
  expect(findInternalImports(api, documents)).toEqual([]);
});

test("a shown name justifies only itself and the types in its signature", () => {
  const page = "Call `followLedger` or `wallet.verifyChain`.\n\n```sh\nsampleLedger\n```\n";
  const undocumented = findUndocumentedNames(api, new Map([["page.md", page]]));
  for (const name of ["ledger: verifyChain", "ledger: sampleLedger", "ledger: type SampleLedgerOptions"])
    expect(undocumented).toContain(name);
  for (const name of [
    "ledger-sync: followLedger",
    "ledger-sync: type FollowLedgerOptions",
    "ledger: type Block",
  ])
    expect(undocumented).not.toContain(name);
});

test("an internal name, an internal entry point and a private workspace cannot be imported", () => {
  const code = `import { type Block, makeBlock, verifyChain as verify } from "mobilecoin-ts/ledger";
    import type { Block } from "@mobilecoin-ts/ledger";
    import { openChat } from "mobilecoin-ts/client/internal/node";`;
  expect(findInternalImports(api, new Map([["app.ts", code]]))).toEqual([
    "app.ts imports makeBlock from mobilecoin-ts/ledger",
    "app.ts imports Block from @mobilecoin-ts/ledger",
    "app.ts imports openChat from mobilecoin-ts/client/internal/node",
  ]);
});
