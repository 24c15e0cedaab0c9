import { spawnSync } from "node:child_process";
import { globSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { expect, onTestFinished, test } from "vitest";

const root = fileURLToPath(new URL("../..", import.meta.url));
const sources = join(root, "packages");

/** The names that an example may use without declaring or importing them. */
const PREAMBLE = `
const wallet: import("@mobilecoin-ts/sdk").OpenWallet;
const payment: import("@mobilecoin-ts/sdk").Payment;
const snapshot: import("@mobilecoin-ts/sdk").Snapshot;
const recipient: import("@mobilecoin-ts/account").PublicAddress;
const mnemonic: string, giftCode: string;
const offerBytes: Uint8Array, receiptBytes: Uint8Array;
const parseAmount: typeof import("@mobilecoin-ts/sdk").parseAmount;
const formatAmount: typeof import("@mobilecoin-ts/sdk").formatAmount;
const parseTokenAmount: typeof import("@mobilecoin-ts/sdk").parseTokenAmount;
const formatTokenAmount: typeof import("@mobilecoin-ts/sdk").formatTokenAmount;
const readFile: typeof import("node:fs/promises").readFile;
const writeFile: typeof import("node:fs/promises").writeFile;
`;

interface Example {
  /** The source file and the line of the tag, in a form that can be used as a file name. */
  readonly name: string;
  /** Undefined if the tag is not followed by a fenced TypeScript block. */
  readonly code: string | undefined;
}

/** Returns the examples in the doc comments of a source file. */
function examplesIn(path: string): Example[] {
  const text = readFileSync(join(sources, path), "utf8").replace(/^ *\* ?/gm, "");
  return [...text.matchAll(/@example\b(?:\n```ts\n([\s\S]*?)```)?/g)].map(({ index, 1: code }) => ({
    name: `${path.replaceAll(/[/\\]/g, "_")}_line-${text.slice(0, index).split("\n").length}`,
    code,
  }));
}

const examples = globSync("{wallet/sdk,protocol/account}/src/**/*.ts", {
  cwd: sources,
  exclude: ["**/*.test.ts"],
}).flatMap(examplesIn);

test("every SDK example is a fenced TypeScript block", () => {
  expect(examples.length).toBeGreaterThan(0);
  expect(examples.filter(({ code }) => code === undefined)).toEqual([]);
});

// The packager would treat such an import as a real one, and make the SDK's declarations depend on Node.js types.
test("no SDK example imports a Node.js module", () => {
  expect(examples.filter(({ code }) => code?.includes('"node:'))).toEqual([]);
});

test("every SDK example type-checks", () => {
  // The directory is inside the repository, so that imports resolve to the workspace.
  mkdirSync(join(root, ".state"), { recursive: true });
  const directory = mkdtempSync(join(root, ".state/sdk-examples-"));
  onTestFinished(() => rmSync(directory, { recursive: true, force: true }));

  const config = { extends: join(root, "tsconfig.json"), include: ["*.ts"], exclude: [] };
  writeFileSync(join(directory, "tsconfig.json"), JSON.stringify(config));
  // The preamble is not a declaration file, because `skipLibCheck` would hide its errors.
  writeFileSync(join(directory, "preamble.ts"), `export {};\ndeclare global {${PREAMBLE}}`);
  for (const { name, code = "" } of examples) {
    writeFileSync(join(directory, `${name}.ts`), code.replaceAll('"mobilecoin-ts/', '"@mobilecoin-ts/'));
  }

  const tsc = join(root, "node_modules/typescript/bin/tsc");
  const { status, stdout, stderr } = spawnSync(process.execPath, [tsc, "-p", "."], {
    cwd: directory,
    encoding: "utf8",
  });
  expect(stdout + stderr).toBe("");
  expect(status).toBe(0);
});
