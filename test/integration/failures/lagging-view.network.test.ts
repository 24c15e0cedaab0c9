import { mkdtempDisposable } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { AccountKey } from "@mobilecoin-ts/account";
import { Devnet, devnetAccount } from "@mobilecoin-ts/devnet";
import { StrictPhone } from "@mobilecoin-ts/fog/testing";
import { createIdempotencyKey, openWallet } from "@mobilecoin-ts/sdk";
import { expect, test } from "vitest";
import { fogUrisOf, openFog, readFogTrust } from "../../../packages/devnet/src/fog/fog-access.ts";
import { mobilecoinHere } from "../../testkit/cli/mobilecoin.ts";
import { AlertObserver, hasPromtool } from "../../testkit/monitoring/observer.ts";

/** One block more than the alert tolerates. */
const LAG = 6;

test.skipIf(!hasPromtool())(
  "a lagging Fog view raises an alert, is named by doctor and catches up",
  async () => {
    await using directory = await mkdtempDisposable(join(tmpdir(), "lagging-view-"));
    await using devnet = await Devnet.start(directory.path, {
      topology: "dense1",
      fog: true,
      anyPorts: true,
    });
    const fog = devnet.fog!;
    const { app, fogView, fogIngest } = devnet.plan.services!;
    const { adminPort } = devnet.plan.nodes[0]!;
    const alerts = new AlertObserver([
      { job: "consensus", url: `http://127.0.0.1:${adminPort}/metrics` },
      { job: "fog-view", url: `${app}/metrics/fog-view` },
    ]);
    const doctor = async (...words: string[]) =>
      (await mobilecoinHere(["doctor", "--network", app, "--timeout", "60", ...words])).out;
    await using wallet = await openWallet({ account: devnetAccount(0), network: devnet.ledger });
    const account = AccountKey.random().withFog(fog.info);
    const phone = new StrictPhone(account);
    await using connection = openFog(
      fogUrisOf(devnet.plan.services!),
      await readFogTrust(directory.path),
      "",
    );
    const addBlocks = async (count: number) => {
      for (let i = 0; i < count; i++) {
        const payment = await wallet.pay(
          { to: account.defaultSubaddress, amount: 1n },
          { idempotencyKey: createIdempotencyKey() },
        );
        await payment.confirmed({ pollInterval: 20 });
      }
    };

    expect(await doctor()).toMatch(/^No problem found\. Checked: .*-mc:.*-fog-view:.*-fog-ledger:.*-fog:/);
    expect(await alerts.firingAfter(5)).toEqual([]);

    await fog.fail("view-behind");
    await addBlocks(1);
    expect(await doctor()).toMatch(/^No problem found\./);
    await addBlocks(LAG - 1);
    expect(await alerts.firingAfter(5)).toEqual(["ViewIsStuck"]);
    expect((await doctor()).match(/^problem: .*/gm)).toEqual([
      expect.stringContaining(
        `insecure-fog-view://${new URL(fogView).host}/: Fog view is ${LAG} blocks behind`,
      ),
    ]);
    expect(
      await doctor(
        `insecure-fog-ingest://${new URL(fogIngest).host}/`,
        `insecure-mca://127.0.0.1:${adminPort}/`,
      ),
    ).toContain(`Fog ingest is ${LAG} blocks behind`);
    expect(await phone.sync(connection)).toEqual({
      blockCount: devnet.store.blockCount() - BigInt(LAG),
      balance: 0n,
    });

    await fog.heal();
    await expect.poll(() => phone.sync(connection)).toMatchObject({ balance: BigInt(LAG) });
    await expect.poll(() => doctor()).toMatch(/^No problem found\./);
    expect(await alerts.firingAfter(1)).toEqual([]);

    await fog.fail("wrong-measurement");
    expect(await doctor()).toMatch(/the enclave behind the report is not trusted: .*MRENCLAVE/);
  },
);
