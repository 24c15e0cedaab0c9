import { once } from "node:events";
import { readFile } from "node:fs/promises";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { join, normalize } from "node:path";
import { launchChromium } from "../../testkit/browser/chromium.ts";
import { type AppUser, DEVNET_URLS, TIMEOUT_MS } from "../../testkit/react-native/phone.ts";

interface WebPreviewOptions {
  readonly chromium: string;
  /** The directory of the exported app. */
  readonly site: string;
  readonly gateway: string;
  /** The directory that receives a light and a dark screenshot before each button press, and at the end. */
  readonly screenshots: string;
}

/** Opens the example's react-native-web build in a phone-sized Chromium window, and runs `scenario` on it. */
export async function inWebPreview(
  { chromium, site, gateway, screenshots }: WebPreviewOptions,
  scenario: (user: AppUser) => Promise<void>,
): Promise<void> {
  // The services' `staticFiles` would hide Expo's `_expo` directory.
  await using server = createServer(async ({ url = "/" }, response) => {
    const path = url === "/" ? "/index.html" : normalize(url);
    const content = await readFile(join(site, path)).catch(() => undefined);
    const type = path.endsWith(".js") ? "text/javascript" : "text/html";
    response.writeHead(content ? 200 : 404, { "content-type": `${type}; charset=utf-8` }).end(content);
  }).listen(0, "127.0.0.1");
  await once(server, "listening");
  await using browser = await launchChromium(chromium);
  const page = await browser.newPage({ viewport: { width: 360, height: 740 } });
  page.setDefaultTimeout(TIMEOUT_MS);
  const errors: Error[] = [];
  page.on("pageerror", (error) => errors.push(error));
  await page
    .context()
    .route(`${DEVNET_URLS.ios}/**`, (route) =>
      route.continue({ url: route.request().url().replace(DEVNET_URLS.ios, gateway) }),
    );
  await page.goto(`http://127.0.0.1:${(server.address() as AddressInfo).port}/`);

  let count = 0;
  const capture = async () => {
    const number = String(++count).padStart(2, "0");
    for (const colorScheme of ["dark", "light"] as const) {
      await page.emulateMedia({ colorScheme });
      await page.screenshot({ path: join(screenshots, `${number}-${colorScheme}.png`) });
    }
  };
  try {
    await scenario({
      async press(name) {
        const button = page.getByRole("button", { name, exact: true });
        await button.waitFor();
        await capture();
        await button.click();
      },
      type: (label, text) => page.getByLabel(label).fill(text),
      see: async (expected) => (await page.getByText(expected, { exact: true }).first().textContent()) ?? "",
    });
  } finally {
    await capture();
    if (errors.length > 0) console.log(...errors);
  }
  if (errors.length > 0) throw new AggregateError(errors, "the page threw errors");
}
