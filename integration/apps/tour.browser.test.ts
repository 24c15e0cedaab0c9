import { existsSync } from "node:fs";
import { bytesToHex } from "@mobilecoin-ts/crypto";
import { commandDevnet, devnetStatus, type NetworkCommand } from "@mobilecoin-ts/devnet";
import type * as Api from "@mobilecoin-ts/explorer-api/types";
import { localNetwork } from "@mobilecoin-ts/sdk";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { findChromium } from "../../scripts/find-program.ts";
import { RunningApps } from "../../testkit/apps/running-apps.ts";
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

  test("ends with guides that exist, and a link to the wallet", async () => {
    const next = tour.page.getByRole("region", { name: "What to do next" });
    const guides = await next.locator("li code").allTextContents();
    expect(guides).toHaveLength(2);
    expect(guides.filter((path) => !existsSync(new URL(`../../${path}`, import.meta.url)))).toEqual([]);
    expect(await next.getByRole("link").getAttribute("href")).toBe("/wallet/");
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
    expect(await shown.getByRole("link").getAttribute("href")).toBe(`/explorer/#/blocks/${index}`);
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

  test("waits for a stopped ingest, and shows Bob nothing until it returns", async () => {
    await command({ command: "fail-fog", fault: "ingest-outage" });
    await tour.button.click();
    await tour.step("ingest").getByText("Waiting for Fog ingest").waitFor();
    expect(await tour.readStates()).toBe("done done done done waiting idle");
    expect(await tour.phone("Bob").getByText("Received").count()).toBe(2);
    await command({ command: "heal" });
    expect(await tour.finish()).toBe("37.5 MOB");
    expect(await tour.phone("Bob").getByText("Received").count()).toBe(3);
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
