/**
 * A version range promises only a library's public API, and apps install the published packages without our lockfile.
 * A dependency whose internals we use must therefore have an exact version.
 */
import { globSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { readManifest, SCOPE } from "../package/workspace.ts";
import { importsOf, packagesOf } from "./layers.ts";

/** Maps each pinned dependency to the internals that must be reviewed when it is updated. */
const PINNED: Readonly<Record<string, string>> = {
  "@bufbuild/protobuf": "generated code calls the private functions of codegenv2",
  "@bufbuild/protoc-gen-es": "its output must match the version of @bufbuild/protobuf",
  "@connectrpc/connect": "transports and servers import its private protocol modules",
  "@connectrpc/connect-node": "it requires one exact version of @connectrpc/connect",
  hono: "the checkout imports utils/accept",
  lmdb: "the ledger store parses the header of its data file",
  pg: "the PostgreSQL client reads `connectionParameters` and `connection.stream`",
  typescript: "the release checks import its unstable API",
  vitest: "the mutation runner imports internal/browser",
};

/** The subpaths that are part of their library's public API. Any other subpath counts as internal. */
const PUBLIC_SUBPATHS = [
  /^@exodus\/bytes\/encoding-lite\.js$/,
  /^@hono\/node-server\/utils\/response$/,
  /^@noble\/\w+\/(abstract\/)?[a-z]\w*\.js$/,
  /^@scure\/bip39\/wordlists\//,
  /^ajv\/dist\/2020\.js$/,
  /^assemblyscript\/(asc|binaryen)$/,
  // These are the main modules. The bare names would select a runtime's built-in module.
  /^(buffer|undici)\/index\.js$/,
  /^csv-(parse|stringify)\/sync$/,
  /^preact\/hooks$/,
  /^qr\/decode\.js$/,
  /^react-dom\/(client|server)$/,
  /^rolldown\/(parseAst|utils)$/,
  /^zod\/mini$/,
];

const root = join(import.meta.dirname, "../..");
const directories = packagesOf(root).map(({ folder }) => folder);
const declared = [".", "scripts/setup", ...directories].flatMap((directory) => {
  const { dependencies, devDependencies } = readManifest(join(root, directory));
  return Object.entries({ ...dependencies, ...devDependencies }).map(([name, range]) => ({
    directory,
    name,
    range,
  }));
});

test.each(Object.entries(PINNED))("%s has the installed version in every manifest", (pinned, reason) => {
  const { version } = readManifest(join(root, "node_modules", pinned));
  const uses = declared.filter(({ name }) => name === pinned);
  expect(uses).not.toEqual([]);
  expect(
    uses.filter(({ range }) => range !== version),
    `require exactly ${version}, because ${reason}`,
  ).toEqual([]);
});

test("only pinned dependencies are imported through an internal subpath", () => {
  const unpinned = [...new Set(declared.map(({ name }) => name))].filter(
    (name) => !name.startsWith(SCOPE) && !(name in PINNED),
  );
  const isInternal = (specifier: string) =>
    unpinned.some((name) => specifier.startsWith(`${name}/`)) &&
    !PUBLIC_SUBPATHS.some((pattern) => pattern.test(specifier));
  const files = globSync("{apps,packages,scripts}/**/*.{ts,tsx,mjs}", {
    cwd: root,
    exclude: (path) => path.endsWith("node_modules"),
  });
  expect(files).not.toEqual([]);
  const imports = files.flatMap((file) =>
    importsOf(readFileSync(join(root, file), "utf8"))
      .filter(isInternal)
      .map((specifier) => `${file} imports ${specifier}`),
  );
  expect(imports, "add the dependency to PINNED, or a documented subpath to PUBLIC_SUBPATHS").toEqual([]);
});
