import { expect, test } from "vitest";
import { checkFile, findDirectoryCycles } from "./directory-layers.ts";

const SERVICE = "packages/wallet/service/src";

test.each([
  ["engine/views/a.ts", "../../storage/b.ts", 0],
  ["api/rest/a.ts", "./feeds/b.ts", 0],
  ["api/rest/a.ts", "../shared/b.ts", 0],
  ["storage/a.test.ts", "../engine/b.ts", 0],
  ["storage/a.ts", "../engine/b.ts", 1],
  ["api/shared/a.ts", "../rest/b.ts", 1],
  ["api/mobilecoind/a.ts", "../json-rpc/b.ts", 1],
  ["api/json-rpc/a.ts", "../mobilecoind/b.ts", 1],
  ["operations/a.ts", "../index.ts", 1],
  ["engine/a.ts", "../testing/b.ts", 1],
  ["helpers/a.ts", "./b.ts", 1],
])("a type import in %s from %s has %i violations", (path, target, count) => {
  expect(checkFile(SERVICE, { path, source: `import type { B } from "${target}";` })).toHaveLength(count);
});

test.each([
  ["payments/a.ts", "./journal/b.ts", 0],
  ["payments/journal/a.ts", "../model/b.ts", 0],
  ["payments/journal/a.ts", "../b.ts", 1],
  ["account/a.ts", "../network/b.ts", 1],
  ["payments/journal/record-codec.ts", "../../migrations/b.ts", 0],
  ["payments/journal/a.ts", "../../migrations/b.ts", 1],
  ["worker/a.ts", "../migrations/b.ts", 1],
  ["migrations/a.ts", "./b.ts", 0],
])("an import in the SDK's %s from %s has %i violations", (path, target, count) => {
  const file = { path, source: `import { b } from "${target}";` };
  expect(checkFile("packages/wallet/sdk/src", file)).toHaveLength(count);
});

test.each([
  ["spend/stories.tsx", 0],
  ["spend/histories.tsx", 1],
])("a dynamic import of a higher layer in %s has %i violations", (path, count) => {
  expect(checkFile("apps/wallet/src", { path, source: 'await import("../pay/index.ts");' })).toHaveLength(
    count,
  );
});

test("reports directories within a layer that import each other", () => {
  const first = { path: "engine/a/deep/one.ts", source: 'import type { B } from "../../b/two.ts";' };
  const second = { path: "engine/b/three.ts", source: 'import type { A } from "../a/four.ts";' };
  expect(findDirectoryCycles(SERVICE, [first])).toEqual([]);
  expect(findDirectoryCycles(SERVICE, [first, second])).toEqual([
    expect.stringContaining("engine/a imports engine/b imports engine/a"),
  ]);
});
