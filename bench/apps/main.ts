/**
 * `npm run bench -- apps`: measures the web wallet on a local network with Fog, scaled to a slow CPU.
 *
 * Times are four times the CPU time of the page and its worker. They include the benchmark's polling, and exclude
 * Chromium's other renderers.
 *
 * | Result | Measurement |
 * |---|---|
 * | `first-load` | The compressed download before a new user can start, without the unlocked wallet's code or the offline copy |
 * | `first-start`, `start` | The first three seconds of the first visit, and of a later one that shows the password prompt |
 * | `unlock.balance` | From submitting the password to showing the last known balance |
 * | `unlock.10`, `unlock.10000` | From the password until one second after Home lists the newest of that many past payments |
 * | `pay.prepared` | From opening the review until it can be confirmed |
 * | `pay.submitted` | From pressing the confirm button until the payment is pending, including signing and storing it |
 * | `places` | Opening the receive, activity, contacts, settings and home screens in sequence |
 * | `page.longest-task` | The longest task that blocked the page in any step |
 *
 * An unmeasured first unlock indexes the past payments. `--unlock-only` skips the payment and navigation steps.
 */
import { parseArgs } from "node:util";
import { gzipSync } from "node:zlib";
import { findChromium } from "../../scripts/find-program.ts";
import { RunningApps } from "../../test/testkit/apps/running-apps.ts";
import { WalletPage } from "../../test/testkit/apps/wallet-page.ts";
import { chromiumDriver } from "../../test/testkit/browser/chromium.ts";
import { median } from "../../test/testkit/runs/median.ts";
import { measure, type StepTimes } from "../browser/measured-page.ts";
import type { Figure } from "../fog/figure.ts";
import { compareTools } from "../tools/compare-tools.ts";
import { prepareUnlock } from "./long-history.ts";

const USAGE = `usage: npm run -s bench -- apps [--runs N] [--unlock-only | --tools DIRECTORY] [--json]

Opens the web wallet on a local network, unlocks it and sends a payment. Prints the estimated times on a slow phone, as medians of
N runs (default: 5). Requires Chromium (set CHROMIUM_PATH).

--unlock-only measures only the first load, and unlocking with 10 and with 10,000 past payments.
--tools measures the CLI, test kit and devnet in dist/ instead, relative to the release that is installed in DIRECTORY.
`;

/** The slowdown factor of the simulated CPU. */
const SLOWDOWN = 4;

/** The performance targets, in each measurement's unit. */
const TARGETS: Readonly<Record<string, number>> = {
  "unlock.balance": 2000,
  "unlock.ratio": 1.5,
  "pay.prepared": 1000,
  "pay.submitted": 1000,
  "page.longest-task": 50,
};

/** The time allowed for the page to start, in milliseconds. */
const STARTED_AFTER_MS = 3_000;

/** The time allowed for a screen to render, in milliseconds. */
const SCREEN_RENDER_MS = 1_000;

const { values: options } = parseArgs({
  options: {
    runs: { type: "string", default: "5" },
    "unlock-only": { type: "boolean", default: false },
    tools: { type: "string" },
    json: { type: "boolean", default: false },
    help: { type: "boolean", short: "h", default: false },
  },
});
if (options.help) {
  process.stdout.write(USAGE);
  process.exit(0);
}
if (options.tools !== undefined) {
  const results = await compareTools(options.tools, Number(options.runs));
  if (options.json) process.stdout.write(`${JSON.stringify(results)}\n`);
  else console.table(results);
  process.exit(0);
}
const chromiumPath = findChromium();
if (chromiumPath === undefined) throw new Error("no Chromium found: set CHROMIUM_PATH");

const times = new Map<string, StepTimes[]>();
const record = (name: string, step: StepTimes) => times.set(name, [...(times.get(name) ?? []), step]);

