/** `npm run bench:browser`: a wallet in a page, over a local network with Fog, on a slow processor. */
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { parseArgs } from "node:util";
import { generateMnemonic } from "@mobilecoin-ts/account";
import { Devnet } from "@mobilecoin-ts/devnet";
import { findChromium, Pages } from "../../integration/browser/pages.ts";
import { bundleForPages } from "../../scripts/package/browser.ts";
import { type Figure, printFigures } from "../fog/figure.ts";
import { median } from "../median.ts";
import { measureStep, runStep, type StepTimes } from "./measured-page.ts";

const USAGE = `usage: npm run -s bench:browser -- [--runs N] [--json]

Opens a wallet that IndexedDB knows, in a worker of a page, and prepares payments: medians of N runs (5). Needs a Chromium
(CHROMIUM_PATH).
`;

/** How many times slower the processor is to be. */
const SLOWDOWN = 4;

/** A function of page.ts, and the figure that it gives, if any. */
interface Step {
  readonly step: string;
  readonly name?: string;
}

const OPENING: readonly Step[] = [
  { step: "open", name: "open" },
  { step: "sync", name: "sync" },
];
const PAYING: readonly Step[] = [
  { step: "open" },
  { step: "sync" },
  { step: "warmUp" },
  { step: "prepare", name: "prepare.first" },
  { step: "prepare", name: "prepare.next" },
];

const { values: options } = parseArgs({
  options: {
    runs: { type: "string", default: "5" },
    json: { type: "boolean", default: false },
    help: { type: "boolean", short: "h", default: false },
  },
});
if (options.help) {
  process.stdout.write(USAGE);
  process.exit(0);
}
const chromiumPath = findChromium();
if (chromiumPath === undefined) throw new Error("no Chromium found: set CHROMIUM_PATH");

const folder = mkdtempSync(join(tmpdir(), "mobilecoin-bench-"));
try {
  const entry = fileURLToPath(new URL("page.ts", import.meta.url));
  const script = await bundleForPages(entry, ["es2022"]);
  await using devnet = await Devnet.start(folder, { topology: "dense1", fog: true });
  await using pages = await Pages.open(chromiumPath, { "/page.js": script });
  const account = { door: devnet.plan.services?.app, words: generateMnemonic() };
  const funding = await pages.newPage();
  for (const step of ["open", "fund", "close"]) await runStep(funding, step, account);

  const times = new Map<string, StepTimes[]>();
  const measure = async (steps: readonly Step[]) => {
    for (let i = 0; i < Number(options.runs); i++) {
      const page = await pages.newPage();
      for (const { step, name } of steps) {
        if (name === undefined) await runStep(page, step, account);
        else times.set(name, [...(times.get(name) ?? []), await measureStep(page, step, account)]);
      }
      await runStep(page, "close", account);
      await page.close();
    }
  };
  await measure(OPENING);
  // Later, for what is prepared is kept, and opening reads it.
  await measure(PAYING);

  const longestTask = Math.max(...[...times.values()].flat().map(({ longestTaskMs }) => longestTaskMs));
  const results: readonly Figure[] = [
    ...[...times].map(([name, step]) => {
      return { name, value: SLOWDOWN * median(step.map(({ workerMs }) => workerMs)), unit: "ms" };
    }),
    { name: "page.longest-task", value: SLOWDOWN * longestTask, unit: "ms" },
  ];
  if (options.json) process.stdout.write(`${JSON.stringify({ results })}\n`);
  else printFigures(results);
} finally {
  rmSync(folder, { recursive: true, force: true });
}
process.exit(0);
