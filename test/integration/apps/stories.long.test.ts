import { afterAll, beforeAll, beforeEach, describe, expect, onTestFinished, test } from "vitest";
import { ui as german } from "../../../apps/ui/src/locales/de.ts";
import { SAMPLE_CODE } from "../../../apps/wallet/src/session/testing/sample-session.ts";
import { Gallery } from "../../../scripts/apps/gallery/gallery.ts";
import { CHECKS } from "../../../scripts/apps/gallery/views.ts";
import { findChromium } from "../../../scripts/find-program.ts";
import { pasteInto, typeInto } from "../../testkit/browser/typing.ts";

const chromium = findChromium();

/** The stories of other apps and of prices, and those whose amounts are being entered or reviewed. */
const UNMASKED_STORIES = [
  /^(?:ui|explorer|tour|rates)\//,
  /^pay\/(?:request|review|password|merge)/,
  /^gifts\/(?:new-review|claim|welcome)/,
  /^swaps\/(?:new-review|new-below-fee|take)/,
  /^payments\/(?:sending|not-sent|ready|rejected|proof-rejected|cancel-review)$/,
];

describe.skipIf(chromium === undefined)("app screens", () => {
  let gallery: Gallery;

  beforeAll(async () => {
    gallery = await Gallery.open(chromium!, CHECKS);
  });
  afterAll(() => gallery[Symbol.asyncDispose]());

  test("are accessible and fit narrow phones", async () => {
    const found: string[] = [];
    for (const name of gallery.names) {
      await gallery.show(name);
      found.push(...(await gallery.findings()).map((finding) => `${name}: ${finding}`));
    }
    expect(found).toEqual([]);
  });

  test("show only the amounts that are being entered or reviewed while balances are hidden", async () => {
    const hide = (isHidden: boolean) =>
      gallery.frame.evaluate((value) => {
        globalThis.hidesSampleBalances = value;
      }, isHidden);
    await hide(true);
    onTestFinished(() => hide(false));
    const leaks: string[] = [];
    for (const name of gallery.names.filter(
      (story) => !UNMASKED_STORIES.some((pattern) => pattern.test(story)),
    )) {
      await gallery.show(name);
      const text = await gallery.frame.evaluate(() =>
        [
          document.title,
          document.body.textContent,
          ...[...document.querySelectorAll("[aria-label], [title], [alt]")].flatMap((element) =>
            ["aria-label", "title", "alt"].map((attribute) => element.getAttribute(attribute)),
          ),
        ].join("\n"),
      );
      const amounts = text.match(/\d[\d.,]*\s(?:MOB|eUSD)/g);
      if (amounts !== null) leaks.push(`${name}: ${amounts.join(", ")}`);
    }
    expect(leaks).toEqual([]);
  });

  test("a receipt's result disappears when its text is replaced", async () => {
    await gallery.show("history/receipt-valid");
    const result = gallery.frame.getByText(/25\sMOB/);
    await result.waitFor();
    await gallery.frame.getByRole("textbox").pressSequentially("x");
    await result.waitFor({ state: "detached" });
    expect(await gallery.findings()).toEqual([]);
  });

  test.for([
    ["settings/devices-gift", "Geschenk storniert"],
    ["payments/canceled", "Stornierungsgebühr"],
  ] as const)("%s shows %s", async ([story, text]) => {
    await gallery.show(story);
    expect(await gallery.frame.getByText(text).count()).toBe(1);
  });

  test.for([
    ["pay/recipient-same-name", "button"],
    ["contacts/same-name", "link"],
  ] as const)("%s distinguishes two contacts with the same name", async ([story, role]) => {
    await gallery.show(story);
    const rows = await gallery.frame.getByRole(role, { name: "Alice Moreau" }).allInnerTexts();
    expect(rows).toEqual([
      expect.stringContaining(SAMPLE_CODE.slice(0, 8)),
      expect.stringContaining(SAMPLE_CODE.slice(4, 12)),
    ]);
  });

  test("offline signing checks the balance, and warns about a repeated payment", async () => {
    await gallery.show("payments/prepare-again");
    const { frame } = gallery;
    const amount = frame.getByRole("textbox").last();
    await pasteInto(frame.getByRole("textbox").first(), SAMPLE_CODE.slice(1));
    await typeInto(amount, "2000");
    await frame.getByText("Der Betrag übersteigt dein Guthaben").waitFor();
    await amount.press("Enter");
    expect(await gallery.findings()).toEqual([]);
    expect(await frame.getByRole("dialog").count()).toBe(0);
    await typeInto(amount, "5");
    await amount.press("Enter");
    await frame
      .getByRole("dialog")
      .getByText("Du hast bereits eine Zahlung an diesen Empfänger begonnen")
      .waitFor();
    expect(await gallery.findings()).toEqual([]);
  });

  test("offline signing leaves room for the fee", async () => {
    await gallery.show("payments/prepare-again");
    await typeInto(gallery.frame.getByRole("textbox").last(), "1234,5678");
    await gallery.frame.getByText(/gebühr/i).waitFor();
    expect(await gallery.frame.getByRole("textbox").last().getAttribute("aria-invalid")).toBe("true");
  });

  test("account removal warns about a payment that is still being built", async () => {
    await gallery.show("payments/remove-account-building");
    await gallery.frame.getByText("Laufende Zahlungen können noch bestätigt werden").waitFor();
    expect(await gallery.findings()).toEqual([]);
  });

  test("a missing record is reported as soon as a sync detects it", async () => {
    await gallery.show("settings/scan-missing-after-sync");
    await gallery.frame.getByRole("button", { name: "Sync" }).click();
    await gallery.frame.getByText("Das angezeigte Guthaben ist möglicherweise zu niedrig").waitFor();
    expect(await gallery.findings()).toEqual([]);
  });

  test("a search for an unknown subaddress reports that one is still unknown", async () => {
    await gallery.show("settings/scan-subaddress");
    await gallery.frame.getByRole("button", { name: "Adressen durchsuchen" }).click();
    await gallery.frame.getByText("Mindestens eine Adresse ist weiterhin unbekannt").waitFor();
    expect(await gallery.findings()).toEqual([]);
  });

  test("a missing record is reported after a scan that did not cover it", async () => {
    await gallery.show("settings/scan-missing");
    await gallery.frame.getByText("Das angezeigte Guthaben ist möglicherweise zu niedrig").waitFor();
    expect(await gallery.findings()).toEqual([]);
  });

  test.for([
    ["payments/remove-account-pending", 1],
    ["payments/remove-account-failed", 0],
    // This account is not the current one.
    ["settings/account", 1],
  ] as const)("account removal warns only if payments may be open: %s", async ([name, count]) => {
    await gallery.show(name);
    expect(await gallery.frame.getByText("Laufende Zahlungen können noch bestätigt werden").count()).toBe(
      count,
    );
  });

  describe("pointer, keyboard and screen reader interaction", () => {
    beforeEach(() => gallery.show("ui/playground"));

    test("an irreversible action requires a hold or a double press", async () => {
      const { frame } = gallery;
      const hold = frame.getByRole("button").first();
      const confirmed = (times: number) => frame.getByText(`Confirmed: ${times}`).waitFor();
      await hold.click();
      await hold.press("Enter");
      await hold.dispatchEvent("pointerdown", { button: 0 });
      await confirmed(1);
      await hold.dispatchEvent("pointerup");
      await frame.page().keyboard.down("Space");
      await confirmed(2);
      await frame.page().keyboard.up("Space");
      await hold.dispatchEvent("click", { detail: 0 });
      await frame.getByRole("button", { name: german.pressAgain }).waitFor();
      await hold.dispatchEvent("click", { detail: 0 });
      await confirmed(3);
    });

    test("a sheet traps focus, announces toasts and restores focus", async () => {
      const { frame } = gallery;
      const opener = frame.getByRole("button", { name: "Open a sheet" });
      await opener.click();
      const sheet = frame.getByRole("dialog", { name: "A sheet" });
      await sheet.getByRole("button", { name: "Show a toast" }).click();
      await sheet.getByText("A toast in front of it").waitFor();
      await frame.page().keyboard.press("Escape");
      await sheet.waitFor({ state: "hidden" });
      expect(await opener.evaluate((element) => element === document.activeElement)).toBe(true);
    });

    test("a sheet restores focus in the same task that removes its content", async () => {
      const { frame } = gallery;
      await frame.getByRole("button", { name: "Open a sheet" }).click();
      const state = await frame.getByRole("dialog", { name: "A sheet" }).evaluate(
        (sheet) =>
          new Promise((resolve) => {
            new MutationObserver(() =>
              resolve({ isOpen: sheet.hasAttribute("open"), focused: document.activeElement?.textContent }),
            ).observe(sheet, { childList: true });
            sheet.querySelector<HTMLElement>("header button")?.click();
          }),
      );
      expect(state).toEqual({ isOpen: false, focused: "Open a sheet" });
    });

    test("navigation focuses the heading, and going back restores the scroll position", async () => {
      const { frame } = gallery;
      // A page moves the focus and scrolls just before its first paint, so read the focus in that frame.
      const focused = () =>
        frame.evaluate(async () => {
          await new Promise(requestAnimationFrame);
          return document.activeElement?.textContent;
        });
      await frame.getByRole("link", { name: "To another page" }).click();
      await frame.getByRole("heading", { name: "/below" }).waitFor();
      expect(await focused()).toBe("/below");
      expect(await frame.evaluate(() => scrollY)).toBe(0);
      await frame.getByRole("link", { name: german.back }).click();
      await frame.getByRole("heading", { name: "Playground" }).waitFor();
      expect(await focused()).toBe("Playground");
      expect(await frame.evaluate(() => scrollY)).toBeGreaterThan(100);
    });
  });
});
