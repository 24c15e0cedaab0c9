import type { BrowserContext, Page } from "playwright-core";
import { afterAll, beforeAll, beforeEach, describe, expect, test } from "vitest";
import { findChromium } from "../../../scripts/find-program.ts";
import { RunningApps } from "../../testkit/apps/running-apps.ts";
import { WalletPage } from "../../testkit/apps/wallet-page.ts";
import { chromiumDriver } from "../../testkit/browser/chromium.ts";
import { typeInto } from "../../testkit/browser/typing.ts";

const chromiumPath = findChromium();

describe.skipIf(chromiumPath === undefined)("the web wallet on a slow network", () => {
  let apps: RunningApps;
  let visitor: BrowserContext;
  let page: Page;
  let wallet: WalletPage;
  let address: string;
  /** Resolves to what happens to the wallet's requests. */
  let outcome: Promise<"continue" | "abort">;

  /** Delays all requests until the returned function is called. */
  function stall() {
    const { promise, resolve } = Promise.withResolvers<"continue" | "abort">();
    outcome = promise;
    return resolve;
  }

  beforeAll(async () => {
    apps = await RunningApps.start(chromiumPath ?? "");
    visitor = await apps.newVisitor({ serviceWorkers: "block" });
    visitor.setDefaultTimeout(60_000);
    page = await visitor.newPage();
    wallet = await WalletPage.open(chromiumDriver(page), apps.wallet);
    await wallet.create();
    address = await wallet.address();
    const faucet = page.waitForRequest(
      (request) => request.method() === "POST" && request.url().endsWith("faucet"),
    );
    await wallet.getTestFunds();
    await visitor.request.post((await faucet).url(), { data: { address, amount: "1300", tokenId: "1" } });
    await page.getByText("1,300").first().waitFor();
    await visitor.route("**/*", async (route) => {
      const action = route.request().method() === "POST" ? await outcome : "continue";
      // The wallet may have abandoned the request in the meantime.
      await route[action]().catch(() => {});
    });
  });
  beforeEach(async () => {
    outcome = Promise.resolve("continue");
    await wallet.go("/");
  });
  afterAll(() => apps?.[Symbol.asyncDispose]());

  test("reviews the gift that the form shows, even if an earlier review's fee arrives late", async () => {
    const amount = page.getByRole("textbox", { name: "Amount" });
    const review = page.getByRole("button", { name: "Review" });
    const sheet = page.getByRole("dialog");
    await wallet.go("/gifts/new");
    await typeInto(amount, "0.001");
    const resume = stall();
    await review.click();
    expect(await sheet.locator("button.hold").isDisabled()).toBe(true);
    await sheet.getByRole("button", { name: "Close" }).click();
    await page.getByLabel("Token").selectOption("eUSD");
    await typeInto(amount, "5");
    await review.click();
    resume("continue");
    await wallet.screen.first({ ready: { css: "button.hold" } });
    expect(await sheet.textContent()).toMatch(/Total\s*5\.001024\s*eUSD/);
  });

  test("promises no longer lifetime for an offer than the Fog key allows", async () => {
    const blocksIn = async (selector: string) =>
      Number(
        /Expires in\D*([\d,]+) blocks/
          .exec((await page.locator(selector).textContent()) ?? "")?.[1]
          ?.replace(",", ""),
      );
    await wallet.go("/pay/swap/new");
    // An offer of MOB would reserve the only coin that the later tests can spend.
    await page.getByLabel("Token").first().selectOption("eUSD");
    await typeInto(page.getByRole("textbox", { name: "You give" }), "50");
    await typeInto(page.getByRole("textbox", { name: "You receive" }), "1");
    await wallet.submitForReview();
    const reviewed = await blocksIn("dialog[open]");
    await wallet.confirm();
    await page.getByRole("button", { name: "Copy link" }).waitFor();
    // The devnet's Fog key is valid for 100 blocks from the latest block.
    expect([reviewed, await blocksIn("main")]).toEqual([100, 99]);
  });

  test("reports a failed cancellation after the user tried to close its sheet", async () => {
    await (await wallet.reviewGift("3"))();
    const cancel = await wallet.reviewGiftCancellation((await wallet.shareGift()).page);
    const resume = stall();
    await cancel?.();
    // A page cannot prevent the second press from closing a dialog.
    await page.keyboard.press("Escape");
    await page.keyboard.press("Escape");
    resume("abort");
    await page.locator("main [aria-busy=true]").waitFor({ state: "detached" });
    expect(await page.getByRole("dialog").allInnerTexts()).toEqual([
      expect.stringContaining("The gift wasn’t canceled"),
    ]);
  });

  test("does not announce a valid address as a search without matches", async () => {
    await page.evaluate(() => {
      const note = () => {
        if (document.body.textContent?.includes("0 matches")) document.body.dataset.announced = "";
      };
      new MutationObserver(note).observe(document.body, {
        subtree: true,
        childList: true,
        characterData: true,
      });
    });
    await wallet.review(address, "1");
    expect(await page.locator("body").getAttribute("data-announced")).toBeNull();
  });
});
