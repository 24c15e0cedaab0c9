import { generateMnemonic } from "@mobilecoin-ts/account";
import { localNetwork, openWallet } from "@mobilecoin-ts/sdk";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { findChromium } from "../../../scripts/find-program.ts";
import { RunningApps } from "../../testkit/apps/running-apps.ts";
import { byRole } from "../../testkit/apps/screen.ts";
import { WalletPage } from "../../testkit/apps/wallet-page.ts";
import { chromiumDriver } from "../../testkit/browser/chromium.ts";
import { mobilecoin } from "../../testkit/cli/mobilecoin.ts";

const FLAGS = ["--phone", "--phone-port", "0", "--fog-token-secret", "07".repeat(32)];
const chromiumPath = findChromium();

describe.skipIf(chromiumPath === undefined)("a devnet whose Fog service requires credentials", () => {
  let apps: RunningApps;
  beforeAll(async () => {
    apps = await RunningApps.start(chromiumPath ?? "", FLAGS);
  });
  afterAll(() => apps[Symbol.asyncDispose]());

  test("serves a web wallet that receives and pays", async () => {
    await using page = await (await apps.newVisitor()).newPage();
    const wallet = await WalletPage.open(chromiumDriver(page), apps.wallet);
    await wallet.create();
    await wallet.getTestFunds();
    await using payee = await openWallet({
      network: await localNetwork({ url: apps.wallet }),
      account: generateMnemonic(),
    });
    await wallet.review(String(payee.address), "12.5");
    await wallet.confirm();
    await wallet.go("/");
    await wallet.screen.find(byRole("link", /12\.5/));
  });

  test("works with the command line, through its data directory and through its URL", async () => {
    const local = ["--data-dir", apps.dataDir];
    const remote = ["--data-dir", `${apps.dataDir}-remote`, "--network", new URL(apps.wallet).origin];
    for (const [i, flags] of [local, remote].entries()) {
      const payment = ["send", "--from", "fog-0", "--to", "fog-1", "--amount", `${i + 1}`];
      expect(await mobilecoin([...payment, ...flags])).toMatchObject({
        status: 0,
        err: expect.stringMatching(/^note: if this command is interrupted.*\n$/),
      });
    }
  });

  test("rejects an app without credentials", async () => {
    const network = await localNetwork({ url: apps.wallet });
    await using app = await openWallet({ network, account: generateMnemonic() });
    await expect(app.sync()).rejects.toMatchObject({ code: "Unauthenticated" });
  });
});
