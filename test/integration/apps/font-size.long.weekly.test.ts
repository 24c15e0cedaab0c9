import { expect, test } from "vitest";
import { Gallery } from "../../../scripts/apps/gallery/gallery.ts";
import { findChromium } from "../../../scripts/find-program.ts";

const chromium = findChromium();
const PHONE = { name: "phone", width: 360, height: 740, language: "de", theme: "light" } as const;

test.skipIf(chromium === undefined)("every screen fits a phone at a font size of 24", async () => {
  await using gallery = await Gallery.open(chromium!, [PHONE], 24);
  const found: string[] = [];
  for (const name of gallery.names) {
    await gallery.show(name);
    found.push(...(await gallery.findings()).map((finding) => `${name}: ${finding}`));
  }
  expect(found).toEqual([]);
  expect(await gallery.frame.evaluate(() => getComputedStyle(document.body).fontSize)).toBe("22.5px");
});
