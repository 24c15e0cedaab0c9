/** `npm run simulate -- react-native`: tests the packed SDK and the Expo example as close to a phone as a computer allows. */
import assert from "node:assert/strict";
import { randomBytes } from "node:crypto";
import { resolve } from "node:path";
import { parseArgs } from "node:util";
import { findChromium, findProgram } from "../../scripts/find-program.ts";
import { startChromium } from "../testkit/browser/chromium.ts";
import { startWebKit } from "../testkit/browser/webkit.ts";
import { buildPackages } from "../testkit/package/installed-package.ts";
import { startChatBackend } from "../testkit/react-native/chat-backend.ts";
import { DEVNET_URLS, Phone, type PhoneOptions } from "../testkit/react-native/phone.ts";
import { startPhoneDevnet } from "../testkit/react-native/phone-devnet.ts";
import {
  bundleWithExpo,
  bundleWithoutExpo,
  compileNativeSide,
  exportForWeb,
  installProject,
  SCREENSHOTS,
  typeCheck,
} from "../testkit/react-native/project.ts";
import { runStep, STEPS_APP } from "../testkit/react-native/run-step.ts";
import { Browser } from "../testkit/react-native/web-views.ts";
import { firstPayment, INTERRUPTIONS } from "./react-native/example-scenarios.ts";
import { failedTransfer } from "./react-native/failed-transfer.ts";
import { laterInConversation } from "./react-native/later-in-conversation.ts";
import { twoUsers } from "./react-native/two-users.ts";
import { inWebPreview } from "./react-native/web-preview.ts";

const USAGE = `usage: npm run -s simulate -- react-native [--only PATTERN] [--package FILE]

Installs the packed SDK in a copy of examples/expo-wallet, type-checks it, bundles it with Metro, and runs the bundles in Hermes
against a devnet, with their WebViews in Chromium and WebKit. Checks whose programs are missing are skipped: set HERMES_PATH,
CHROMIUM_PATH, WEBKIT_DRIVER_PATH and XVFB_PATH.

  --only PATTERN  run only the checks whose names match this regular expression
  --package FILE  test this tarball of the client package instead of packing the repository; the full package's
                  tarball must be in the same directory
`;

const { values } = parseArgs({
  options: {
    package: { type: "string" },
    only: { type: "string", default: "" },
    help: { type: "boolean", short: "h", default: false },
  },
});
if (values.help) {
  process.stdout.write(USAGE);
  process.exit(0);
}

const programs = {
  HERMES_PATH: findProgram("HERMES_PATH", ["hermes"]),
  CHROMIUM_PATH: findChromium(),
  WEBKIT_DRIVER_PATH: findProgram("WEBKIT_DRIVER_PATH", ["WebKitWebDriver"]),
  XVFB_PATH: findProgram("XVFB_PATH", ["Xvfb"]),
};
type Program = keyof typeof programs;
const counts = { passed: 0, failed: 0, skipped: 0 };

async function check(name: string, needs: readonly Program[], work: () => Promise<unknown>): Promise<void> {
  if (!new RegExp(values.only).test(name)) return;
  const missing = needs.filter((program) => programs[program] === undefined);
  if (missing.length > 0) {
    counts.skipped += 1;
    process.stdout.write(`skipped 1, a program is missing (set ${missing.join(" and ")}): ${name}\n`);
    return;
  }
  const start = performance.now();
  let result = "passed";
  try {
    await work();
    counts.passed += 1;
  } catch (error) {
    counts.failed += 1;
    result = `FAILED: ${error instanceof Error ? error.message : error}`;
  }
  process.stdout.write(`${name}, ${Math.round((performance.now() - start) / 1000)} s: ${result}\n`);
}

/** Defers `create` until a check needs its result, and runs it only once. */
function lazy<T>(create: () => Promise<T>): () => Promise<T> {
  let result: Promise<T> | undefined;
  return () => (result ??= create());
}

process.stdout.write("Installing the SDK and the example's dependencies…\n");
await installProject(resolve(values.package ?? (await buildPackages()).client));
const parts = new AsyncDisposableStack();
const devnet = lazy(async () => parts.use(await startPhoneDevnet()));
const fogTokenSecret = randomBytes(32).toString("hex");
/** The example's devnet, whose Fog requires credentials. The test apps have no backend, so they use the other one. */
const chatDevnet = lazy(async () => parts.use(await startPhoneDevnet(fogTokenSecret)));
const startBackend = async () => startChatBackend((await chatDevnet()).gateway, fogTokenSecret);
const nativeSide = lazy(compileNativeSide);
const DEVICES = {
  ios: {
    name: "iOS bundle, WebKit",
    needs: ["HERMES_PATH", "WEBKIT_DRIVER_PATH", "XVFB_PATH"],
    browser: lazy(async () =>
      parts.use(new Browser(await startWebKit(programs.WEBKIT_DRIVER_PATH!, programs.XVFB_PATH!))),
    ),
  },
  android: {
    name: "Android bundle, Chromium",
    needs: ["HERMES_PATH", "CHROMIUM_PATH"],
    browser: lazy(async () => parts.use(new Browser(await startChromium(programs.CHROMIUM_PATH!)))),
  },
} as const;

