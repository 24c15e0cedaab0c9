import { responses } from "@mobilecoin-ts/explorer-api/schemas";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { messages as activityMessages } from "../../../apps/wallet/src/activity/messages.ts";
import { messages as gifts } from "../../../apps/wallet/src/pay/gifts/messages.ts";
import { type ServedApps, serveApps } from "../../testkit/apps/running-apps.ts";
import { byRole, Screen, withText } from "../../testkit/apps/screen.ts";
import { WalletPage } from "../../testkit/apps/wallet-page.ts";
import type { Engine } from "../../testkit/browser/driver.ts";

export interface EngineChoice {
  readonly name: string;
  /** The environment variables that name the engine's programs. */
  readonly needs: string;
  /** Starts the engine. It is not a function if the engine is not installed. */
  readonly start: (() => Promise<Engine>) | "" | undefined;
}

const { sent, received, giftCreated, giftClaimed, giftReceived } = activityMessages.categories;

/** Waits for Home to show a balance, and checks that it shows no theft alarm and exactly these rows, newest first. */
async function expectHome(wallet: WalletPage, balance: string, rows: readonly string[]): Promise<void> {
  const view = await wallet.home(
    `a balance of ${balance} MOB and ${rows.length} rows`,
    ({ balances, activity }) => balances.MOB === balance && activity.length >= rows.length,
  );
  // Only the device that sent a payment knows the recipient's address.
  const label = (title: string) => (title.startsWith(activityMessages.sentTo("")) ? sent : title);
  expect(view.activity.map(({ title, amount }) => `${label(title)} ${amount}`)).toEqual(rows);
  expect(view.hasAlarm).toBe(false);
}

/** Defines the web wallet's main journeys in each engine. The first available engine starts a devnet that all of them share. */
export function describeJourneys(engines: readonly EngineChoice[]): void {
  let serving: Promise<ServedApps> | undefined;
  afterAll(async () => (await serving)?.[Symbol.asyncDispose]());
  const serve = () => {
    serving ??= serveApps();
    return serving;
  };
  describe.each(engines)("the web wallet's main journeys in $name", (engine) =>
    defineJourneys(engine, serve),
  );
}

function defineJourneys({ name, needs, start }: EngineChoice, serve: () => Promise<ServedApps>): void {
  if (!start) {
    test.skip(`no ${name} found (set ${needs})`, () => {});
    return;
  }
  let engine: Engine;
  let url: string;
  let alice: WalletPage;
  let bob: WalletPage;
  let bobsAddress: string;
  const afterFunding = [`${received} +100`];
  const afterPayment = [`${sent} -12.5`, ...afterFunding];
  const afterGift = [`${giftCreated} -5`, ...afterPayment];
  const afterClaim = [`${giftClaimed} 5`, ...afterGift];
  const openDevice = async (link = url) => WalletPage.open(await engine.newDevice(), link);

  beforeAll(async () => {
    url = (await serve()).wallet;
    engine = await start();
  });
  afterAll(() => engine?.[Symbol.asyncDispose]());

  test("creates a wallet and gets test funds", async () => {
    alice = await openDevice();
    await alice.create();
    await alice.getTestFunds();
    await expectHome(alice, "100", afterFunding);
  });

  test("sends a payment that a second user receives", async () => {
    bob = await openDevice();
    await bob.create();
    bobsAddress = await bob.address();
    await alice.send(bobsAddress, "12.5");
    await expectHome(alice, "87.4996", afterPayment);
    await alice.screen.find(withText(".row-title", activityMessages.sentTo(bobsAddress.slice(0, 4))));
    await expectHome(bob, "12.5", [`${received} +12.5`]);
  });

  test.for(["output", "key image"])("the explorer scrolls to the %s that a search finds", async (kind) => {
    const { explorer } = await serve();
    const response = await fetch(new URL("/api/v1/blocks/1", explorer));
    const { outputs, keyImages } = responses.block.parse(await response.json());
    const key = kind === "output" ? outputs.at(-1)?.publicKey : keyImages[0];
    const screen = new Screen(await engine.newDevice());
    await screen.driver.goto(`${explorer}#/blocks`);
    await screen.find({ css: "main" });
    await screen.driver.evaluate((hash) => location.assign(hash), `#/search?q=${key}`);
    const isInView = () => {
      const top = document.querySelector("[data-marked]")?.getBoundingClientRect().top ?? -1;
      return scrollY > 0 && top >= 0 && top < innerHeight;
    };
    await screen.until("the result to be in view", () => screen.driver.evaluate(isInView, null));
  });

  test("keeps its state across a reload, and across locking", async () => {
    await alice.screen.driver.reload();
    await alice.unlock();
    await expectHome(alice, "87.4996", afterPayment);
    await alice.lock();
    expect((await alice.view()).balances).toEqual({});
    await alice.unlock();
    await expectHome(alice, "87.4996", afterPayment);
  });

  test("gives a gift link to a new user, who sees the gift before creating a wallet", async () => {
    await alice.reviewGift("5");
    await alice.confirm();
    const { link } = await alice.shareGift();
    await expectHome(alice, "82.4992", afterGift);

    const carol = await openDevice(link);
    await carol.screen.find(withText("main", "5 MOB"));
    await carol.screen.click(byRole("button", gifts.createWallet));
    await carol.create();
    await carol.screen.click(byRole("button", gifts.claimGift));
    await carol.waitForStatus("confirmed");
    await expectHome(carol, "4.9996", [`${giftReceived} +5`]);
    await expectHome(alice, "82.4992", afterClaim);
  });

  test("restores a wallet from its recovery phrase, and reports that device's payment on the first one", async () => {
    const phrase = await alice.phrase();
    const restored = await openDevice();
    await restored.restore(phrase);
    await expectHome(restored, "82.4992", afterClaim);
    await restored.send(bobsAddress, "2");
    await expectHome(restored, "80.4988", [`${sent} -2`, ...afterClaim]);
    await alice.home("the theft alarm", ({ hasAlarm }) => hasAlarm);

    await restored.reviewGift("7");
    await restored.confirm();
    await restored.shareGift();
    await alice.go("/settings/devices");
    await alice.screen.find(withText("main", "7 MOB"));
  });
}
