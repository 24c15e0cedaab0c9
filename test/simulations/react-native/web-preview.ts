import assert from "node:assert/strict";
import { once } from "node:events";
import { readFile } from "node:fs/promises";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { join, normalize } from "node:path";
import type { BrowserContext, Locator, Page } from "playwright-core";
import { launchChromium } from "../../testkit/browser/chromium.ts";
import { listTranslated, startTranslator } from "../../testkit/browser/translator.ts";
import { typeInto } from "../../testkit/browser/typing.ts";
import { type AppUser, BACKEND_URL, DEVNET_URLS, TIMEOUT_MS } from "../../testkit/react-native/phone.ts";

const FONT = new URL(
  "../../../node_modules/@fontsource-variable/inter/files/inter-latin-wght-normal.woff2",
  import.meta.url,
);

interface WebPreviewOptions {
  readonly chromium: string;
  /** The directory of the exported app. */
  readonly site: string;
  readonly gateway: string;
  readonly backend: string;
  /** The directory that receives the screenshots. */
  readonly screenshots: string;
}

/** A phone-sized browser window. Its storage outlives its page. */
export class WebDevice implements AppUser {
  readonly password = "correct horse";
  readonly context: BrowserContext;
  readonly #screenshots: string;
  #page: Page | undefined;

  constructor(context: BrowserContext, screenshots: string) {
    this.context = context;
    this.#screenshots = screenshots;
  }

  get page(): Page {
    return this.#page ?? assert.fail("the app is not running");
  }

  async launch(): Promise<void> {
    const page = await this.context.newPage();
    this.#page = page;
    await page.goto("/");
    await startTranslator(page);
    // Servers lack the system fonts of phones, so this substitutes a similar one.
    const source = `url(data:font/woff2;base64,${await readFile(FONT, "base64")})`;
    await page.addStyleTag({
      content: `@font-face { font-family: "Segoe UI"; font-weight: 100 900; src: ${source} }`,
    });
  }

  /** Opens the app in another tab, which shares this one's storage. */
  async openTab(): Promise<WebDevice> {
    const tab = new WebDevice(this.context, this.#screenshots);
    await tab.launch();
    return tab;
  }

  /** Closes the page without letting the app finish its work. */
  kill(): Promise<void> {
    return this.page.close();
  }

  press(name: string): Promise<void> {
    return this.page.getByRole("button", { name, exact: true }).click();
  }

  type(label: string, text: string): Promise<void> {
    return typeInto(this.page.getByLabel(label, { exact: true }), text);
  }

  async see(expected: string | RegExp): Promise<string> {
    return (await this.page.getByText(expected, { exact: true }).first().textContent()) ?? "";
  }

  get bubbles(): Locator {
    return this.page.getByTestId("payment");
  }

  /** Waits until the payment bubble at `index` shows a status, and checks that it shows exactly this amount, or none. */
  async seeBubble(index: number, status: string, amount?: string): Promise<void> {
    const bubble = this.bubbles.nth(index);
    await bubble.getByText(status, { exact: true }).waitFor();
    if (amount !== undefined) await bubble.getByText(amount, { exact: true }).waitFor();
    else assert.equal(await bubble.getByText(/\d/).count(), 0);
  }

  /** Presses a button in the payment bubble at `index`. */
  pressInBubble(index: number, name: string): Promise<void> {
    return this.bubbles.nth(index).getByRole("button", { name, exact: true }).click();
  }

  /** Checks that the payment bubble at `index` has exactly these buttons. */
  async seeButtons(index: number, ...names: string[]): Promise<void> {
    assert.deepEqual(await this.bubbles.nth(index).getByRole("button").allTextContents(), names);
  }

  /** Holds the requests that match `url` until `release` delivers them or `drop` discards them. */
  async hold(url: RegExp) {
    const reached = Promise.withResolvers<void>();
    const decision = Promise.withResolvers<"fallback" | "abort">();
    let isHolding = true;
    await this.page.route(url, async (route) => {
      if (!isHolding) return route.fallback();
      reached.resolve();
      await route[await decision.promise]();
    });
    const end = (action: "fallback" | "abort") => () => {
      isHolding = false;
      decision.resolve(action);
    };
    const timeOut = async () => {
      await once(AbortSignal.timeout(TIMEOUT_MS), "abort");
      assert.fail(`the app sent no request to ${url}`);
    };
    return {
      reached: () => Promise.race([reached.promise, timeOut()]),
      release: end("fallback"),
      drop: end("abort"),
    };
  }

  async capture(name: string): Promise<void> {
    const exposed = (await listTranslated(this.page)).filter((text) => /\d MOB|\w{30}/.test(text));
    assert.deepEqual(exposed, [], `a translator can change values on the ${name} screen`);
    for (const colorScheme of ["dark", "light"] as const) {
      await this.page.emulateMedia({ colorScheme });
      await this.page.evaluate(
        "new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done)))",
      );
      await this.page.screenshot({ path: join(this.#screenshots, `${name}-${colorScheme}.png`) });
    }
  }
}

/**
 * Serves the example's react-native-web build, and lets `scenario` open it on separate devices. Their built-in network
 * description names servers that do not respond, so they work only if they apply the backend's signed one.
 */
export async function inWebPreview(
  { chromium, site, gateway, backend, screenshots }: WebPreviewOptions,
  scenario: (openDevice: () => Promise<WebDevice>) => Promise<void>,
): Promise<void> {
  // The services' `staticFiles` would hide Expo's `_expo` directory.
  await using server = createServer(async ({ url = "/" }, response) => {
    const path = url === "/" ? "/index.html" : normalize(url);
    const content = await readFile(join(site, path)).catch(() => undefined);
    const type = path.endsWith(".js") ? "text/javascript" : "text/html";
    response.writeHead(content ? 200 : 404, { "content-type": `${type}; charset=utf-8` }).end(content);
  }).listen(0, "127.0.0.1");
  await once(server, "listening");
  const baseURL = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  const description = await (await fetch(`${gateway}/network.json`)).text();
  const outdated = description.replaceAll(new URL(gateway).host, new URL(DEVNET_URLS.ios).host);
  await using browser = await launchChromium(chromium);
  const errors: Error[] = [];

  async function openDevice(): Promise<WebDevice> {
    const context = await browser.newContext({
      baseURL,
      viewport: { width: 360, height: 740 },
      deviceScaleFactor: 2,
    });
    context.setDefaultTimeout(TIMEOUT_MS);
    context.on("weberror", (event) => errors.push(event.error()));
    await context.route(`${BACKEND_URL}/**`, (route) =>
      route.continue({ url: route.request().url().replace(BACKEND_URL, backend) }),
    );
    await context.route(`${DEVNET_URLS.ios}/**`, (route) => {
      const { pathname } = new URL(route.request().url());
      if (pathname === "/faucet") return route.continue({ url: gateway + pathname });
      return pathname === "/" ? route.fulfill({ body: outdated }) : route.abort();
    });
    const device = new WebDevice(context, screenshots);
    await device.launch();
    return device;
  }

  try {
    await scenario(openDevice);
  } catch (error) {
    for (const page of browser.contexts().flatMap((context) => context.pages()))
      console.log(`  screen: ${await page.textContent("#root")}`);
    console.log(...errors);
    throw error;
  }
  if (errors.length > 0) throw new AggregateError(errors, `the page threw errors: ${errors.join("; ")}`);
}
