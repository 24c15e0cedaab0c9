/**
 * `npm run bench -- browser`: measures a browser wallet on a local network with Fog, scaled to a slow CPU.
 *
 * Chromium can throttle only a page's main thread, but the wallet runs in a worker, so the benchmark multiplies the
 * worker's CPU time by four. Network waits are excluded.
 *
 * `open` starts the worker and loads an account with 129 outputs from IndexedDB. `sync` polls Fog over two attested
 * sessions. `prepare.` builds, proves, signs and stores a payment after the worker has warmed up, without which the
 * first one takes twice as long.
 */
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { parseArgs } from "node:util";
import { generateMnemonic } from "@mobilecoin-ts/account";
import { Devnet } from "@mobilecoin-ts/devnet";
import { findChromium } from "../../scripts/find-program.ts";
import { bundleForPages } from "../../scripts/package/browser.ts";
import { Pages } from "../../test/testkit/browser/pages.ts";
import { median } from "../../test/testkit/runs/median.ts";
import { type Figure, printFigures } from "../fog/figure.ts";
import { measureStep, runStep, type StepTimes } from "./measured-page.ts";

const USAGE = `usage: npm run -s bench -- browser [--runs N] [--json]

Opens a wallet from IndexedDB in a web worker and prepares payments. Prints the medians of N runs (default: 5). Requires Chromium
(set CHROMIUM_PATH).
`;

/** The slowdown factor of the simulated CPU. */
const SLOWDOWN = 4;

/** A function exported by page.ts, and the name of its measurement if it is timed. */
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

const directory = mkdtempSync(join(tmpdir(), "mobilecoin-bench-"));
try {
  const entry = fileURLToPath(new URL("page.ts", import.meta.url));
  const script = await bundleForPages(entry, ["es2022"]);
  await using devnet = await Devnet.start(directory, { topology: "dense1", fog: true });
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
  // Measure payments last, because prepared payments are stored and would slow down opening.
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
  rmSync(directory, { recursive: true, force: true });
}
process.exit(0);
