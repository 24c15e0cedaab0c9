/**
 * `npm run bench -- react-native`: measures the SDK in Hermes with a WebView, and compares it with a browser worker.
 *
 * It needs `HERMES_PATH`. An Android release bundle runs with its WebView in Chromium and simulated native modules, on
 * a devnet with Fog. The benchmark records the longest task on the app's thread while a wallet with about 130 outputs
 * opens, syncs, lists its activity and pays. `long-history` has ten times as many outputs. It then prepares payments
 * alternately in the app and in a browser worker, and compares the medians. `open-payments` has up to 20 other payments
 * open, each of which adds a read of 44 KB.
 *
 * Times are not scaled to a phone, whose bridge has different costs. Here, a payment's dozen store calls and five HTTP
 * requests each pass through three processes. The `javascript.` results are single samples of the fallback engine,
 * which Hermes interprets.
 */
import { parseArgs } from "node:util";
import { generateMnemonic } from "@mobilecoin-ts/account";
import { createIdempotencyKey, localNetwork, openWallet, parseTokenAmount } from "@mobilecoin-ts/sdk";
import { findChromium, findProgram } from "../../scripts/find-program.ts";
import { bundleForPages } from "../../scripts/package/browser.ts";
import { startChromium } from "../../test/testkit/browser/chromium.ts";
import { Pages } from "../../test/testkit/browser/pages.ts";
import { buildPackages } from "../../test/testkit/package/installed-package.ts";
import { DEVNET_URLS, Phone } from "../../test/testkit/react-native/phone.ts";
import {
  type PhoneDevnet,
  startPhoneDevnet,
  type TestAccount,
} from "../../test/testkit/react-native/phone-devnet.ts";
import {
  bundleWithExpo,
  compileNativeSide,
  installProject,
} from "../../test/testkit/react-native/project.ts";
import { runStep, STEPS_APP } from "../../test/testkit/react-native/run-step.ts";
import { Browser } from "../../test/testkit/react-native/web-views.ts";
import { median } from "../../test/testkit/runs/median.ts";
import { runStep as runPageStep } from "../browser/measured-page.ts";
import { type Figure, printFigures } from "../fog/figure.ts";

const USAGE = `usage: npm run -s bench -- react-native [--runs N] [--json]

Runs the SDK's Android bundle in Hermes, with its WebView in Chromium. Prints the longest task on the app's JavaScript thread in each
step, and the time to prepare a payment, as the median of N runs (default: 9), compared with a browser worker. Requires the Hermes CLI
and Chromium (set HERMES_PATH and CHROMIUM_PATH).
`;

/** The number of payments, each with 15 payees, that give an account a usual history and ten times that. */
const HISTORIES = { usual: 8, long: 80 };

const { values: options } = parseArgs({
  options: {
    runs: { type: "string", default: "9" },
    json: { type: "boolean", default: false },
    help: { type: "boolean", short: "h", default: false },
  },
});
if (options.help) {
  process.stdout.write(USAGE);
  process.exit(0);
}
const hermes = findProgram("HERMES_PATH", ["hermes"]);
const chromium = findChromium();
if (hermes === undefined) throw new Error("no Hermes found: set HERMES_PATH");
if (chromium === undefined) throw new Error("no Chromium found: set CHROMIUM_PATH");

const progress = (message: string) => process.stderr.write(`${message}…\n`);
const results: Figure[] = [];

/** Returns an account that has paid itself `payments` times. */
async function accountWith(devnet: PhoneDevnet, payments: number): Promise<TestAccount> {
  const account = await devnet.account(generateMnemonic());
  await account.fund();
  await using wallet = await openWallet({
    network: await localNetwork({ url: devnet.gateway }),
    account: account.phrase,
  });
  const payees = Array.from({ length: 15 }, () => ({ to: wallet.address, amount: parseTokenAmount("1") }));
  for (let i = 0; i < payments; i++)
    await (await wallet.pay(payees, { idempotencyKey: createIdempotencyKey() })).confirmed();
  return account;
}

