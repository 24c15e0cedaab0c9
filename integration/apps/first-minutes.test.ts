import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import type { BrowserContext, Page } from "playwright-core";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { findChromium } from "../browser/pages.ts";
import { Keyboard } from "./keyboard.ts";
import { RunningApps } from "./running-apps.ts";

const PASSPHRASE = "plum rocket window tango";
/** The payment's row in the recipient's history. */
const RECOGNISED = /Alice Recognised by a signed memo .*\+12\.5 MOB/;
const EXACTLY = { exact: true };
const chromiumPath = findChromium();

describe("a new user's first minutes with the web wallet on a local network", () => {
  if (chromiumPath === undefined) {
    test.skip("no Chromium found (set CHROMIUM_PATH)", () => {});
    return;
  }
  let apps: RunningApps;
  let alice: Page;
  let bob: Page;
  /** The origins requested by pages, workers and service workers. */
  const asked = new Set<string>();

  const visit = async (): Promise<Page> => {
    const visitor: BrowserContext = await apps.newVisitor({
      permissions: ["clipboard-read", "clipboard-write"],
    });
    visitor.on("request", (request) => asked.add(new URL(request.url()).origin));
    const page = await visitor.newPage();
    await page.goto(apps.wallet);
    return page;
  };
  const addressOf = async (page: Page): Promise<string> => {
    await page.getByRole("link", { name: "Receive", ...EXACTLY }).click();
    await page.getByRole("button", { name: "Copy address", ...EXACTLY }).click();
    await page.getByRole("button", { name: "Copied", ...EXACTLY }).waitFor();
    return page.evaluate(() => navigator.clipboard.readText());
  };

  beforeAll(async () => {
    apps = await RunningApps.start(chromiumPath);
    [alice, bob] = await Promise.all([visit(), visit()]);
  });
  afterAll(() => apps?.[Symbol.asyncDispose]());

  test("creates an account and gets test coins using only the keyboard", async () => {
    const keyboard = new Keyboard(alice);
    await alice.getByLabel("Choose a passphrase", EXACTLY).waitFor();
    await keyboard.type("Choose a passphrase", PASSPHRASE);
    await keyboard.type("The passphrase once more", PASSPHRASE);
    await keyboard.press("Make my wallet");
    await alice.getByRole("button", { name: "Take 100 MOB", ...EXACTLY }).waitFor();
    await keyboard.press("Take 100 MOB");
    await alice.getByText("+100 MOB").waitFor();
  });

  test("pays a second wallet, which recognises the sender", async () => {
    await bob.getByLabel("Choose a passphrase", EXACTLY).fill(PASSPHRASE);
    await bob.getByLabel("The passphrase once more", EXACTLY).fill(PASSPHRASE);
    await bob.getByRole("button", { name: "Make my wallet", ...EXACTLY }).click();
    const [ofAlice, ofBob] = [await addressOf(alice), await addressOf(bob)];

    await bob.getByRole("link", { name: "People", ...EXACTLY }).click();
    await bob.getByRole("link", { name: "Add somebody", ...EXACTLY }).click();
    await bob.getByLabel("Name", EXACTLY).fill("Alice");
    await bob.getByLabel("Their address", EXACTLY).fill(ofAlice);
    await bob.getByRole("button", { name: "Save", ...EXACTLY }).click();
    await bob.getByRole("heading", { name: "Alice", ...EXACTLY }).waitFor();

    const keyboard = new Keyboard(alice);
    await keyboard.press("Pay");
    await alice.getByLabel("To", { exact: true }).waitFor();
    await keyboard.paste("To", ofBob);
    await alice.getByLabel("Amount", EXACTLY).waitFor();
    await keyboard.type("Amount", "12.5");
    await keyboard.press("Continue");
    await alice.getByRole("button", { name: "Hold to pay 12.5 MOB", ...EXACTLY }).waitFor();
    await keyboard.hold("Hold to pay 12.5 MOB");
    await alice.getByRole("heading", { name: "Paid", ...EXACTLY }).waitFor();

    await bob.getByRole("link", { name: "Home", ...EXACTLY }).click();
    await bob.getByRole("link", { name: RECOGNISED }).waitFor();
  });

  test("restores its state after a reload, even offline", async () => {
    await bob.evaluate(() => navigator.serviceWorker.ready);
    for (const isOffline of [false, true]) {
      await bob.context().setOffline(isOffline);
      await bob.reload();
      await bob.getByLabel("Passphrase", EXACTLY).fill(PASSPHRASE);
      await bob.getByRole("button", { name: "Unlock", ...EXACTLY }).click();
      await bob.getByRole("link", { name: RECOGNISED }).waitFor();
    }
    await bob.context().setOffline(false);
  });

  test("deletes all of its own data and no other app's data", async () => {
    await bob.evaluate(() => {
      localStorage.setItem("explorer-api", "https://explorer.example/api/v1");
      indexedDB.open("of another page");
    });
    await bob.evaluate(() => {
      location.hash = "#/settings/accounts/erase";
    });
    await bob.getByRole("checkbox").click();
    await new Keyboard(bob).hold("Hold to delete everything");
    await bob.getByLabel("Choose a passphrase", EXACTLY).waitFor();
    const left = await bob.evaluate(async () => ({
      names: Object.keys(localStorage),
      databases: (await indexedDB.databases()).map(({ name }) => name).sort(),
    }));
    // After the restart, the wallet has reloaded its network configuration and has an empty vault.
    expect(left).toEqual({
      names: expect.arrayContaining(["explorer-api"]),
      databases: ["mobilecoin-vault", "of another page"],
    });
    expect(left.names).not.toContain("mobilecoin-wallet account");
  });

  test("contacts only its own server and the network's services", async () => {
    const { hostname } = new URL(apps.wallet);
    expect([...asked].filter((origin) => new URL(origin).hostname !== hostname)).toEqual([]);

    let requests = 0;
    const stranger = createServer((_, response) => {
      requests++;
      response.writeHead(200, { "access-control-allow-origin": "*" }).end();
    });
    await new Promise<void>((resolve) => stranger.listen(0, "127.0.0.1", resolve));
    const url = `http://127.0.0.1:${(stranger.address() as AddressInfo).port}/`;
    const ask = (address: string) =>
      fetch(address).then(
        () => "answered",
        () => "blocked",
      );
    const workers = alice.workers();
    expect(workers).not.toEqual([]);
    const answers = [alice.evaluate(ask, url), ...workers.map((worker) => worker.evaluate(ask, url))];
    expect(new Set(await Promise.all(answers))).toEqual(new Set(["blocked"]));
    expect(requests).toBe(0);
    stranger.close();
  });
});
