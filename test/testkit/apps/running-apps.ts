import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { Browser, BrowserContext, BrowserContextOptions } from "playwright-core";
import { launchChromium } from "../browser/chromium.ts";
import { startMobilecoin } from "../cli/mobilecoin.ts";
import { NETWORK_READY } from "../package/quick-start.ts";

/** A devnet started through the CLI, and the URLs of the web apps that it serves. */
export interface ServedApps extends AsyncDisposable {
  readonly wallet: string;
  readonly explorer: string;
  /** The devnet's data directory. */
  readonly dataDir: string;
}

/** Builds the web apps and starts a devnet that serves them. */
export async function serveApps({
  walletService = false,
  flags = [],
}: {
  walletService?: boolean;
  flags?: readonly string[];
} = {}): Promise<ServedApps> {
  // This returns immediately if the build is up to date.
  await import("../../../scripts/apps/make-pages.ts");
  await using starting = new AsyncDisposableStack();
  const directory = mkdtempSync(join(tmpdir(), "apps-"));
  starting.defer(() => rmSync(directory, { recursive: true, force: true }));
  const dataDir = join(directory, "net");
  const args = [
    "devnet",
    "--nodes",
    "1",
    "--data-dir",
    dataDir,
    ...(walletService ? [] : ["--no-wallet-service"]),
    ...flags,
  ];
  const network = starting.use(startMobilecoin(args));
  await network.says(NETWORK_READY);
  const [, wallet = ""] = await network.says(/^ +wallet +(http\S+)$/m);
  const [, explorer = ""] = await network.says(/^ +explorer +(http\S+)$/m);
  const parts = starting.move();
  return { wallet, explorer, dataDir, [Symbol.asyncDispose]: () => parts.disposeAsync() };
}

/** The served web apps together with Chromium. */
export class RunningApps implements ServedApps {
  readonly wallet: string;
  readonly explorer: string;
  readonly dataDir: string;
  readonly #browser: Browser;
  readonly #parts: AsyncDisposableStack;

  private constructor(served: ServedApps, browser: Browser, parts: AsyncDisposableStack) {
    this.wallet = served.wallet;
    this.explorer = served.explorer;
    this.dataDir = served.dataDir;
    this.#browser = browser;
    this.#parts = parts;
  }

  /** @param flags Additional flags for the `devnet` command. */
  static async start(executablePath: string, flags: readonly string[] = []): Promise<RunningApps> {
    await using parts = new AsyncDisposableStack();
    const served = parts.use(await serveApps({ flags }));
    const browser = parts.use(await launchChromium(executablePath));
    return new RunningApps(served, browser, parts.move());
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
