/** Assembles the documentation's examples into programs, and runs them against a devnet. */
import { execFile } from "node:child_process";
import { copyFileSync, globSync, mkdtempDisposableSync, readFileSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, relative } from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";
import { promisify } from "node:util";
import { z } from "zod";
import { packagesOf } from "../../../scripts/checks/layers.ts";
import { listPublicEntries } from "../../../scripts/package/public-entries.ts";
import { readWorkspace } from "../../../scripts/package/workspace.ts";
import { createScratchDirectory } from "../../../scripts/release/scratch-directory.ts";
import { pointAtDevnet } from "../package/quick-start.ts";

const root = fileURLToPath(new URL("../../..", import.meta.url));

const NATIVE_LIBRARIES = new URL(
  "../../../packages/wallet/sdk/src/react-native/testing/install-libraries.ts",
  import.meta.url,
);

export const TUTORIAL = "docs/sdk/tutorial.md";
export const TUTORIAL_INSERTION_POINT = "// Add the next steps above this line.";

export const programSchema = z.object({
  /** The page's path, followed by the example's position if the page has several programs. */
  name: z.string(),
  code: z.string(),
  /** The lines that the program's comments promise that it prints. */
  output: z.array(z.string()),
});

export type Program = z.infer<typeof programSchema>;

const outcomesSchema = z.array(z.object({ failure: z.string().optional(), printed: z.array(z.string()) }));

/** The guides whose examples form one program, with the wallets that they leave open. In other guides, each example is a program. */
const CONTINUOUS_GUIDES: Readonly<Record<string, readonly string[]>> = {
  "docs/sdk/receive.md": [],
  "docs/sdk/deposit-addresses.md": [],
  "docs/sdk/receipts.md": [],
  "docs/sdk/send.md": [],
  "docs/sdk/gifts.md": [],
  "docs/sdk/bot.md": [],
  "docs/sdk/chat.md": [],
  "docs/sdk/history.md": [],
  "docs/sdk/react-native.md": ["wallet"],
};

/** The guides whose examples run in other tests. */
const SEPARATELY_TESTED = [TUTORIAL, "docs/sdk/react.md"];

/** This guide runs last, because `useProxy` would redirect the requests of every later program. */
const LAST_GUIDE = "docs/sdk/proxy.md";

/** The sections whose examples cannot run with the others, by page. */
const OMITTED_SECTIONS: Readonly<Record<string, string>> = {
  // Its example restarts a network twice, so devnet-controls.long.test.ts runs it.
  "docs/sdk/devnet.md": "Mining, snapshots and reverts",
};

const readPage = (page: string) => readFileSync(join(root, page), "utf8");

