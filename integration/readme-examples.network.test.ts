import { execFile } from "node:child_process";
import { copyFileSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";
import { promisify } from "node:util";
import { createDevnet } from "@mobilecoin-ts/devnet/testing";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { packagesOf } from "../scripts/checks/layers.ts";

const root = fileURLToPath(new URL("..", import.meta.url));
// The directory is inside the repository so that the examples' imports resolve to the workspace.
const directory = join(root, ".state/examples");

const NATIVE_LIBRARIES = new URL(
  "../packages/wallet/sdk/src/react-native/testing/install-libraries.ts",
  import.meta.url,
);

interface Page {
  readonly name: string;
  readonly examples: readonly string[];
}

const guides = [
  guide("recipes", ["network", "shop", "customer"], "await shop.close();\nawait customer.close();\n"),
  guide("history", ["wallet"], ""),
  guide(
    "react-native",
    ["phrase", "wallet", "address"],
    "await wallet.close();\n",
    `import "${NATIVE_LIBRARIES}";\n`,
  ),
];
const readmes: readonly Page[] = packagesOf(root)
  .filter(({ layer }) => layer !== "apps")
  .map(({ name, folder: own }) => ({ name, examples: examplesOf(join(own, "README.md")) }));
const ledgerDevice: Page = { name: "ledger-device", examples: examplesOf("docs/sdk/ledger.md") };
const pages = [...readmes, ...guides, ledgerDevice];

const fileOf = (name: string, index: number) => join(directory, `${name}-${index}.ts`);
const urlOf = (name: string, index: number) => pathToFileURL(fileOf(name, index)).href;

/** Returns a page's TypeScript examples, in order. */
function examplesOf(page: string): string[] {
  const text = readFileSync(join(root, page), "utf8");
  return [...text.matchAll(/```ts\n([\s\S]*?)```/g)].map((match) => match[1]!);
}

/** Returns a page in docs/sdk whose examples all build on the first one, which defines the variables in `shared`. */
function guide(name: string, shared: readonly string[], cleanup: string, setup = ""): Page {
  const names = shared.join(", ");
  const examples = [...examplesOf(`docs/sdk/${name}.md`), cleanup].map((example, index) =>
    index === 0
      ? `${setup}${example}export { ${names} };\n`
      : `import { ${names} } from "./${name}-0.ts";\n${example}`,
  );
  return { name, examples };
}

/**
 * The pages for app developers, where comments show an example's output. On other pages, comments are only
 * explanations.
 */
const EXACT = ["recipes", "history", "ledger-device", "react-native", "sdk", "devnet"];

function promisedOutput(example: string): string[] {
  return [...example.matchAll(/console\.log\(.*\/\/ (.+)$/gm)].map((match) => match[1]!);
}

interface Outcome {
  readonly failure?: string;
  readonly printed: readonly string[];
}

/**
 * Runs programs sequentially in one process, because most take longer to start than to run. Rejects if the process does
 * not exit cleanly.
 *
 * @returns Each program's outcome, by URL.
 */
async function run(urls: readonly string[], cwd: string): Promise<Readonly<Record<string, Outcome>>> {
  const program = `
    import { writeFileSync } from "node:fs";
    import { format } from "node:util";
    const outcomes = {};
    for (const url of ${JSON.stringify(urls)}) {
      const printed = [];
      console.log = (...values) => printed.push(format(...values));
      outcomes[url] = { printed };
      await import(url).catch((error) => { outcomes[url].failure = error?.stack ?? String(error); });
    }
    writeFileSync("outcomes.json", JSON.stringify(outcomes));`;
  await promisify(execFile)(process.execPath, ["--input-type=module", "--eval", program], { cwd });
  return JSON.parse(readFileSync(join(cwd, "outcomes.json"), "utf8"));
}

describe("documentation examples", () => {
  const cwd = mkdtempSync(join(tmpdir(), "examples-"));
  let outcomes: Readonly<Record<string, Outcome>>;

  beforeAll(async () => {
    await using devnet = await createDevnet();
    const { url } = devnet;
    mkdirSync(directory, { recursive: true });
    copyFileSync(join(root, "package.json"), join(cwd, "package.json"));
    for (const { name, examples } of pages) {
      for (const [index, example] of examples.entries()) {
        const onNetwork = example
          .replaceAll("localNetwork()", `localNetwork({ url: "${url}" })`)
          .replaceAll("http://localhost:3100", new URL(url).origin)
          .replaceAll("http://127.0.0.1:3101", new URL(url).origin)
          .replaceAll('"mobilecoin-ts/', '"@mobilecoin-ts/');
        writeFileSync(fileOf(name, index), onNetwork);
      }
    }
    const urls = pages.flatMap(({ name, examples }) => examples.map((_, index) => urlOf(name, index)));
    outcomes = await run(urls, cwd);
  });
  afterAll(() => rmSync(cwd, { recursive: true, force: true }));

  test.each(pages)("the examples in $name run", ({ name, examples }) => {
    expect(examples.length).toBeGreaterThan(0);
    for (const [index, example] of examples.entries()) {
      const { failure, printed } = outcomes[urlOf(name, index)]!;
      expect(failure).toBeUndefined();
      if (EXACT.includes(name)) expect(printed).toEqual(expect.arrayContaining(promisedOutput(example)));
    }
  });
});