await using apps = await RunningApps.start(chromiumPath);
const newVisitorPage = await (await apps.newVisitor()).newPage();
const coldStart = await measure(newVisitorPage, async () => {
  await newVisitorPage.goto(apps.wallet);
  await newVisitorPage.waitForTimeout(STARTED_AFTER_MS);
});
record("first-start", coldStart);
await newVisitorPage.close();
const page = await (await apps.newVisitor()).newPage();
const requestedUrls = new Set<string>();
page.on("request", (request) => requestedUrls.add(request.url()));
const wallet = await WalletPage.open(chromiumDriver(page), apps.wallet);
await wallet.screen.find({ css: "input[type=password]" });
const firstLoad = await compressedSize([...requestedUrls]);
if (!options["unlock-only"]) {
  await wallet.create();
  await wallet.getTestFunds();
  const address = await wallet.address();
  for (let run = 0; run < Number(options.runs); run++) await measurePayment(address);
}
await page.close();

const unlockShort = await prepareUnlock(apps, 10);
const unlockLong = await prepareUnlock(apps, 10_000);
// Alternating exposes both sizes to the same machine load.
for (let run = 0; run < Number(options.runs); run++) {
  record("unlock.10", await unlockShort());
  record("unlock.10000", await unlockLong());
}

async function measurePayment(address: string): Promise<void> {
  await wallet.go("/");
  const opened = await measure(page, async () => {
    await page.reload();
    // Wait instead of querying: the first query in a new page uses more main-thread time than the wallet itself.
    await page.waitForTimeout(STARTED_AFTER_MS);
  });
  record("start", opened);
  await wallet.enterPassword();
  const unlocked = await measure(page, async () => {
    await page.keyboard.press("Enter");
    await wallet.screen.find({ css: ".balances" });
  });
  record("unlock.balance", unlocked);
  await wallet.enterPayment(address, "1");
  record("pay.prepared", await measure(page, () => wallet.submitForReview()));
  const submitted = await measure(page, async () => {
    await wallet.confirm();
    await wallet.waitForStatus("pending", "confirmed");
  });
  record("pay.submitted", submitted);
  await wallet.waitForStatus("confirmed");
  const walked = await measure(page, async () => {
    for (const screen of ["receive", "history", "people", "settings", ""]) {
      await wallet.go(`/${screen}`);
      await page.waitForTimeout(SCREEN_RENDER_MS);
    }
  });
  record("places", walked);
}

const longest = [...times]
  .map(([name, steps]) => ({ name, ms: Math.max(...steps.map(({ longestTaskMs }) => longestTaskMs)) }))
  .reduce((a, b) => (b.ms > a.ms ? b : a));
const estimate = (name: string) =>
  SLOWDOWN * median(times.get(name)!.map((step) => step.workerMs + step.pageMs));
const results: readonly Figure[] = [
  { name: "first-load", value: firstLoad / 1000, unit: "KB" },
  ...[...times.keys()].map((name) => ({ name, value: estimate(name), unit: "ms" })),
  { name: "unlock.ratio", value: estimate("unlock.10000") / estimate("unlock.10"), unit: "times" },
  { name: "page.longest-task", value: SLOWDOWN * longest.ms, unit: "ms" },
];
if (options.json) process.stdout.write(`${JSON.stringify({ results })}\n`);
else {
  for (const { name, value, unit } of results) {
    const target = TARGETS[name];
    const wanted = target === undefined ? "" : `  (at most ${target})`;
    const where = name === "page.longest-task" ? `, in ${longest.name}` : "";
    const rounded = `${Number(value.toPrecision(3))}`;
    process.stdout.write(`${name.padEnd(18)} ${rounded.padStart(5)} ${unit}${where}${wanted}\n`);
  }
}

/** Returns the total compressed size of these files, in bytes. */
async function compressedSize(urls: readonly string[]): Promise<number> {
  const sizes = urls
    .filter((url) => url.startsWith("http"))
    .map(async (url) => {
      const body = new Uint8Array(await (await fetch(url)).arrayBuffer());
      return Math.min(body.length, gzipSync(body, { level: 9 }).length);
    });
  return (await Promise.all(sizes)).reduce((sum, size) => sum + size, 0);
}
