import { expect, test } from "vitest";
import { DISPOSE_SYMBOLS } from "./dispose-symbols.ts";
import { linkBuiltFiles } from "./published.ts";
import type { WorkspacePackage } from "./workspace.ts";

function packageOf(name: string, exports: Readonly<Record<string, string>>): WorkspacePackage {
  const engines = { node: ">=24" };
  const manifest = { name, version: "1.0.0", license: "MIT", type: "module", engines, exports } as const;
  return { name, folder: `packages/base/${name}`, manifest };
}

const wire = packageOf("wire", { ".": "./src/index.ts" });
const ledger = packageOf("ledger", { ".": "./src/index.ts", "./store": "./src/store/index.ts" });
const build = {
  modules: new Map([
    ["wire/index.js", 'export * from "./codec.ts";\n'],
    ["ledger/index.js", 'const program = new URL("./enclave/main.ts", import.meta.url);\n'],
    ["ledger/store/index.js", 'import { codec } from "@mobilecoin-ts/wire";\n'],
    [
      "ledger/store/index.d.ts",
      'import type { Server } from "node:http";\nexport type S = Server & Disposable;\n',
    ],
  ]),
  verbatim: new Map([
    ["ledger/enclave/main.js", Buffer.from('import "@mobilecoin-ts/wire"; // SuppressedError')],
  ]),
};

test("packages in the combined package import each other through entry points that users cannot import", () => {
  const files = linkBuiltFiles("/", build, [wire, ledger]);
  expect(files.get("wire/index.js")).toBe('export * from "./codec.js";\n');
  expect(files.get("ledger/store/index.js")).toContain('from "../../internal-entries/wire.js"');
  expect(files.get("internal-entries/ledger/store.js")).toBe(
    'export * from "../../ledger/store/index.js";\n',
  );
  expect(files.get("internal-entries/ledger/store.d.ts")).toBe(files.get("internal-entries/ledger/store.js"));
  expect([...files.keys()].filter((path) => path.startsWith("entries/"))).toEqual([]);
});

test("the types of the client's entry points are published whole, except for internal ones", () => {
  const client = packageOf("client", { ".": "./src/index.ts", "./internal/node": "./src/node.ts" });
  const files = linkBuiltFiles("/", build, [client]);
  expect([...files].filter(([path]) => path.startsWith("entries/"))).toEqual([
    ["entries/client.d.ts", 'export * from "../client/index.js";\n'],
  ]);
});

test("files import type libraries, and reference built entry points", () => {
  const files = linkBuiltFiles("/", build, [ledger]);
  expect(files.get("ledger/store/index.d.ts")).toMatch(
    /^\/\/\/ <reference lib="esnext.disposable" \/>\n\/\/\/ <reference types="node" \/>\n/,
  );
  expect(files.get("ledger/index.js")).toContain('new URL("./enclave/main.js"');
});

test("modules that use the dispose symbols define them first, for WebKit", () => {
  const modules = new Map([
    ["wire/index.js", "export const one = 1;\n"],
    ["wire/resource.js", "export const resource = { [Symbol.asyncDispose]() {} };\n"],
    ["wire/user.js", '#!/usr/bin/env node\n__knownSymbol("dispose");\n'],
  ]);
  const files = linkBuiltFiles("/", { modules, verbatim: new Map() }, [wire]);
  expect(files.get("wire/index.js")).toBe(modules.get("wire/index.js"));
  expect(files.get("wire/resource.js")).toBe(`${DISPOSE_SYMBOLS}\n${modules.get("wire/resource.js")}`);
  expect(files.get("wire/user.js")).toBe(
    `#!/usr/bin/env node\n${DISPOSE_SYMBOLS}\n__knownSymbol("dispose");\n`,
  );
});

test("enclaves are published unchanged because they are measured", () => {
  const files = linkBuiltFiles("/", build, [ledger]);
  expect(files.get("ledger/enclave/main.js")).toBe(build.verbatim.get("ledger/enclave/main.js"));
});

test("a declaration needs the types of Node.js if it uses Buffer, but not if a comment mentions it", () => {
  const modules = new Map([
    ["ledger/uses.d.ts", "export type Bytes = Buffer;\n"],
    ["ledger/mentions.d.ts", "/** Accepts a `Buffer`. */\nexport type Bytes = Uint8Array;\n"],
  ]);
  const files = linkBuiltFiles("/", { ...build, modules }, [ledger]);
  expect(files.get("ledger/uses.d.ts")).toContain('<reference types="node" />');
  expect(files.get("ledger/mentions.d.ts")).not.toContain("<reference");
});
