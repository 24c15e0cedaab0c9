import { globSync, mkdtempSync, rmSync } from "node:fs";
import { createServer, type Server } from "node:http";
import type { AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { type BrowserContext, chromium, type Page } from "playwright-core";

/** Script contents by import path. */
export type Scripts = Readonly<Record<string, string | Uint8Array>>;

/** Blank pages in headless Chromium, with an in-process server for their scripts. */
export class Pages implements AsyncDisposable {
  readonly #profile: string;
  readonly #server: Server;
  readonly #browser: BrowserContext;

  private constructor(profile: string, server: Server, browser: BrowserContext) {
    this.#profile = profile;
    this.#server = server;
    this.#browser = browser;
  }

  static async open(executablePath: string, scripts: Scripts): Promise<Pages> {
    const profile = mkdtempSync(join(tmpdir(), "mobilecoin-browser-"));
    const server = createServer(({ url = "" }, response) => {
      const script = scripts[url];
      const { pathname, searchParams } = new URL(url, "http://localhost");
      if (script !== undefined)
        response.setHeader("content-type", "text/javascript; charset=utf-8").end(script);
      else if (pathname === "/")
        response
          .writeHead(200, { ...Object.fromEntries(searchParams), "content-type": "text/html" })
          .end("<!doctype html><title>-</title>");
      else response.writeHead(404).end();
    });
    await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
    const browser = await chromium.launchPersistentContext(profile, {
      executablePath,
      headless: true,
      // The test's own timeout applies instead.
      timeout: 0,
      args: [
        "--no-sandbox",
        "--disable-gpu",
        "--disable-quic",
        "--no-first-run",
        "--disable-background-networking",
        "--disable-component-update",
        "--disable-sync",
      ],
    });
    browser.setDefaultTimeout(0);
    return new Pages(profile, server, browser);
  }

  get origin(): string {
    return `http://127.0.0.1:${(this.#server.address() as AddressInfo).port}`;
  }

  /** Opens a blank page, which is served with `headers`. */
  async newPage(headers: Readonly<Record<string, string>> = {}): Promise<Page> {
    const url = new URL(this.origin);
    url.search = new URLSearchParams(headers).toString();
    return this.visit(url.href);
  }

  /** Evaluates a script in a new page and returns its result. */
  async evaluate(script: string): Promise<unknown> {
    return (await this.newPage()).evaluate(script);
  }

  /** Opens a URL from another server in a new page. */
  async visit(url: string): Promise<Page> {
    const page = await this.#browser.newPage();
    await page.goto(url);
    return page;
  }

  /** Deletes the files that hold large IndexedDB records, to simulate a disk failure or a cleanup tool. */
  loseLargeRecords(): void {
    const files = globSync("**/*.indexeddb.blob/**", { cwd: this.#profile, withFileTypes: true });
    for (const file of files) if (file.isFile()) rmSync(join(file.parentPath, file.name));
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.#browser.close();
    this.#server.close();
    // Some browser processes outlive `close` and keep writing to the profile.
    rmSync(this.#profile, { recursive: true, force: true, maxRetries: 50 });
  }
}
