import { fileURLToPath } from "node:url";
import { describe, expect, test } from "vitest";
import { checkEnclaveImports, enclaveViolations } from "./enclave-imports.ts";

const MAIN = "packages/node/consensus/src/enclave/main.ts";

function breaches(files: Record<string, string>): string[] {
  return enclaveViolations([MAIN], (path) => files[path] ?? "");
}

describe("enclave imports", () => {
  test.each([
    "./parts.ts",
    "../enclave-api/index.ts",
    "@mobilecoin-ts/enclave/trusted",
    "@mobilecoin-ts/ledger",
    "@noble/hashes/sha2.js",
    "node:crypto",
  ])("may include %s", (specifier) => {
    expect(breaches({ [MAIN]: `import { x } from "${specifier}";` })).toEqual([]);
  });

  test.each([
    "../node/peers.ts",
    "../enclave-host/start.ts",
    "@mobilecoin-ts/enclave",
    "@mobilecoin-ts/ledger-store",
    "@mobilecoin-ts/attestation/files",
    "@mobilecoin-ts/service",
    // A version change alone must not change a measurement, which would make sealed data unreadable.
    "@mobilecoin-ts/runtime/version",
    "@connectrpc/connect",
    "node:fs",
    "fs",
  ])("may not include %s", (specifier) => {
    expect(breaches({ [MAIN]: `import { x } from "${specifier}";` })).toHaveLength(1);
  });

  test("include built-ins loaded at run time", () => {
    const importing = (what: string) =>
      breaches({ [MAIN]: `const x = globalThis.process?.getBuiltinModule?.(${what});` });
    expect(importing(`"node:crypto"`)).toEqual([]);
    expect(importing(`"node:fs"`)).toEqual([`${MAIN} is enclave code and must not import node:fs`]);
    expect(importing("name")).toHaveLength(1);
  });

  test("are followed through files outside the enclave directory", () => {
    const files = {
      [MAIN]: `export { x } from "../shared.ts";`,
      "packages/node/consensus/src/shared.ts": `import "./deeper.ts";`,
      "packages/node/consensus/src/deeper.ts": `import "node:net";`,
    };
    expect(breaches(files)).toEqual([
      "packages/node/consensus/src/deeper.ts is enclave code and must not import node:net",
    ]);
  });

  test("are valid in this repository", () => {
    expect(checkEnclaveImports(fileURLToPath(new URL("../..", import.meta.url)))).toEqual([]);
  });
});
