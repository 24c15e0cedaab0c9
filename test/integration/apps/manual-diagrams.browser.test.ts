/** Draws the manual's diagrams with the site's options. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import type { Mermaid } from "mermaid";
import { expect, test } from "vitest";
import { PAGES, root } from "../../../.vitepress/pages.ts";
import { buildDiagramOptions, MIN_SCALE, readDiagramWidth } from "../../../.vitepress/theme/diagram-style.ts";
import { findChromium } from "../../../scripts/find-program.ts";
import { launchChromium } from "../../testkit/browser/chromium.ts";

declare const mermaid: Mermaid;

/** The width of a diagram on a screen of 360 pixels, after the margins in theme.css. */
const PHONE_WIDTH = 344;

const chromiumPath = findChromium();

const diagrams = PAGES.flatMap((page) => {
  const sources = readFileSync(join(root, page), "utf8").match(/(?<=```mermaid\n)[\s\S]*?(?=```)/g) ?? [];
  return sources.map((source, index) => ({ name: `${page}, diagram ${index + 1}`, source }));
});

test.skipIf(chromiumPath === undefined)(
  "every diagram is readable on a phone without scrolling",
  async () => {
    expect(diagrams.length).toBeGreaterThan(0);
    await using browser = await launchChromium(chromiumPath ?? "");
    const page = await browser.newPage();
    await page.addScriptTag({ path: join(root, "node_modules/mermaid/dist/mermaid.min.js") });
    await page.evaluate((options) => mermaid.initialize(options), buildDiagramOptions(false));

    const maxWidth = Math.floor(PHONE_WIDTH / MIN_SCALE);
    const tooWide: string[] = [];
    for (const { name, source } of diagrams) {
      const svg = await page.evaluate(async (text) => (await mermaid.render("diagram", text)).svg, source);
      const width = Math.ceil(readDiagramWidth(svg));
      expect(width, name).toBeGreaterThan(0);
      if (width > maxWidth) tooWide.push(`${name}: ${width} pixels wide, expected at most ${maxWidth}`);
    }
    expect(tooWide).toEqual([]);
  },
);
