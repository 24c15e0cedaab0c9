import { expect, test } from "vitest";
import { pruneDeclarations } from "./prune-declarations.ts";

const prune = (files: Readonly<Record<string, string>>) =>
  Object.fromEntries(pruneDeclarations(new Map(Object.entries(files)), ["entry.d.ts"]));

const LEAVES = {
  "lib/a.d.ts": "export type A = 1;\n",
  "lib/b.d.ts": "export type B = 2;\nexport type C = 3;\n",
};

test.each([
  'import type { Renamed as Local } from "./lib/index.js";\nexport type Own = Local;\n',
  'export { type Renamed } from "./lib/index.js";\n',
  'export type Own = import("./lib/index.js").Renamed;\n',
])("keeps only the re-exports that are used: %s", (entry) => {
  const index = 'export type { A } from "./a.js";\nexport { type B as Renamed, type C } from "./b.js";\n';
  expect(prune({ "entry.d.ts": entry, "lib/index.d.ts": index, ...LEAVES })).toEqual({
    "entry.d.ts": entry,
    "lib/index.d.ts": 'export { type B as Renamed } from "./b.js";\n',
    "lib/b.d.ts": LEAVES["lib/b.d.ts"],
  });
});

test.each([
  'export * from "./lib/index.js";\n',
  'import type * as all from "./lib/index.js";\nexport type Own = typeof all;\n',
  'export type Own = typeof import("./lib/index.js");\n',
])("keeps a module that is used as a whole: %s", (entry) => {
  const index = 'export type { A } from "./a.js";\nexport * from "./b.js";\nexport * from "../entry.js";\n';
  const files = { "entry.d.ts": entry, "lib/index.d.ts": index, ...LEAVES };
  expect(prune(files)).toEqual(files);
});

test("a file that loses all of its exports remains a module", () => {
  const files = prune({
    "entry.d.ts": 'export type { B } from "./lib/index.js";\n',
    "lib/index.d.ts": 'export * from "./unused.js";\nexport * from "./b.js";\n',
    "lib/unused.d.ts": 'export type { A } from "./a.js";\n',
    ...LEAVES,
  });
  expect([files["lib/unused.d.ts"], files["lib/a.d.ts"]]).toEqual(["export {};\n", undefined]);
});
