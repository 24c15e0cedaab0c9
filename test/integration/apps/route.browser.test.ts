import { fileURLToPath } from "node:url";
import { build } from "rolldown";
import { expect, test } from "vitest";
import { findChromium } from "../../../scripts/find-program.ts";
import { launchChromium } from "../../testkit/browser/chromium.ts";

/** The router's exports, in the page. */
declare const router: typeof import("../../../apps/ui/src/route.ts");

const ROUTER = fileURLToPath(new URL("../../../apps/ui/src/route.ts", import.meta.url));

const executablePath = findChromium();
const NO_CHROMIUM = "no Chromium found (set CHROMIUM_PATH)";

/** Opens a page that has only the router, at `/review`. */
async function openReview(browser: Awaited<ReturnType<typeof launchChromium>>) {
  const { output } = await build({ input: ROUTER, write: false, output: { format: "iife", name: "router" } });
  const page = await browser.newPage();
  page.setDefaultTimeout(0);
  await page.route("**", (request) =>
    request.fulfill({ contentType: "text/html", body: `<script>${output[0].code}</script>` }),
  );
  await page.goto("http://localhost/#/review");
  return { page, readPaths: () => page.evaluate(() => [location.hash, router.route.value.path]) };
}

test("a redirect does not replace a page that the user is opening", async ({ skip }) => {
  await using browser = await launchChromium(executablePath ?? skip(NO_CHROMIUM));
  const { page, readPaths } = await openReview(browser);
  await page.evaluate(() => {
    location.assign("#/people");
    router.redirect("/pay");
  });
  expect((await readPaths())[0]).toBe("#/people");
  await expect.poll(readPaths).toEqual(["#/people", "/people"]);

  await page.evaluate(() => router.redirect("/pay"));
  await expect.poll(readPaths).toEqual(["#/pay", "/pay"]);
});

test("a page with an overlay is replaced even if another navigation starts at the same time", async ({
  skip,
}) => {
  await using browser = await launchChromium(executablePath ?? skip(NO_CHROMIUM));
  const { page, readPaths } = await openReview(browser);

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

  await expect.poll(readPaths).toEqual(["#/status", "/status"]);
});
