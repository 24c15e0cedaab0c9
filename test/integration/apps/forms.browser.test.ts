import type { Locator } from "playwright-core";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { Gallery } from "../../../scripts/apps/gallery/gallery.ts";
import { findChromium } from "../../../scripts/find-program.ts";
import { pasteInto, typeInto } from "../../testkit/browser/typing.ts";

const chromium = findChromium();

describe.skipIf(chromium === undefined)("the web wallet's forms", () => {
  let gallery: Gallery;
  beforeAll(async () => {
    gallery = await Gallery.open(chromium ?? "", [
      { name: "phone", width: 360, height: 740, language: "en", theme: "light" },
    ]);
  });
  afterAll(() => gallery[Symbol.asyncDispose]());

  const expectErrors = (...errors: string[]) =>
    expect.poll(() => gallery.frame.locator(".field-error:not(:empty)").allInnerTexts()).toEqual(errors);
  const isFocused = (field: Locator) => field.evaluate((element) => element === document.activeElement);
  const findAmount = () => gallery.frame.locator(".amount-input").first();
  const press = (name: string) => gallery.frame.getByRole("button", { name, exact: true }).click();

  test.for(["gifts/new", "receive/new"])("%s rejects 0 once it is submitted", async (story) => {
    await gallery.show(story);
    await typeInto(findAmount(), "0");
    await expectErrors();
    await findAmount().press("Enter");
    await expectErrors("Enter an amount above 0");
    await findAmount().press(".");
    await expectErrors();
    await typeInto(findAmount(), "abc");
    await expectErrors("Enter a number, such as 12.5");
  });

  test("a submission names every missing amount, and focuses the first", async () => {
    await gallery.show("swaps/new");
    await expectErrors();
    await press("Review");
    await expectErrors("Enter an amount above 0", "Enter an amount above 0");
    await expect.poll(() => isFocused(findAmount())).toBe(true);
    await typeInto(findAmount(), "1");
    await expectErrors("Enter an amount above 0");
  });

  test("a request needs no amount", async () => {
    await gallery.show("receive/new");
    await findAmount().press("Enter");
    await gallery.frame.locator("button[aria-busy]").waitFor();
    await expectErrors();
  });

  test.for(["Review", "Enter"])("a reminder on February 30 is rejected with a message on %s", async (way) => {
    await gallery.show("gifts/new");
    await typeInto(findAmount(), "1");
    const day = gallery.frame.locator("input[type=date]");
    await day.pressSequentially((await day.evaluate(isMonthFirst)) ? "02302099" : "30022099");
    await (way === "Enter" ? day.press("Enter") : press("Review"));
    await expectErrors("This date is incomplete or doesn’t exist");
    expect(await gallery.frame.getByRole("dialog").count()).toBe(0);
    await day.click({ position: { x: 20, y: 20 } });
    await day.page().keyboard.type("0202");
    await expectErrors();
    await press("Review");
    await gallery.frame.getByRole("dialog").waitFor();
  });

  test.for([
    ["contacts/details", "Edit contact", "Enter a name."],
    ["contacts/add", undefined, "Enter a name."],
    ["start/unlock", undefined, "Enter your password"],
  ] as const)("%s asks for its empty field only until it is filled in", async ([story, opener, error]) => {
    await gallery.show(story);
    if (opener !== undefined) await press(opener);
    const field = gallery.frame.locator("input[required]");
    await field.clear();
    await field.press("Enter");
    await expectErrors(error);
    await typeInto(field, "A");
    await expectErrors();
  });

  test("Enter in the phrase quiz moves on to the next missing word", async () => {
    await gallery.show("start/quiz");
    const words = gallery.frame.getByRole("textbox");
    await typeInto(words.first(), "legal");
    await words.first().press("Enter");
    await expect.poll(() => isFocused(words.nth(1))).toBe(true);
  });

  test("a price source's URL gets the wallet's error instead of the browser's", async () => {
    await gallery.show("rates/custom");
    const url = gallery.frame.locator("input[type=url]");
    await typeInto(url, "prices");
    await url.press("Enter");
    await expect.poll(() => url.getAttribute("aria-invalid")).toBe("true");
  });

  test.for(["20", "0.5", "abc", " "])("a partial offer shows no terms for the amount %j", async (amount) => {
    await gallery.show("swaps/take-partial");
    const readTerms = () => gallery.frame.locator("dd").allInnerTexts();
    await expect.poll(readTerms).toEqual(["60 MOB", "19 eUSD"]);
    // The story's wallet cannot price the amounts that typing would pass through.
    await pasteInto(findAmount(), amount);
    await expect.poll(readTerms).toEqual(["–", "–"]);
    await pasteInto(findAmount(), "19");
    await expect.poll(readTerms).toEqual(["60 MOB", "19 eUSD"]);
  });
});

/** Returns whether the browser's date fields start with the month. It runs in the page. */
function isMonthFirst(): boolean {
  return new Intl.DateTimeFormat().formatToParts()[0]?.type === "month";
}
