import { execFile } from "node:child_process";
import { copyFileSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";
import { promisify } from "node:util";
import { createDevnet } from "@mobilecoin-ts/devnet/testing";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { packagesOf } from "../../scripts/checks/layers.ts";
import { pointAtDevnet } from "../../testkit/package/quick-start.ts";

const root = fileURLToPath(new URL("../..", import.meta.url));
// The directory is inside the repository so that the examples' imports resolve to the workspace.
const directory = join(root, ".state/examples");

const NATIVE_LIBRARIES = new URL(
  "../../packages/wallet/sdk/src/react-native/testing/install-libraries.ts",
  import.meta.url,
);

interface Page {
  readonly name: string;
  readonly examples: readonly string[];
}

const guides = [
  ...["receive", "send", "gifts"].map((name) => guide(name, [`docs/sdk/${name}.md`], ["shop", "customer"])),
  guide("bot", ["docs/sdk/bot.md"], []),
  guide("chat", ["docs/sdk/chat.md"], []),
  guide("history", ["docs/sdk/history.md"], []),
  guide(
    "react-native",
    ["docs/sdk/react-native.md", "docs/reference/react-native.md"],
    ["wallet"],
    `import "${NATIVE_LIBRARIES}";`,
  ),
];
/** The pages whose examples are independent programs. */
const independent: readonly Page[] = [
  ...["browser", "ledger", "large-wallets", "offline-signing", "recover", "release", "testing"].map(
    (name) => `sdk/${name}`,
  ),
  ...["low-level-wallet", "networks", "payments", "wallets"].map((name) => `reference/${name}`),
].map((page) => ({ name: page.replace("/", "-"), examples: examplesOf(`docs/${page}.md`) }));
const readmes: readonly Page[] = packagesOf(root)
  .filter(({ layer, name }) => layer !== "apps" && name !== "sdk")
  .map(({ name, folder: own }) => ({ name, examples: examplesOf(join(own, "README.md")) }));
const pages = [...readmes, ...guides, ...independent];

const fileOf = (name: string, index: number) => join(directory, `${name}-${index}.ts`);
const urlOf = (name: string, index: number) => pathToFileURL(fileOf(name, index)).href;

/** Returns a page's code blocks in one language, in order. */
function examplesOf(page: string, language = "ts"): string[] {
  const text = readFileSync(join(root, page), "utf8");
  return [...text.matchAll(new RegExp(`\`\`\`${language}\\n(.*?)\`\`\``, "gs"))].map((match) => match[1]!);
}

/** Joins a guide's examples into one program, as a reader would, and closes the wallets that they leave open. */
function guide(name: string, files: readonly string[], openWallets: readonly string[], setup = ""): Page {
  const cleanup = openWallets.map((wallet) => `await ${wallet}.close();`);
  return { name, examples: [[setup, ...files.flatMap((file) => examplesOf(file)), ...cleanup].join("\n")] };
}

/**
 * The pages for app developers, where comments show an example's output. On other pages, comments are only
 * explanations.
 */
const EXACT = ["client", "devnet", ...[...guides, ...independent].map(({ name }) => name)];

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
        const onNetwork = pointAtDevnet(example, url)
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

describe("the tutorial", () => {
  const PAGE = "packages/wallet/sdk/README.md";
  const INSERTION_POINT = "// Add the next steps above this line.";
  const ADDRESS = /(?<=address: )\w{20}(?=\.\.\.)/;

  test("prints the output on the page after each step, and pays each order once", async () => {
    const [start = "", ...additions] = examplesOf(PAGE);
    expect(start).toContain(INSERTION_POINT);
    expect(additions).toHaveLength(3);

    await using devnet = await createDevnet();
    using cleanup = new DisposableStack();
    mkdirSync(directory, { recursive: true });
    const cwd = mkdtempSync(join(directory, "tutorial-"));
    cleanup.defer(() => rmSync(cwd, { recursive: true, force: true }));

    /** Runs step 1 and the next `count` examples in a new process, with the files that earlier runs have left. */
    async function runWith(count: number): Promise<string> {
      const program = start.replace(INSERTION_POINT, () => additions.slice(0, count).join("\n"));
      writeFileSync(join(cwd, "wallet.mts"), pointAtDevnet(program, devnet.url));
      const { stdout } = await promisify(execFile)(process.execPath, ["wallet.mts"], {
        cwd,
        timeout: 90_000,
      });
      return stdout;
    }

    // The address is random, but every run must print the one from the first run.
    const firstRun = await runWith(0);
    const address = ADDRESS.exec(firstRun)?.[0] ?? "";
    const shown = examplesOf(PAGE, "text").map((output) => output.replace(ADDRESS, address));
    const [created, reopened, sent, received = "", failed] = shown;
    expect(firstRun).toBe(created);
    expect(await runWith(0)).toBe(reopened);
    expect(await runWith(1)).toBe(sent);
    expect(await runWith(2)).toBe(received);

    // This run repeats both orders, and must find the same balance and history.
    expect(await runWith(3)).toBe(received.replace("Created order-2.json\n", "") + failed);
  });
});
