import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { SAMPLE_CODE } from "../../../apps/wallet/src/session/testing/sample-session.ts";
import { Gallery } from "../../../scripts/apps/gallery/gallery.ts";
import { findChromium } from "../../../scripts/find-program.ts";
import { typeInto } from "../../testkit/browser/typing.ts";

const chromium = findChromium();

/** The elements whose text has a known length. Text in any other element must wrap. */
const BOUNDED = [
  // Text that takes no space, or that the browser lays out.
  "svg, option, textarea, .sr-only, [aria-hidden=true]",
  // Numbers, token symbols and parts of codes.
  "time, .money, .masked-money-unit, .amount-unit, .field-suffix, .outbox-time, .steps-height, .steps-caption",
  ".short-code, .code-group, .code-gap, .compared-group, .device-screens pre, .initial, .phrase-word, .phrase-text",
  // The app's own labels.
  "nav, th, dt, .page-back, .button:not(.button-full), .code-fold, .amount-action, .seal-mark, .steps-label",
  ".balance-note, .check-outcome, .live, .amount-conversion",
  // The app's own lists.
  ".connect-device-steps, .disclosure-list, .install-steps, .phrase-tips, .plain-list, .privacy-list",
  ".search-alternatives, .secure-account-steps",
].join();

/**
 * Adds a long word to every text that could come from outside the app, such as a note, a name, a code or an error.
 * Returns the elements that then extend beyond the screen. It runs in the page.
 */
function listOverflows(bounded: string): string[] {
  const word = " https://shop.example/orders/".concat("3f9a1c7e5b2d48f0".repeat(5));
  for (const details of document.querySelectorAll("details")) details.open = true;

  const texts: Text[] = [];
  const walker = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
  while (walker.nextNode()) {
    const text = walker.currentNode;
    if (text instanceof Text && text.data.trim() !== "" && !text.parentElement?.closest(bounded))
      texts.push(text);
  }

  const { documentElement } = document;
  const scrollers = [documentElement, ...document.querySelectorAll("dialog[open], dialog[open] .sheet-body")];
  const found = new Set<string>();
  for (const text of texts) {
    const original = text.data;
    text.data += word;
    if (scrollers.some(({ scrollWidth, clientWidth }) => scrollWidth > clientWidth)) {
      const parent = text.parentElement;
      found.add(`${parent?.localName} in .${parent?.closest("[class]")?.classList[0]}`);
    }
    text.data = original;
  }
  return [...found];
}

describe.skipIf(chromium === undefined)("on a screen of 320 pixels", () => {
  let gallery: Gallery;

  beforeAll(async () => {
    gallery = await Gallery.open(chromium ?? "", [
      { name: "narrow", width: 320, height: 640, language: "en", theme: "light" },
    ]);
  });
  afterAll(() => gallery[Symbol.asyncDispose]());

  test("a long word in any text wraps, on every screen of the wallet and the explorer", async () => {
    const found = new Map<string, string>();
    for (const name of gallery.names.filter((story) => !/^(tour|ui)\//.test(story))) {
      await gallery.show(name);
      for (const element of await gallery.frame.evaluate(listOverflows, BOUNDED)) found.set(element, name);
    }
    expect(Object.fromEntries(found)).toEqual({});
  });

  test("the button that reveals the recovery phrase is on the screen", async () => {
    await gallery.show("start/phrase-hidden");
    const button = gallery.frame.getByRole("button", { name: /reveal/ });
    expect(await button.evaluate((element) => element.getBoundingClientRect().bottom)).toBeLessThan(320);
  });

  test("the privacy log says that backups contain it", async () => {
    await gallery.show("settings/privacy");
    await expect
      .poll(() => gallery.frame.getByText("This log is encrypted").textContent())
      .toContain("in the backups that you download");
  });

  test("a request's warning comes before its note", async () => {
    await gallery.show("pay/request-review-link");
    await expect
      .poll(() => gallery.frame.locator(".request-claims > p").first().textContent())
      .toMatch(/can’t verify them/);
  });

  test.for([
    ["gifts/new", "1,234.5674"],
    ["swaps/new", "1,234.5678"],
  ] as const)("%s names one available amount, which Max enters", async ([story, available]) => {
    await gallery.show(story);
    await gallery.frame.getByText(`${available} MOB available`).waitFor();
    await typeInto(gallery.frame.locator("input[inputmode=decimal]").first(), "5000");
    await expect
      .poll(() => gallery.frame.getByText("more than your balance").textContent())
      .toContain(available);
    await gallery.frame.getByRole("button", { name: "Max", exact: true }).click();
    await expect
      .poll(() => gallery.frame.locator("input[inputmode=decimal]").first().inputValue())
      .toBe(available.replace(",", ""));
  });

  test("an activity row names the recipient if the wallet knows it", async () => {
    await gallery.show("activity/recipients");
    const address = `${SAMPLE_CODE.slice(0, 4)}…${SAMPLE_CODE.slice(-4)}`;
    await expect
      .poll(() => gallery.frame.locator(".row-title").allInnerTexts())
      .toEqual([
        "Alice Moreau",
        `Sent to ${address}`,
        `Sent to ${address} and 2 others`,
        "Alice Moreau and 2 others",
        "Burned",
        "Sent",
        "Gift created",
      ]);
  });

  test.for([
    ["gifts/claim-ready", "gift", "Gift’s sender"],
    ["gifts/new-review", "gift", "Anyone with the link"],
    ["swaps/take-review", "swap", "Offer’s creator"],
    ["swaps/new-review", "swap", "Anyone with the link"],
  ] as const)("%s says who can see the %s", async ([story, kind, party]) => {
    await gallery.show(story);
    const section = gallery.frame.locator("details", { hasText: `Who can see this ${kind}` });
    await expect
      .poll(() => section.locator("h3").allTextContents())
      .toEqual([party, "Servers", "Anyone reading the public ledger"]);
  });

  test.for([
    ["payments/reloaded", /^Not sent.*No funds left your account/],
    ["payments/reloaded-other-store", /^Status unknown.*Check your activity/],
  ] as const)("%s claims only what the store proves", async ([story, text]) => {
    await gallery.show(story);
    await expect.poll(() => gallery.frame.locator(".payment-status-text").textContent()).toMatch(text);
  });
});
