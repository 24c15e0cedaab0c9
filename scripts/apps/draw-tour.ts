/** Renders `docs/images/tour.png` from a real payment on a temporary devnet. Run `node scripts/apps/draw-tour.ts`. */
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { Devnet } from "@mobilecoin-ts/devnet";
import { chromium } from "playwright-core";
import { findChromium } from "../find-program.ts";
import { PAGES_FOLDER } from "./make-pages.ts";

const WIDTH = 1280;
/** The space below the phones, in pixels. */
const MARGIN = 20;

const executablePath = findChromium();
if (executablePath === undefined) throw new Error("no Chromium found: set CHROMIUM_PATH");

await using parts = new AsyncDisposableStack();
const directory = mkdtempSync(join(tmpdir(), "tour-"));
parts.defer(() => rmSync(directory, { recursive: true, force: true }));
const options = { fog: true, walletService: false, anyPorts: true, webApps: PAGES_FOLDER };
const devnet = parts.use(await Devnet.start(join(directory, "net"), options));
const browser = parts.use(await chromium.launch({ executablePath, args: ["--no-sandbox"] }));

const page = await browser.newPage({
  viewport: { width: WIDTH, height: 900 },
  deviceScaleFactor: 1.5,
  locale: "en-US",
});
await page.goto(devnet.plan.services?.app ?? "");
await page.getByRole("button", { name: /^Send/ }).click();
await page.locator('[data-step="view"][data-state="done"]').waitFor();
await page.getByText("Signed by 3 of 3 validators").waitFor();
await page.getByRole("button", { name: /^Send/, disabled: false }).waitFor();
await page.mouse.move(0, 0);

const height = await page.locator(".stage").evaluate((stage) => stage.getBoundingClientRect().bottom);
await page.screenshot({
  path: join(import.meta.dirname, "../../docs/images/tour.png"),
  clip: { x: 0, y: 0, width: WIDTH, height: height + MARGIN },
});