async function launch(
  options: Pick<PhoneOptions, "app" | "platform" | "browser" | "gateway" | "backend">,
): Promise<Phone> {
  const phone = new Phone({
    ...options,
    hermes: programs.HERMES_PATH!,
    nativeSide: await nativeSide(),
  });
  phone.launch();
  return phone;
}

/** Pays from the steps app on iOS, and checks which engine the SDK chose. */
async function payWith(
  engine: string,
  app: string,
  browser: Browser | undefined,
  options = {},
): Promise<void> {
  const [sender, payee] = [await (await devnet()).account(), await (await devnet()).account()];
  await sender.fund();
  await using phone = await launch({ app, browser, platform: "ios", gateway: (await devnet()).gateway });
  const step = async (name: string, argument?: object) => (await runStep(phone, name, argument)).value;
  await step("load");
  assert.equal(await step("open", { network: DEVNET_URLS.ios, account: sender.phrase, ...options }), engine);
  assert.equal(await step("sync"), "100 MOB");
  assert.equal(await step("pay", { to: payee.address, amount: "7", idempotencyKey: "order-1" }), "paid");
  assert.equal(await payee.balance(), "7 MOB");
  await step("close");
}

try {
  await check("the example type-checks", [], typeCheck);

  for (const platform of ["ios", "android"] as const) {
    const { name, needs, browser } = DEVICES[platform];
    const app = lazy(() => bundleWithExpo("index.ts", platform));
    await check(`the example bundles and compiles for ${platform}`, [], app);
    for (const [story, scenario] of Object.entries({ "first payment": firstPayment, ...INTERRUPTIONS })) {
      await check(`${name}: ${story}`, needs, async () => {
        const network = await chatDevnet();
        await using backend = await startBackend();
        await using phone = await launch({
          platform,
          gateway: network.gateway,
          backend: backend.url,
          app: await app(),
          browser: await browser(),
        });
        await scenario(phone, network, backend);
      });
    }
  }

  await check("JavaScript fallback with Expo", ["HERMES_PATH"], async () =>
    payWith("javascript", await bundleWithExpo(STEPS_APP, "ios"), undefined, {
      engine: "javascript",
      store: "wallet",
    }),
  );

  const withWebView = lazy(() => bundleWithoutExpo(STEPS_APP, "expo[^/]*"));
  await check("bare React Native bundles with only react-native-webview", [], withWebView);
  await check("bare React Native pays in WebKit", DEVICES.ios.needs, async () =>
    payWith("webview", await withWebView(), await DEVICES.ios.browser()),
  );
  const withoutPeers = lazy(() => bundleWithoutExpo(STEPS_APP, "expo[^/]*|react-native-webview"));
  await check("bare React Native bundles without optional peers", [], withoutPeers);
  await check("bare React Native falls back to JavaScript", ["HERMES_PATH"], async () =>
    payWith("javascript", await withoutPeers(), undefined),
  );

  const site = lazy(exportForWeb);
  const webScenarios: Record<string, typeof twoUsers> = {
    "first payment": async (openDevice, ...servers) => firstPayment(await openDevice(), ...servers),
    "failed payments to an address": failedTransfer,
    "two users": twoUsers,
    "two users, later in a conversation": laterInConversation,
  };
  for (const [story, scenario] of Object.entries(webScenarios)) {
    await check(`react-native-web, Chromium: ${story}`, ["CHROMIUM_PATH"], async () => {
      const options = { site: await site(), chromium: programs.CHROMIUM_PATH!, screenshots: SCREENSHOTS };
      const network = await chatDevnet();
      await using backend = await startBackend();
      await inWebPreview({ ...options, gateway: network.gateway, backend: backend.url }, (openDevice) =>
        scenario(openDevice, network, backend),
      );
    });
  }
} finally {
  await parts.disposeAsync();
}
process.stdout.write(`${counts.passed} passed, ${counts.failed} failed, ${counts.skipped} skipped\n`);
process.exit(counts.failed > 0 ? 1 : 0);
