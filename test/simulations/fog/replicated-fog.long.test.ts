import { mkdtempDisposableSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { AccountKey } from "@mobilecoin-ts/account";
import { Devnet, devnetAccount, type FogConnection } from "@mobilecoin-ts/devnet";
import { PHONE_SDKS, StrictPhone } from "@mobilecoin-ts/fog/testing";
import { createIdempotencyKey, openWallet } from "@mobilecoin-ts/sdk";
import { expect, test } from "vitest";
import { fogAccessOf } from "../../../packages/devnet/src/fog/fog-access.ts";
import { startReplicatedFog } from "./replicated-fog.ts";

test("no sync fails during a rolling restart, or while the open range is closed and the next one is added", async () => {
  await using resources = new AsyncDisposableStack();
  const dataDir = resources.use(mkdtempDisposableSync(join(tmpdir(), "replicated-fog-"))).path;
  const devnet = await Devnet.start(dataDir, { topology: "single", fog: true, anyPorts: true });
  resources.defer(() => devnet.close());
  const account = AccountKey.random().withFog(devnet.fog!.info);
  await using payer = await openWallet({ account: devnetAccount(0), network: devnet.ledger });
  /** The block of each payment. Every payment has the value 1. */
  const paidAt: bigint[] = [];
  async function payUntil(blockCount: bigint): Promise<void> {
    while (devnet.store.blockCount() < blockCount) {
      const payment = await payer.pay(
        { to: account.defaultSubaddress, amount: 1n },
        { idempotencyKey: createIdempotencyKey() },
      );
      paidAt.push(await payment.confirmed({ pollInterval: 10 }));
    }
  }
  await payUntil(5n);

  const failures: string[] = [];
  const fog = resources.use(
    await startReplicatedFog(devnet, dataDir, (error) => failures.push(`${error}`), ["0-3", "3-"]),
  );
  const claims: { readonly blockCount: bigint; readonly balance: bigint }[] = [];
  /** Syncs a new wallet and new phones, and returns the lowest of their block counts. */
  async function sync(connection: FogConnection): Promise<number> {
    await using wallet = await openWallet({ account, network: fogAccessOf(connection, devnet.ledger) });
    const results = await Promise.all([
      wallet
        .sync()
        .then((snapshot) => ({ blockCount: snapshot.blockCount, balance: snapshot.balance().total })),
      ...PHONE_SDKS.map((sdk) => new StrictPhone(account, sdk).sync(connection)),
    ]);
    claims.push(...results);
    return Math.min(...results.map(({ blockCount }) => Number(blockCount)));
  }
  const recordFailure = (error: unknown) => failures.push(`${error}`);
  let routers = [await fog.addRouters()];
  const syncEverywhere = () =>
    Promise.all(routers.map((connection) => sync(connection).catch(recordFailure)));
  const installed = PHONE_SDKS.map((sdk) => new StrictPhone(account, sdk));
  /** Keeps the installed phones syncing, so that queries also arrive while stores stop and load. */
  async function syncDuring(...changes: Promise<unknown>[]): Promise<void> {
    let isChanging = true;
    const change = Promise.all(changes).finally(() => {
      isChanging = false;
    });
    const loops = installed.map(async (phone) => {
      while (isChanging) {
        for (const connection of routers)
          await phone.sync(connection).then((claim) => claims.push(claim), recordFailure);
      }
    });
    await Promise.all([change, ...loops]);
  }
  await expect.poll(() => sync(routers[0]!)).toBe(5);

  await syncDuring(fog.rollOut(["0-3", "3-"], syncEverywhere), payUntil(8n));
  expect(failures).toEqual([]);

  // The new routers start while a replica is stopped, and then see replicas that disagree about the end of their range.
  await syncDuring(fog.addRange("12-"));
  let newRouters: Promise<unknown> | undefined;
  await syncDuring(
    fog.rollOut(["0-3", "3-12"], () => {
      newRouters ??= fog.addRouters().then((connection) => routers.push(connection));
      return newRouters.then(syncEverywhere);
    }),
    payUntil(10n),
  );
  routers = routers.slice(1);
  await syncDuring(payUntil(15n));
  await expect.poll(() => sync(routers[0]!)).toBe(15);

  expect([...failures, ...(await fog.failedCalls())]).toEqual([]);
  const countPayments = (blockCount: bigint) => BigInt(paidAt.filter((block) => block < blockCount).length);
  expect(claims.filter(({ blockCount, balance }) => balance !== countPayments(blockCount))).toEqual([]);
  // A response that leaves out a range would be consistent, but it would take wallets back in time.
  expect(claims.filter(({ blockCount }) => blockCount < 5n)).toEqual([]);
});
