import { fileURLToPath } from "node:url";
import { build } from "rolldown";
import { expect, test } from "vitest";
import { findChromium } from "../../scripts/find-program.ts";
import { launchChromium } from "../../testkit/browser/chromium.ts";

/** The router's exports, in the page. */
declare const router: typeof import("../../apps/ui/src/route.ts");

const ROUTER = fileURLToPath(new URL("../../apps/ui/src/route.ts", import.meta.url));

test("a page with an overlay is replaced even if another navigation starts at the same time", async ({
  skip,
}) => {
  const executablePath = findChromium() ?? skip("no Chromium found (set CHROMIUM_PATH)");
  const { output } = await build({ input: ROUTER, write: false, output: { format: "iife", name: "router" } });
  await using browser = await launchChromium(executablePath);
  const page = await browser.newPage();
  page.setDefaultTimeout(0);
  await page.route("**", (request) =>
    request.fulfill({ contentType: "text/html", body: `<script>${output[0].code}</script>` }),
  );
  await page.goto("http://localhost/#/review");

  await page.evaluate(async () => {
    const onClosed = router.closeOnBack(() => {});
    // Only a traversal arrives at an entry that already has a state.
    const traversed = new Promise((resolve) =>
      addEventListener("popstate", ({ state }) => state !== null && resolve(undefined)),
    );
    router.go("/status", { replace: true });
    location.assign("#/");
    await traversed;
    onClosed();
  });

  const readPaths = () => page.evaluate(() => [location.hash, router.route.value.path]);
  await expect.poll(readPaths).toEqual(["#/status", "/status"]);
});
