import { type Browser, chromium, type Page } from "playwright-core";
import { callOf, type Driver, type Engine, WINDOW } from "./driver.ts";
import { typeInto } from "./typing.ts";

/** How long to wait for an element to become operable. The caller then finds the element again and retries. */
const ATTEMPT_MS = 5_000;

/** Starts Chromium. Playwright turns off background networking, updates and metrics, and no other host resolves. */
export function launchChromium(executablePath: string): Promise<Browser> {
  const args = [
    "--no-sandbox",
    "--disable-gpu",
    "--disable-quic",
    "--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1, EXCLUDE localhost",
  ];
  // The test's own timeout applies instead.
  return chromium.launch({ executablePath, timeout: 0, args });
}

export async function startChromium(executablePath: string): Promise<Engine> {
  const browser = await launchChromium(executablePath);
  return {
    newDevice: async () => chromiumDriver(await browser.newPage({ viewport: WINDOW })),
    [Symbol.asyncDispose]: () => browser.close(),
  };
}

export function chromiumDriver(page: Page): Driver {
  return {
    goto: async (url) => void (await page.goto(url, { timeout: 0 })),
    reload: async () => void (await page.reload({ timeout: 0 })),
    evaluate: (script, arg) => page.evaluate(callOf(script, arg)),
    async press(selector, whilePressed) {
      // Hovering first makes a timeout safe to retry, because nothing has been clicked yet.
      await page.hover(selector, { timeout: ATTEMPT_MS });
      await page.mouse.down();
      try {
        await whilePressed?.();
      } finally {
        await page.mouse.up();
      }
    },
    type: (selector, text) => typeInto(page.locator(selector), text, ATTEMPT_MS),
  };
}
