/** Renders the apps' PNG icons. Run `node scripts/apps/draw-icons.ts` after changing an `icon.svg`. */
import { readFileSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { chromium } from "playwright-core";
import { findChromium } from "../find-program.ts";

const ICONS = [
  { file: "wallet/static/icon-192.png", size: 192 },
  { file: "wallet/static/icon-512.png", size: 512 },
  // Platforms apply their own mask to these icons, so the background extends to the edges.
  { file: "wallet/static/icon-cut.png", size: 512, isMaskable: true },
  { file: "wallet/static/apple-touch-icon.png", size: 180, isMaskable: true },
  { file: "explorer/static/apple-touch-icon.png", size: 180, isMaskable: true },
];

const executablePath = findChromium();
if (executablePath === undefined) throw new Error("no Chromium found: set CHROMIUM_PATH");
const browser = await chromium.launch({ executablePath, args: ["--no-sandbox"] });
const page = await browser.newPage();
for (const { file, size, isMaskable = false } of ICONS) {
  const target = join(import.meta.dirname, "../../apps", file);
  const drawing = readFileSync(join(dirname(target), "icon.svg"), "utf8");
  await page.setViewportSize({ width: size, height: size });
  const svg = isMaskable ? drawing.replace(/ rx="\d+"/, "") : drawing;
  await page.setContent(`<style>body { margin: 0 } svg { display: block }</style>${svg}`);
  writeFileSync(target, await page.screenshot({ omitBackground: true }));
}
await browser.close();
