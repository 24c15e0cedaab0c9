import { fileURLToPath } from "node:url";
import { describe, expect, test } from "vitest";
import { checkLayers, cyclesIn, importsOf, type Package, runtimeBuiltins, violationsIn } from "./layers.ts";

const createPackage = (directory: string, ...entries: string[]): Package => {
  const parts = directory.split("/");
  const layer = parts[0] === "apps" ? "apps" : (parts[1] ?? "");
  return { name: parts.at(-1) ?? "", layer, folder: directory, entries: [".", ...entries] };
};
const PACKAGES = [
  createPackage("packages/base/crypto"),
  createPackage("packages/base/wire", "./gen/*"),
  createPackage("packages/protocol/ledger"),
  createPackage("packages/node/service"),
  createPackage("packages/fog/view"),
  createPackage("packages/wallet/sdk"),
  createPackage("packages/wallet/wallet-service"),
  createPackage("packages/operations"),
  createPackage("packages/devnet"),
  createPackage("apps/cli"),
];
const breaches = (path: string, source: string): string[] => violationsIn({ path, source }, PACKAGES);

describe("layering check", () => {
  test("finds static, side-effect, re-exporting and dynamic imports", () => {
    const source = `import a from "a";\nimport "b";\nexport { c } from "c";\nconst d = await import("d");\nimport type {\n E } from "e";`;
    expect(importsOf(source)).toEqual(["a", "b", "c", "d", "e"]);
  });

  test("ignores the imports of an example in a doc comment", () => {
    const source = `export interface A {\n  /**\n   * import { a } from "a";\n   */\n}\nexport * from "b";`;
    expect(importsOf(source)).toEqual(["b"]);
  });

  test("finds built-ins loaded at run time", () => {
    const source = `globalThis.process?.getBuiltinModule?.("node:fs"); process.getBuiltinModule('node:crypto')`;
    expect(runtimeBuiltins(source)).toEqual(["node:fs", "node:crypto"]);
    const unnamed = "an unspecified built-in";
    expect(runtimeBuiltins("process.getBuiltinModule(name)")).toEqual([unnamed]);
    expect(runtimeBuiltins("const { getBuiltinModule: ask } = process;")).toEqual([unnamed]);
  });

  test.each([
    ["packages/base/wire/src/a.ts", "crypto"],
    ["packages/node/service/src/a.ts", "wire/gen/external_pb"],
    ["packages/wallet/sdk/src/a.ts", "ledger"],
    ["packages/wallet/sdk/src/files/a.ts", "service"],
    ["packages/operations/src/a.ts", "sdk"],
    ["packages/operations/src/a.ts", "view"],
    ["packages/devnet/src/a.ts", "operations"],
    ["packages/devnet/src/a.ts", "view"],
    ["apps/cli/src/a.ts", "devnet"],
  ])("lets %s import %s", (path, name) => {
    expect(breaches(path, `import { x } from "@mobilecoin-ts/${name}";`)).toEqual([]);
  });

  test.each([
    ["a higher layer", "packages/base/crypto/src/a.ts", `import { x } from "@mobilecoin-ts/ledger";`],
    [
      "Fog from a wallet",
      "packages/wallet/wallet-service/src/a.ts",
      `import { x } from "@mobilecoin-ts/view";`,
    ],
    ["operations from Fog", "packages/fog/view/src/a.ts", `import { x } from "@mobilecoin-ts/operations";`],
    [
      "the devnet from operations",
      "packages/operations/src/a.ts",
      `import { x } from "@mobilecoin-ts/devnet";`,
    ],
    ["Commander in a package", "packages/operations/src/a.ts", `import type { Command } from "commander";`],
    ["a wallet from Fog", "packages/fog/view/src/a.ts", `import { x } from "@mobilecoin-ts/sdk";`],
    ["servers from the sdk", "packages/wallet/sdk/src/a.ts", `import { x } from "@mobilecoin-ts/service";`],
    ["its own package by name", "packages/base/wire/src/a.ts", `import { x } from "@mobilecoin-ts/wire";`],
    [
      "an undeclared subpath",
      "packages/protocol/ledger/src/a.ts",
      `import { x } from "@mobilecoin-ts/wire/src/a";`,
    ],
    [
      "a file in another package",
      "packages/base/wire/src/a.ts",
      `import { x } from "../../crypto/src/bytes.ts";`,
    ],
    [
      "a Node built-in in a browser package",
      "packages/base/crypto/src/a.ts",
      `import { open } from "node:fs";`,
    ],
    ["a bare Node built-in", "packages/wallet/sdk/src/a.ts", `import fs from "fs";`],
    ["a built-in at run time", "packages/base/crypto/src/a.ts", `process.getBuiltinModule("node:fs");`],
  ])("rejects %s", (_, path, source) => {
    expect(breaches(path, source)).toHaveLength(1);
  });

  test("allows tests, Node.js entry points and optional built-ins", () => {
    const source = `import { readFileSync } from "node:fs";`;
    expect(breaches("packages/base/crypto/src/a.test.ts", source)).toEqual([]);
    expect(breaches("packages/protocol/ledger/src/files/a.ts", source)).toEqual([]);
    expect(breaches("packages/base/crypto/src/a.ts", `process.getBuiltinModule("node:crypto");`)).toEqual([]);
  });

  test("finds packages that import each other", () => {
    const imports = new Map([
      ["a", new Set(["b"])],
      ["b", new Set(["c"])],
      ["c", new Set(["b"])],
    ]);
    expect(cyclesIn(imports)).toEqual(["b imports c imports b: import cycles are not allowed"]);
  });

  test("passes in this repository", () => {
    expect(checkLayers(fileURLToPath(new URL("../..", import.meta.url)))).toEqual([]);
  });
});
