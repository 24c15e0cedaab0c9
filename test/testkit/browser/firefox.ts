import { launch, type Page } from "puppeteer-core";
import { callOf, type Driver, type Engine, WINDOW } from "./driver.ts";

/**
 * Starts Firefox with telemetry, updates and DNS lookups turned off. It is driven by Puppeteer, because Playwright
 * requires its own build or commands that the ESR release lacks.
 */
export async function startFirefox(executablePath: string): Promise<Engine> {
  const browser = await launch({
    browser: "firefox",
    executablePath,
    // The test's own timeout applies instead.
    timeout: 0,
    defaultViewport: WINDOW,
    // Release builds ignore `services.settings.server` without this variable.
    env: { ...process.env, MOZ_REMOTE_SETTINGS_DEVTOOLS: "1" },
    extraPrefsFirefox: {
      "app.normandy.enabled": false,
      "app.update.auto": false,
      "browser.region.update.enabled": false,
      "datareporting.healthreport.uploadEnabled": false,
      "datareporting.policy.dataSubmissionEnabled": false,
      "extensions.update.enabled": false,
      "media.gmp-manager.updateEnabled": false,
      "network.captive-portal-service.enabled": false,
      "network.connectivity-service.enabled": false,
      "network.dns.disabled": true,
      "network.proxy.type": 0,
      "network.trr.mode": 5,
      "services.settings.server": "data:,#remote-settings-dummy/v1",
      "toolkit.telemetry.enabled": false,
    },
  });
  return {
    async newDevice() {
      const context = await browser.createBrowserContext();
      // A background tab would be throttled, unlike the only tab on a real device.
      return firefoxDriver(await context.newPage({ type: "window" }));
    },
    [Symbol.asyncDispose]: () => browser.close(),
  };
}

function firefoxDriver(page: Page): Driver {
  return {
    goto: async (url) => void (await page.goto(url, { timeout: 0 })),
    reload: async () => void (await page.reload({ timeout: 0 })),
    evaluate: (script, arg) => page.evaluate(callOf(script, arg)) as Promise<never>,
    async press(selector, whilePressed) {
      await page.bringToFront();
      await page.hover(selector);
      await page.mouse.down();
      try {
        await whilePressed?.();
      } finally {
        await page.mouse.up();
      }
    },
    async type(selector, text) {
      await page.bringToFront();
      await page.$eval(selector, (field) => {
        if (!(field instanceof HTMLInputElement || field instanceof HTMLTextAreaElement)) return;
        field.focus();
        field.select();
      });
      await page.keyboard.type(text);
    },
  };
}
