import { createClient } from "@connectrpc/connect";
import { AccountKey, generateMnemonic } from "@mobilecoin-ts/account";
import { PHONE_SDKS, StrictPhone } from "@mobilecoin-ts/fog/testing";
import { grpcTransport, startServer } from "@mobilecoin-ts/service";
import { ServiceUri } from "@mobilecoin-ts/wire";
import { type BalanceCheckResponse, RemoteWalletApi } from "@mobilecoin-ts/wire/gen/remote_wallet_pb";
import { expect, test } from "vitest";
import { RemoteWalletService } from "../../../apps/cli/src/commands/compatibility/remote-wallet/remote-wallet-service.ts";
import { ACCOUNT_COUNT, BALANCES, BLOCKS, type ScenarioStep, STEPS } from "./balance-scenario.ts";
import { TestFog } from "./test-fog.ts";

const mnemonic = generateMnemonic();
const fogUri = "insecure-fog://localhost/";
/** The block whose ingress key is lost. */
const LOST_BLOCK = 11;

test("wallets report the correct balance for their block count despite Fog disruptions", async () => {
  const accounts = Array.from({ length: ACCOUNT_COUNT }, (_, i) => AccountKey.fromMnemonic(mnemonic, i));
  await using fog = await TestFog.start(accounts);
  const service = new RemoteWalletService(() => fog.connect());
  await using server = await startServer({
    listen: new ServiceUri("remoteWallet", "insecure-remote-wallet://127.0.0.1:0/"),
    routes: service.routes,
  });
  using transport = grpcTransport(server.uri);
  // Drive the wallets as an external test harness would.
  const wallets = createClient(RemoteWalletApi, transport);

  /** Polls until the wallet reaches the step's final block count. Every intermediate response must be correct. */
  const settle = async (step: ScenarioStep, account: number, first: BalanceCheckResponse) => {
    for (
      let response = first;
      ;
      response = await wallets.followupBalanceCheck({ clientId: first.clientId })
    ) {
      const blockCount = Number(response.blockCount);
      const place = `${step.name}, account ${account}, at ${blockCount} blocks`;
      expect(step.accept, place).toContain(blockCount);
      expect(response.balance, place).toBe(BALANCES[blockCount]![account]);
      if (step.final.includes(blockCount)) return;
    }
  };

  await using connection = fog.connect();
  const openPhones = () =>
    accounts.flatMap((key, account) =>
      PHONE_SDKS.map((sdk) => ({ account, phone: new StrictPhone(key, sdk) })),
    );
  const phones = openPhones();
  const settlePhone = async (step: ScenarioStep, { account, phone }: (typeof phones)[number]) => {
    const final = Math.min(...step.final);
    for (let blockCount = -1; blockCount < final;) {
      const synced = await phone.sync(connection);
      blockCount = Number(synced.blockCount);
      // The Android SDK does not scan missed blocks (docs/sdk/phone-sdks.md#known-bugs).
      const missed = phone.sdk === "android" && blockCount > LOST_BLOCK ? BLOCKS[LOST_BLOCK]!.credits : [];
      const hidden = missed.reduce((sum, [owner, value]) => (owner === account ? sum + value : sum), 0n);
      const place = `${step.name}, ${phone.sdk} account ${account}, at ${blockCount} blocks`;
      expect(synced.balance + hidden, place).toBe(BALANCES[blockCount]![account]);
    }
  };

  const opened: { readonly account: number; readonly clientId: number }[] = [];
  for (const step of STEPS) {
    await step.before?.(fog);
    for (const account of accounts.keys()) {
      const first = await wallets.freshBalanceCheck({ mnemonic, accountIndex: account, fogUri });
      await settle(step, account, first);
      opened.push({ account, clientId: first.clientId });
    }
    const followUp = async ({ account, clientId }: (typeof opened)[number]) =>
      settle(step, account, await wallets.followupBalanceCheck({ clientId }));
    await Promise.all(opened.map(followUp));
    for (const phone of phones) await settlePhone(step, phone);
    if (step.scanning !== undefined) await expect.poll(() => fog.scanning).toEqual(step.scanning);
  }
  for (const phone of openPhones()) await settlePhone(STEPS.at(-1)!, phone);
  await service.close();
});