/** Returns a page's `##` section with its subsections. Throws if the page has no such heading. */
export function readSection(page: string, heading: string): string {
  const section = readPage(page)
    .split(/^(?=## )/m)
    .find((text) => text.startsWith(`## ${heading}\n`));
  if (section === undefined) throw new Error(`${page} has no section "${heading}"`);
  return section;
}

/** Returns a page's code blocks whose language matches a pattern, in order. */
export function readCodeBlocks(page: string, language = "ts"): string[] {
  return findCodeBlocks(readPage(page), language);
}

/** Returns the code blocks of a Markdown text whose language matches a pattern, in order. */
export function findCodeBlocks(text: string, language = "ts"): string[] {
  const blocks = text.matchAll(new RegExp(`\`\`\`(?:${language})\\n(.*?)\`\`\``, "gs"));
  return Array.from(blocks, ([, code = ""]) => code);
}

/** Returns the programs in the guides and in the packages' READMEs, except for those that other tests run. Throws if a README has none. */
export function listPrograms(): Program[] {
  const readmes = packagesOf(root)
    .filter(({ layer, name }) => layer !== "apps" && name !== "sdk")
    .flatMap(({ name, folder }) =>
      // In the other READMEs, comments are only explanations.
      splitPage(`${folder}/README.md`, name === "client" || name === "devnet"),
    );
  const guides = globSync("docs/sdk/*.md", { cwd: root })
    .map((page) => page.replaceAll("\\", "/"))
    .filter((page) => !SEPARATELY_TESTED.includes(page) && readCodeBlocks(page).length > 0)
    .sort((a, b) => Number(a === LAST_GUIDE) - Number(b === LAST_GUIDE) || a.localeCompare(b))
    .flatMap((page) => {
      const cleanup = CONTINUOUS_GUIDES[page]?.map((wallet) => `await ${wallet}.close();`);
      if (cleanup === undefined) return splitPage(page);
      return createProgram(page, [...requireExamples(page), ...cleanup].join("\n"));
    });
  return [...readmes, ...guides];
}

export function createProgram(name: string, code: string, promisesOutput = true): Program {
  const promised = Array.from(code.matchAll(/console\.log\(.*\/\/ (.+)$/gm), ([, line = ""]) => line);
  return { name, code, output: promisesOutput ? promised : [] };
}

function splitPage(page: string, promisesOutput = true): Program[] {
  return requireExamples(page).map((code, index) =>
    createProgram(`${page} ${index + 1}`, code, promisesOutput),
  );
}

function requireExamples(page: string): string[] {
  const heading = OMITTED_SECTIONS[page];
  const omitted = heading === undefined ? "" : readSection(page, heading);
  const examples = findCodeBlocks(readPage(page).replace(omitted, ""));
  if (examples.length === 0) throw new Error(`${page} has no TypeScript example`);
  return examples;
}

const PUBLIC_ENTRIES = listPublicEntries(root, readWorkspace(root));

/** Makes a program in `directory` import the sources of the full package's public entry points. Other imports are unchanged. */
export function linkToSources(code: string, directory: string): string {
  return code.replace(/"mobilecoin-ts\/([^"]+)"/g, (specifier, entry: string) => {
    const source = PUBLIC_ENTRIES.get(entry);
    if (source === undefined) return specifier;
    return JSON.stringify(relative(directory, join(root, source)).replaceAll("\\", "/"));
  });
}

/**
 * Runs programs in order in one process, because most take longer to start than to run.
 *
 * @param url The URL of the devnet's network description.
 * @returns The reason why each failing program failed, by name.
 * @throws Error if the process does not exit cleanly.
 */
export async function runPrograms(programs: readonly Program[], url: string): Promise<Map<string, string>> {
  using sources = createScratchDirectory(root);
  using cwd = mkdtempDisposableSync(join(tmpdir(), "examples-"));
  copyFileSync(join(root, "package.json"), join(cwd.path, "package.json"));
  const urls = programs.map(({ code }, index) => {
    const setup = code.includes('/react-native"') ? `import "${NATIVE_LIBRARIES}";` : "";
    const onNetwork = pointAtDevnet(linkToSources(code, sources.path), url)
      .replaceAll("http://localhost:3100", new URL(url).origin)
      .replaceAll("http://127.0.0.1:3101", new URL(url).origin);
    const file = join(sources.path, `${index}.ts`);
    writeFileSync(file, setup + onNetwork);
    return pathToFileURL(file).href;
  });

  const runner = `
    import { writeFileSync } from "node:fs";
    import { format } from "node:util";
    const outcomes = [];
    for (const url of ${JSON.stringify(urls)}) {
      const outcome = { printed: [] };
      outcomes.push(outcome);
      console.log = (...values) => outcome.printed.push(format(...values));
      await import(url).catch((error) => { outcome.failure = error?.stack ?? String(error); });
    }
    writeFileSync("outcomes.json", JSON.stringify(outcomes));
    // A program that has failed may have left its wallet open.
    if (outcomes.some(({ failure }) => failure !== undefined)) process.exit();`;
  await promisify(execFile)(process.execPath, ["--input-type=module", "--eval", runner], { cwd: cwd.path });
  const outcomes = outcomesSchema.parse(JSON.parse(readFileSync(join(cwd.path, "outcomes.json"), "utf8")));

  const failures = new Map<string, string>();
  for (const [index, { name, output }] of programs.entries()) {
    const { failure, printed = [] } = outcomes[index] ?? { failure: "the program did not run" };
    const missing = output.filter((line) => !printed.includes(line));
    if (failure !== undefined) failures.set(name, failure);
    else if (missing.length > 0)
      failures.set(name, `expected ${JSON.stringify(missing)} in the output ${JSON.stringify(printed)}`);
  }
  return failures;
}
