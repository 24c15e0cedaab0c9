import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { Builder, By, type WebDriver } from "selenium-webdriver";
import { freePorts } from "../../../packages/node/service/src/run/free-ports.ts";
import { waitUntil } from "../time/wait-until.ts";
import { callOf, type Driver, type Engine, WINDOW } from "./driver.ts";

const START_TIMEOUT_MS = 120_000;

/**
 * Starts WebKitGTK, which shares its engine with Safari, on a virtual display. Its MiniBrowser has no telemetry or
 * updates. A WebDriver server supports one session, so each device gets its own server.
 */
export async function startWebKit(serverPath: string, xvfbPath: string): Promise<Engine> {
  await using starting = new AsyncDisposableStack();
  const home = mkdtempSync(join(tmpdir(), "webkit-"));
  starting.defer(() => rmSync(home, { recursive: true, force: true, maxRetries: 50 }));
  // Xvfb picks a free display and prints its number.
  const screen = `${WINDOW.width}x${WINDOW.height}x24`;
  const xvfb = spawn(xvfbPath, ["-displayfd", "1", "-nolisten", "tcp", "-screen", "0", screen], {
    stdio: ["ignore", "pipe", "ignore"],
  });
  starting.adopt(xvfb, stop);
  const [display] = await once(xvfb.stdout, "data", { signal: AbortSignal.timeout(START_TIMEOUT_MS) });
  const env = {
    PATH: process.env.PATH,
    HOME: home,
    DISPLAY: `:${String(display).trim()}`,
    // WebKit reports this locale as `navigator.language`, although `Intl` rejects it.
    LANG: "C.UTF-8",
    NO_AT_BRIDGE: "1",
    // There is no GPU, and emulating one is slow.
    WEBKIT_DISABLE_COMPOSITING_MODE: "1",
  };
  const parts = starting.move();
  return {
    async newDevice() {
      const [port] = await freePorts(1);
      parts.adopt(spawn(serverPath, [`--port=${port}`], { env, stdio: "ignore" }), stop);
      const url = `http://127.0.0.1:${port}`;
      await waitForServer(url);
      // With a server URL, Selenium does not look for drivers or download them.
      const session = await new Builder()
        .disableEnvironmentOverrides()
        .usingServer(url)
        .withCapabilities({ browserName: "MiniBrowser" })
        .build();
      parts.defer(() => session.quit());
      await session.manage().window().setRect(WINDOW);
      return seleniumDriver(session);
    },
    [Symbol.asyncDispose]: () => parts.disposeAsync(),
  };
}

function seleniumDriver(session: WebDriver): Driver {
  return {
    goto: (url) => session.get(url),
    reload: () => session.navigate().refresh(),
    evaluate: (script, arg) => session.executeScript(`return ${callOf(script, arg)}`),
    async press(selector, whilePressed) {
      const origin = await session.findElement(By.css(selector));
      await session.actions().move({ origin, duration: 0 }).press().perform();
      try {
        await whilePressed?.();
      } finally {
        await session.actions().release().perform();
      }
    },
    async type(selector, text) {
      const field = await session.findElement(By.css(selector));
      await field.clear();
      await field.sendKeys(text);
    },
  };
}

async function stop(child: ChildProcess): Promise<void> {
  if (child.kill()) await once(child, "exit");
}

async function waitForServer(url: string): Promise<void> {
  const signal = AbortSignal.timeout(START_TIMEOUT_MS);
  const isReady = async () => (await fetch(`${url}/status`, { signal }).catch(() => undefined))?.ok;
  await waitUntil("the WebKit driver", isReady, { intervalMs: 50, signal });
}
