import { bytesToHex } from "@mobilecoin-ts/crypto";
import { commandDevnet, devnetStatus, type NetworkCommand } from "@mobilecoin-ts/devnet";
import type * as Api from "@mobilecoin-ts/explorer-api/types";
import { localNetwork } from "@mobilecoin-ts/sdk";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { findChromium } from "../../../scripts/find-program.ts";
import { RunningApps } from "../../testkit/apps/running-apps.ts";
import { pasteInto } from "../../testkit/browser/typing.ts";
import { TourPage } from "./tour-page.ts";

const ALL_DONE = "done done done done done done";
const chromiumPath = findChromium();

describe.skipIf(chromiumPath === undefined)("the devnet's tour", () => {
  let apps: RunningApps;
  let tour: TourPage;
  let firstCount: bigint;
  const command = (sent: NetworkCommand) => commandDevnet(apps.dataDir, sent);
  const readNodes = () => devnetStatus(apps.dataDir);
  const countBlocks = async () =>
    (await readNodes()).reduce((most, { blockCount = 0n }) => (blockCount > most ? blockCount : most), 0n);

  beforeAll(async () => {
    apps = await RunningApps.start(chromiumPath ?? "", ["--nodes", "3"]);
    firstCount = await countBlocks();
    tour = await TourPage.open(await apps.newVisitor(), apps.wallet);
  });
  afterAll(() => apps[Symbol.asyncDispose]());

  test("creates no block when it opens", async () => {
    expect(await tour.readBalances()).toEqual(["0 MOB", "0 MOB"]);
    expect(await tour.readStates()).not.toMatch(/done|waiting/);
    expect(await countBlocks()).toBe(firstCount);
  });

  test("explains its terms before the first payment", async () => {
    expect(await tour.step("ledger").locator("dfn").textContent()).toBe("ring");
    expect(await tour.step("validators").locator("dfn").textContent()).toBe("key image");
  });

  test("shows the faucet only after its link is followed", async () => {
    const { page } = tour;
    const address = page.getByLabel("Address");
    expect(await address.isVisible()).toBe(false);
    await page.getByRole("link", { name: "Faucet" }).click();
    await address.and(page.locator(":focus")).waitFor();
    await page.getByRole("link", { name: "Close" }).click();
    await address.waitFor({ state: "hidden" });
  });

  test("ends with links to both guides and the wallet", async () => {
    const links = tour.page.getByRole("region", { name: "What to do next" }).getByRole("link");
    const urls = await links.evaluateAll((all: HTMLAnchorElement[]) => all.map(({ href }) => href));
    const pages = await Promise.all(urls.map(async (url) => (await fetch(url)).text()));
    expect(pages).toEqual([
      expect.stringContaining("<title>Tutorial: build a wallet"),
      expect.stringContaining('<script type="module"'),
      expect.stringContaining("<title>Run Fog"),
    ]);
  });

  test.each([
    [1n, ["87.4996 MOB", "12.5 MOB"]],
    [2n, ["74.9992 MOB", "25 MOB"]],
  ])("shows the ledger's values for payment %d", async (position, balances) => {
    await tour.pay();
    expect(await tour.readStates()).toBe(ALL_DONE);
    expect(await tour.readBalances()).toEqual(balances);

    // The faucet's block precedes the first payment.
    const index = firstCount + position;
    expect(await countBlocks()).toBe(index + 1n);
    const block: Api.Block = await (await fetch(new URL(`/api/v1/blocks/${index}`, apps.wallet))).json();
    const shown = tour.step("block");
    expect(await shown.getByRole("heading").textContent()).toBe(`Block ${index}`);
    await shown.getByText("Signed by 3 of 3 validators").waitFor();
    expect(block.keyImages).toEqual([await tour.readHex("validators", "Key image")]);
    expect(block.outputs).toContainEqual(
      expect.objectContaining({
        targetKey: await tour.readHex("block", "one-time key"),
        maskedAmount: expect.objectContaining({ value: await shown.locator("code").last().textContent() }),
        fogHint: await tour.readHex("ingest", "Fog hint"),
      }),
    );

    const { trust } = await localNetwork({ url: apps.wallet });
    const enclaves = {
      report: trust.fogIngest,
      ledger: trust.fogLedger,
      validators: trust.consensus,
      view: trust.fogView,
    };
    for (const [step, identities] of Object.entries(enclaves)) {
      const trusted = identities.map((identity) => "mrEnclave" in identity && bytesToHex(identity.mrEnclave));
      expect(trusted).toContain(await tour.readHex(step, "Attested enclave"));
      expect(await tour.step(step).textContent()).toMatch(/at \d+\.\d\d\ss.*[1-9]\d*\.\d KB/);
    }
  });

  test.each([
    ["block", "one-time key", "Open in the explorer", "One-time key"],
    ["block", "masked value", "masked value", "Masked value"],
    ["validators", "Key image", "Key image", "1"],
    ["validators", "Attested enclave", "Attested enclave", "Measurement"],
    ["ingest", "Fog hint", "Fog hint", "Fog hint"],
  ])("links the %s step's %s to its row, and Back keeps the payment", async (step, name, link, term) => {
    const { page } = tour;
    const value = (await tour.readHex(step, name)) ?? "";
    const before = await page.locator(".stage").textContent();
    await tour.step(step).getByRole("link", { name: link }).click();
    const row = page.locator(".datum[data-marked]");
    expect(await row.locator("dt").textContent()).toBe(term);
    expect(await row.locator("dd").textContent()).toContain(value.slice(0, 8));
    await page.waitForFunction(() => {
      const box = document.querySelector(".datum[data-marked]")?.getBoundingClientRect();
      return box !== undefined && box.top >= 0 && box.bottom <= innerHeight;
    });

    await page.goBack();
    await tour.readBalances();
    expect(await page.locator(".stage").textContent()).toBe(before);
  });

  test.each([
    ["block", "one-time key"],
    ["validators", "Key image"],
  ])("copies the %s step's whole %s, which the explorer finds", async (step, name) => {
    const { page } = tour;
    await page.context().grantPermissions(["clipboard-read", "clipboard-write"]);
    await page.bringToFront();
    await tour.step(step).getByRole("button", { name }).click();
    const copied = await page.evaluate(() => navigator.clipboard.readText());
    expect(copied).toBe(await tour.readHex(step, name));

    await using explorer = await page.context().newPage();
    // Without the route, the page would redirect, which moves the focus.
    await explorer.goto(new URL("/explorer/#/blocks", apps.wallet).href);
    await pasteInto(explorer.getByRole("searchbox"), copied);
    await explorer.keyboard.press("Enter");
    expect(await explorer.locator(".datum[data-marked] code").textContent()).toBe(copied);
  });

  test("waits for a stopped ingest, also across a reload, and shows Bob nothing until it returns", async () => {
    await command({ command: "fail-fog", fault: "ingest-outage" });
    await tour.button.click();
    await tour.step("ingest").getByText("Waiting for Fog ingest").waitFor();
    expect(await tour.readStates()).toBe("done done done done waiting idle");
    expect(await tour.phone("Bob").getByText("Received").count()).toBe(2);
    await tour.page.reload();
    await tour.step("ingest").getByText("Waiting for Fog ingest").waitFor();
    await command({ command: "heal" });
    await tour.phone("Alice").getByText("Paid").nth(2).waitFor();
    expect(await tour.finish()).toBe("37.5 MOB");
    expect(await tour.phone("Bob").getByText("Received").count()).toBe(3);
    expect(await tour.readStates()).toBe(ALL_DONE);
  });

  test("pays with one validator stopped, and waits with two", async () => {
    const [first = "", second = ""] = (await readNodes()).map(({ name }) => name);
    await command({ command: "stop-node", node: first });
    expect(await tour.pay()).toBe("50 MOB");
    await tour.step("block").getByText("Signed by 2 of 3 validators").waitFor();

    await command({ command: "stop-node", node: second });
    await tour.button.click();
    await tour.step("block").getByText("Waiting for the validators to agree").waitFor();
    expect(await tour.readStates()).toBe("done done done waiting idle idle");
    await command({ command: "start-node", node: second });
    expect(await tour.finish()).toBe("62.5 MOB");
    expect(await tour.readStates()).toBe(ALL_DONE);
  });
});
