import type { Frame } from "playwright-core";
import { afterAll, beforeAll, describe, expect, test, vi } from "vitest";
import { Gallery } from "../../../scripts/apps/gallery/gallery.ts";
import { findChromium } from "../../../scripts/find-program.ts";
import { listTranslated, startTranslator, TRANSLATED } from "../../testkit/browser/translator.ts";

const chromium = findChromium();
const VIEW = { width: 1280, height: 800, language: "en", theme: "light" } as const;
const STYLES = ["replace", "wrap", "edit"] as const;

/** Matches token symbols, currencies, exact amounts, URLs, and whole or abbreviated codes. */
const VALUE = /MOB\b|eUSD|[$€£]|\d\.\d{3}|:\/\/\w|\w…\W?\w|[a-z]\d+[a-zA-Z]|[\da-f]{8}/;

const readText = async (frame: Frame) =>
  (await frame.locator("body").textContent())?.replaceAll(TRANSLATED, "");

/** Returns the text without keys and numbers, because some stories choose them at random or from the clock. */
const readWords = async (frame: Frame) => (await readText(frame))?.replace(/[\da-f]{8,}|\d+/g, "");

describe.skipIf(chromium === undefined)("under a browser's translator", () => {
  let gallery: Gallery;
  let frame: Frame;
  let untranslated: Frame;

  beforeAll(async () => {
    gallery = await Gallery.open(chromium!, [
      { name: "translated", ...VIEW },
      { name: "untranslated", ...VIEW },
    ]);
    frame = gallery.frame;
    untranslated = frame.page().frame("untranslated")!;
  });
  afterAll(() => gallery[Symbol.asyncDispose]());

  /** Returns the texts of a story that a translator changes. */
  async function translate(name: string): Promise<string[]> {
    await gallery.show(name);
    await (await startTranslator(frame))();
    return listTranslated(frame);
  }

  test("every story protects its values and follows changes", async () => {
    const found: string[] = [];
    for (const [index, name] of gallery.names.entries()) {
      await gallery.show(name);
      const stop = await startTranslator(frame, STYLES[index % STYLES.length]);
      const exposed = (await listTranslated(frame)).filter((text) => VALUE.test(text));
      found.push(...exposed.map((text) => `${name} exposes "${text}"`));
      // Another language changes almost every text, and rebuilds some elements.
      await Promise.all(
        [frame, untranslated].map((one) => one.evaluate(() => globalThis.gallery?.switchLanguage("de"))),
      );
      await vi.waitFor(async () => expect(await readWords(frame), name).toBe(await readWords(untranslated)), {
        timeout: 20_000,
      });
      await stop();
    }
    expect([...found, ...(await gallery.findings())]).toEqual([]);
  });

  test.each(STYLES)("text that appears, moves and disappears stays in order (%s)", async (style) => {
    await gallery.show("ui/changing-text");
    const stop = await startTranslator(frame, style);
    const unchanged = await frame.getByText("Next").elementHandle();
    for (let step = 0; step < 6; step++) {
      for (const one of [untranslated, frame]) await one.getByRole("button").press("Enter");
      expect(await readText(frame)).toBe(await readText(untranslated));
      expect(await listTranslated(frame)).toContain("Next");
    }
    expect(await unchanged?.evaluate((element) => element.isConnected)).toBe(true);
    expect(await gallery.findings()).toEqual([]);
    await stop();
  });

  test("recovery words are never translated, but the text around them is", async () => {
    const names = gallery.names.filter((name) => /^start\/.*(phrase|restore)/.test(name));
    let count = 0;
    for (const name of names) {
      const texts = await translate(name);
      const words = await frame.locator(".phrase-word > :last-child, .phrase-suggestions li").allInnerTexts();
      count += words.length;
      expect(texts).not.toEqual([]);
      expect(texts.filter((text) => /^[a-z]+$|“[a-z]+”/.test(text))).toEqual([]);
    }
    expect(count).toBeGreaterThan(48);
  });
});
