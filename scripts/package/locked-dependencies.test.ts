import { expect, test } from "vitest";
import { selectLockedPackages } from "./locked-dependencies.ts";

const integrity = "sha512-AAAA";

test("a package's lockfile has its runtime dependencies and nothing else", () => {
  const needed = {
    "node_modules/server": {
      integrity,
      dependencies: { nested: "^2" },
      optionalDependencies: { "server-win32": "1" },
      peerDependencies: { peer: "*", tool: "*" },
      peerDependenciesMeta: { tool: { optional: true } },
    },
    "node_modules/server/node_modules/nested": { integrity, dependencies: { server: "*" } },
    "node_modules/server-win32": { integrity, optional: true, os: ["win32"] },
    "node_modules/peer": { integrity },
  };
  const dependencies = { server: "^1" };
  const packages = {
    "": { dependencies, devDependencies: { tool: "*" }, workspaces: ["app"] },
    ...needed,
    "node_modules/nested": { integrity },
    "node_modules/tool": { integrity },
    app: { dependencies: { nested: "^1" } },
  };
  expect(selectLockedPackages({ lockfileVersion: 3, packages })).toEqual({
    lockfileVersion: 3,
    packages: { "": { dependencies }, ...needed },
  });
});

test.each([
  ["is missing", {}],
  ["has no hash", { "node_modules/server": { version: "1.0.0" } }],
])("packaging fails if a dependency %s", (_, others) => {
  const packages = { "": { dependencies: { server: "^1" } }, ...others };
  expect(() => selectLockedPackages({ packages })).toThrow("no hash for server, which the root needs");
});
