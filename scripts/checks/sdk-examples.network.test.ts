import { spawnSync } from "node:child_process";
import { globSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { expect, onTestFinished, test } from "vitest";

const root = fileURLToPath(new URL("../..", import.meta.url));
const sources = join(root, "packages");

const PUBLISHED_PACKAGE = /^(?:@mobilecoin-ts\/client|mobilecoin-ts)(?=\/|$)/;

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

/** Returns the specifiers by which an example imports this project's packages. */
function listPackageImports(code: string): string[] {
  return [...code.matchAll(/\bfrom "(@?mobilecoin-ts[^"]*)"/g)].map(([, specifier = ""]) => specifier);
}

const examples = globSync("{wallet/sdk,wallet/client,protocol/account}/src/**/*.ts", {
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

test("every SDK example imports only published entry points, and never mixes the two packages", () => {
  const isPublished = (specifier: string) => !specifier.includes("/internal");
  const wrong = examples.filter(({ code = "" }) => {
    const specifiers = listPackageImports(code);
    const packages = new Set(specifiers.map((specifier) => PUBLISHED_PACKAGE.exec(specifier)?.[0]));
    return !specifiers.every(isPublished) || packages.has(undefined) || packages.size > 1;
  });
  expect(wrong).toEqual([]);
});

test("an example imports from the full package only if it needs a name that the client package lacks", async () => {
  const entries = await Promise.all([
    import("@mobilecoin-ts/client"),
    import("@mobilecoin-ts/client/files"),
    import("@mobilecoin-ts/client/react-native"),
    import("@mobilecoin-ts/client/worker"),
  ]);
  const exported = new Set(entries.flatMap((entry) => Object.keys(entry)));
  const wrong = examples.filter(({ code = "" }) => {
    const imports = [...code.matchAll(/^import \{([^}]*)\} from "mobilecoin-ts\//gm)];
    const names = imports.flatMap(([, list = ""]) => list.split(",").map((name) => name.trim()));
    return names.length > 0 && names.every((name) => name.startsWith("type ") || exported.has(name));
  });
  expect(wrong).toEqual([]);
});

test("every SDK example type-checks alone", () => {
  // The directory is inside the repository, so that imports resolve through the client's `exports` and tsconfig.json's `paths`.
  // The installed packages' declarations are emitted from these entry points, so they have the same names and types.
  mkdirSync(join(root, ".state"), { recursive: true });
  const directory = mkdtempSync(join(root, ".state/sdk-examples-"));
  onTestFinished(() => rmSync(directory, { recursive: true, force: true }));

  const config = { extends: join(root, "tsconfig.json"), include: ["*.ts"], exclude: [] };
  writeFileSync(join(directory, "tsconfig.json"), JSON.stringify(config));
  for (const { name, code = "" } of examples) {
    // The export makes each example a module, so that it cannot use the variables of another one.
    writeFileSync(join(directory, `${name}.ts`), `${code}export {};\n`);
  }

  const tsc = join(root, "node_modules/typescript/bin/tsc");
  const { status, stdout, stderr } = spawnSync(process.execPath, [tsc, "-p", "."], {
    cwd: directory,
    encoding: "utf8",
  });
  expect(stdout + stderr).toBe("");
  expect(status).toBe(0);
});
