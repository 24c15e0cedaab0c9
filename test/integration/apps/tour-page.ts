import type { BrowserContext, Locator, Page } from "playwright-core";

/** The devnet's home page, as a visitor sees it. */
export class TourPage implements AsyncDisposable {
  readonly page: Page;
  readonly button: Locator;

  private constructor(page: Page) {
    this.page = page;
    this.button = page.getByRole("button", { name: /^Send/, disabled: false });
  }

  /** Opens the tour, and waits until both wallets have synced. */
  static async open(visitor: BrowserContext, devnetUrl: string): Promise<TourPage> {
    const tour = new TourPage(await visitor.newPage());
    await tour.page.goto(new URL("/", devnetUrl).href);
    await tour.readBalances();
    return tour;
  }

  step(name: string): Locator {
    return this.page.locator(`[data-step="${name}"]`);
  }

  phone(owner: string): Locator {
    return this.page.getByRole("region", { name: `${owner}’s phone` });
  }

  /** Returns Alice's and Bob's balances. */
  readBalances(): Promise<(string | null)[]> {
    return Promise.all(
      ["Alice", "Bob"].map((owner) => this.phone(owner).locator(".phone-balance .money").textContent()),
    );
  }

  /** Returns the full hex value that a step shows under this name. */
  readHex(step: string, name: string): Promise<string | null> {
    return this.step(step).locator("dl > div", { hasText: name }).locator("code").getAttribute("title");
  }

  readStates(): Promise<string> {
    return this.page
      .locator("[data-step]")
      .evaluateAll((steps) => steps.map((step) => step.dataset.state).join(" "));
  }

  /** Waits until the payment has ended, and returns Bob's balance. */
  async finish(): Promise<string | null | undefined> {
    await this.button.waitFor();
    return (await this.readBalances())[1];
  }

  async pay(): Promise<string | null | undefined> {
    await this.button.click();
    return this.finish();
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.page.close();
  }
}