/** Restores a wallet, reopens it after a restart and pays. Records the longest task of each step. */
async function measureSteps(name: string, phone: Phone, account: TestAccount, engine: string): Promise<void> {
  const wallet = { network: DEVNET_URLS.android, account: account.phrase, store: "wallet", engine };
  const measure = async (label: string, step: string, argument?: object) => {
    phone.takeTasks();
    const { ms } = await runStep(phone, step, argument);
    results.push({
      name: `${name}.${label}.longest-task`,
      value: Math.max(...phone.takeTasks()),
      unit: "ms",
    });
    results.push({ name: `${name}.${label}.elapsed`, value: ms, unit: "ms" });
  };
  const launch = async () => {
    phone.launch();
    await runStep(phone, "nothing");
  };
  await launch();
  await measure("load", "load");
  await measure("open", "open", wallet);
  await measure("first-sync", "sync");
  await runStep(phone, "close");
  await phone.kill();
  await launch();
  await runStep(phone, "load");
  await measure("reopen", "open", wallet);
  await measure("sync", "sync");
  await measure("activity", "activity");
  await measure("pay", "pay", { to: account.address, amount: "0.5", idempotencyKey: name });
}

progress("Installing and bundling");
await installProject((await buildPackages()).client);
const [app, nativeSide] = [await bundleWithExpo(STEPS_APP, "android"), await compileNativeSide()];
{
  await using devnet = await startPhoneDevnet();
  await using browser = new Browser(await startChromium(chromium));
  const newPhone = () =>
    new Phone({ hermes, nativeSide, app, browser, platform: "android", gateway: devnet.gateway });

  progress("Measuring a usual history");
  const account = await accountWith(devnet, HISTORIES.usual);
  let workerMs: number;
  {
    await using phone = newPhone();
    await measureSteps("webview", phone, account, "webview");
    const script = await bundleForPages(`${import.meta.dirname}/../browser/page.ts`, ["es2022"]);
    await using pages = await Pages.open(chromium, { "/page.js": script });
    const page = await pages.newPage();
    const pageAccount = { door: devnet.gateway, words: account.phrase };
    for (const step of ["open", "sync", "warmUp", "prepare"]) await runPageStep(page, step, pageAccount);
    const timed = `import("/page.js").then(async (page) => {
      const start = performance.now();
      await page.prepare();
      return performance.now() - start;
    })`;
    const discardAll = async () => {
      await runPageStep(page, "discardAll", pageAccount);
      await runStep(phone, "discardAll");
    };
    /** Prepares payments in both, alternately, so that other load on the machine affects them equally. */
    const compare = async (name: string, beforeEach?: () => Promise<void>) => {
      const [inWorker, inWebView]: [number[], number[]] = [[], []];
      for (let run = 0; run < Number(options.runs); run++) {
        await beforeEach?.();
        inWorker.push(await page.evaluate<number>(timed));
        inWebView.push((await runStep(phone, "prepare")).ms);
      }
      results.push({ name, value: median(inWebView), unit: "ms", baseline: median(inWorker) });
      return median(inWorker);
    };
    workerMs = await compare("webview.prepare", discardAll);
    await discardAll();
    await compare("webview.prepare.open-payments");
  }
  {
    progress("Measuring ten times that history");
    await using phone = newPhone();
    await measureSteps("webview.long-history", phone, await accountWith(devnet, HISTORIES.long), "webview");
  }
  {
    progress("Measuring the JavaScript fallback");
    await using phone = newPhone();
    await measureSteps("javascript", phone, await accountWith(devnet, 0), "javascript");
    const { ms } = await runStep(phone, "prepare");
    results.push({ name: "javascript.prepare", value: ms, unit: "ms", baseline: workerMs });
  }
}
if (options.json) process.stdout.write(`${JSON.stringify({ results })}\n`);
else printFigures(results);
process.exit(0);
