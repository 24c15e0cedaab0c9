/**
 * `npm run reference` generates the SDK reference in `docs/sdk/api`. With `--check`, it only reports whether the
 * reference is up to date.
 */
import { globSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { parseArgs } from "node:util";
import { Application, Converter, OptionDefaults, type ProjectReflection, type TypeDocOptions } from "typedoc";
import type { PluginOptions } from "typedoc-plugin-markdown";
import { errorPage } from "./errors.ts";
import { clarifyTypes } from "./readable-types.ts";
import { groupByTask } from "./tasks.ts";
import { ReferenceTheme, sourcesOfTypes } from "./theme.ts";

const root = fileURLToPath(new URL("../..", import.meta.url));
const directory = join(root, "docs/sdk/api");

/** The entry points of each package, with their page names and their paths in `packages`. */
const CLIENT_ENTRIES = [
  { name: "client", path: "wallet/client/src/index.ts", intro: "Wallets, payments and networks for apps" },
  {
    name: "client-worker",
    path: "wallet/client/src/worker.ts",
    intro: "A browser wallet that runs in a worker",
  },
  { name: "client-react", path: "wallet/client/src/react/index.ts", intro: "React hooks" },
  {
    name: "client-react-native",
    path: "wallet/client/src/react-native.ts",
    intro: "A wallet in a React Native app",
  },
  { name: "client-files", path: "wallet/client/src/files.ts", intro: "A wallet store for Node.js" },
  {
    name: "client-service",
    path: "wallet/client/src/service/index.ts",
    intro: "The wallet service's client and webhook verification",
  },
];
const SDK_ENTRIES = [
  {
    name: "sdk",
    path: "wallet/sdk/src/index.ts",
    intro: "The whole SDK, including its low-level building blocks",
  },
  {
    name: "sdk-files",
    path: "wallet/sdk/src/files/index.ts",
    intro: "Node.js-only features: file stores and local ledgers",
  },
  {
    name: "sdk-worker",
    path: "wallet/sdk/src/worker/index.ts",
    intro: "A browser wallet that runs in a worker",
  },
  {
    name: "sdk-proxy",
    path: "wallet/sdk/src/files/proxy.ts",
    intro: "SOCKS5 and HTTP proxies on Node.js, Bun and Deno",
  },
  {
    name: "sdk-react-native",
    path: "wallet/sdk/src/react-native/index.ts",
    intro: "A wallet in a React Native app",
  },
  {
    name: "sdk-ledger-device",
    path: "wallet/sdk/src/ledger-device/index.ts",
    intro: "Signing with a Ledger hardware wallet",
  },
  {
    name: "account",
    path: "protocol/account/src/index.ts",
    intro: "Keys, mnemonics, addresses and printable codes",
  },
];

/** All entry points, by TypeDoc module name. The first that exports a name documents it, and later ones link to it. */
const ENTRIES = new Map(
  [...SDK_ENTRIES, ...CLIENT_ENTRIES].map((entry) => [entry.path.replace(/(\/index)?\.ts$/, ""), entry]),
);

/** Returns the import path of the entry point with this page name. */
function formatImportPath(name: string): string {
  return `${name.startsWith("client") ? "@" : ""}mobilecoin-ts/${name.replace("-", "/")}`;
}

const options: TypeDocOptions & PluginOptions = {
  plugin: ["typedoc-plugin-markdown"],
  entryPoints: [...ENTRIES.values()].map(({ path }) => join(root, "packages", path)),
  tsconfig: fileURLToPath(new URL("tsconfig.json", import.meta.url)),
  // Skip type checking, because `npm test` already runs it.
  skipErrorChecking: true,
  readme: "none",
  excludePrivate: true,
  excludeInternal: true,
  excludeExternals: true,
  disableSources: true,
  blockTags: [...OptionDefaults.blockTags, "@remedy", "@retryable"],
  logLevel: "Error",
  groupOrder: ["Functions", "Variables", "Classes", "Interfaces", "Type Aliases", "Constructors", "*"],
  router: "module",
  pageTitleTemplates: { module: ({ name }) => formatImportPath(name) },
  hideBreadcrumbs: true,
  hidePageHeader: true,
  hideGroupHeadings: true,
  expandObjects: true,
  expandParameters: true,
  interfacePropertiesFormat: "table",
  classPropertiesFormat: "table",
  tableColumnSettings: {
    hideDefaults: true,
    hideInherited: true,
    hideModifiers: true,
    hideOverrides: true,
    hideSources: true,
  },
};

/** Parses the sources. @throws Error if TypeDoc cannot convert them. */
async function readCode(): Promise<{ readonly app: Application; readonly project: ProjectReflection }> {
  const app = await Application.bootstrapWithPlugins(options);
  app.converter.on(Converter.EVENT_CREATE_DECLARATION, (context, reflection) => {
    const declaration = context.getSymbolFromReflection(reflection)?.declarations?.[0]?.getText();
    if (declaration?.startsWith("export type "))
      sourcesOfTypes.set(reflection, declaration.slice("export ".length));
  });
  clarifyTypes(app.converter);
  const project = await app.convert();
  if (project === undefined) throw new Error("TypeDoc failed to convert the sources");
  for (const module of project.children ?? []) {
    module.name = ENTRIES.get(module.name)?.name ?? module.name;
    groupByTask(module);
  }
  return { app, project };
}

async function write(output: string): Promise<void> {
  const { app, project } = await readCode();
  // Rendering empties the directory, so an undocumented error must be rejected before that.
  const errors = errorPage(project);
  app.renderer.defineTheme("reference", ReferenceTheme);
  app.options.setValue("theme", "reference");
  app.options.setValue("markdown", output);
  await app.generateOutputs(project);
  writeFileSync(join(output, "errors.md"), errors);
  const rows = [...CLIENT_ENTRIES, ...SDK_ENTRIES].map(
    ({ name, intro }) => `| [\`${formatImportPath(name)}\`](${name}.md) | ${intro} |`,
  );
  writeFileSync(
    join(output, "README.md"),
    `# API reference\n\nGenerated from the code by \`npm run generate\`.\n\n| Entry point | Contents |\n|---|---|\n${rows.join("\n")}\n| [Errors](errors.md) | Every error and how to handle it |\n`,
  );
}

function pagesIn(place: string): ReadonlyMap<string, string> {
  return new Map(
    globSync("**/*.md", { cwd: place })
      .sort()
      .map((path) => [path, readFileSync(join(place, path), "utf8")]),
  );
}

const { values } = parseArgs({ options: { check: { type: "boolean", default: false } } });
if (!values.check) {
  await write(directory);
} else {
  const fresh = mkdtempSync(join(tmpdir(), "reference-"));
  await write(fresh);
  const [is, should] = [pagesIn(directory), pagesIn(fresh)];
  rmSync(fresh, { recursive: true, force: true });
  const stale = [...new Set([...is.keys(), ...should.keys()])].filter(
    (page) => is.get(page) !== should.get(page),
  );
  if (stale.length > 0) {
    process.stderr.write(`${stale.join(", ")} in docs/sdk/api are out of date: run \`npm run generate\`\n`);
    process.exitCode = 1;
  }
}
