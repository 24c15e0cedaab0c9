import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { type Browser, type BrowserContext, type BrowserContextOptions, chromium } from "playwright-core";
import { startMobilecoin } from "../mobilecoin.ts";
import { NETWORK_READY } from "../quick-start.ts";

/** A devnet started through the CLI, the web apps that it serves, and a browser. */
export class RunningApps implements AsyncDisposable {
  /** The wallet's URL. The command prints it along with the explorer's. */
  readonly wallet: string;
  readonly explorer: string;
  readonly #browser: Browser;
  readonly #parts: AsyncDisposableStack;

  private constructor(
    urls: Pick<RunningApps, "wallet" | "explorer">,
    browser: Browser,
    parts: AsyncDisposableStack,
  ) {
    this.wallet = urls.wallet;
    this.explorer = urls.explorer;
    this.#browser = browser;
    this.#parts = parts;
  }

  static async start(executablePath: string): Promise<RunningApps> {
    // This returns immediately if the build is up to date.
    await import("../../scripts/apps/make-pages.ts");
    await using parts = new AsyncDisposableStack();
    const folder = mkdtempSync(join(tmpdir(), "apps-"));
    parts.defer(() => rmSync(folder, { recursive: true, force: true }));
    const words = ["devnet", "--nodes", "1", "--no-wallet-service", "--data-dir", join(folder, "net")];
    const network = parts.use(startMobilecoin(words));
    const args = ["--no-sandbox", "--disable-gpu", "--disable-quic"];
    // The test's own timeout applies instead.
    const browser = parts.use(await chromium.launch({ executablePath, timeout: 0, args }));
    await network.says(NETWORK_READY);
    const [, wallet = ""] = await network.says(/^ +wallet +(http\S+)$/m);
    const [, explorer = ""] = await network.says(/^ +explorer +(http\S+)$/m);
    return new RunningApps({ wallet, explorer }, browser, parts.move());
  }

  /** Creates a browser context with its own storage, to represent another user. */
  async newVisitor(options: BrowserContextOptions = {}): Promise<BrowserContext> {
    const visitor = await this.#browser.newContext({ locale: "en-GB", ...options });
    // Time out before the test does, so that the error names the pending action.
    visitor.setDefaultTimeout(200_000);
    return visitor;
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.#parts.disposeAsync();
  }
}
