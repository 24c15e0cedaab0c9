import { AccountKey } from "@mobilecoin-ts/account";
import { expect, inject, test, vi } from "vitest";
import { FEE, MOB, walletOf } from "../testing/people.ts";
import { Instruction } from "./commands.ts";
import { deviceWallet, restore } from "./testing/device-wallet.ts";
import type { SimulatedLedgerDevice } from "./testing/index.ts";

/** The full-size run interrupts a payment at every exchange, and the sample at the first and the last one. */
const isFullSize = inject("isFullSize");

type Interrupt = (device: SimulatedLedgerDevice, controller: AbortController) => unknown;

const INTERRUPTIONS: readonly [string, Interrupt, object][] = [
  ["unplugging", (device) => device.unplug(), { code: "DeviceNotConnected", retryable: true }],
  ["locking", (device) => Object.assign(device, { isLocked: true }), { code: "DeviceLocked" }],
  [
    "opening another app",
    (device) => device.openApp("Bitcoin"),
    // The switch breaks the connection. If the signer has only just started, it reconnects and finds the other app.
    { code: expect.stringMatching(/^Device(NotConnected|WrongApp)$/) },
  ],
  ["an abort", (_, controller) => controller.abort(), { name: "AbortError" }],
];

test.each(INTERRUPTIONS)(
  "%s at any exchange leaves nothing sent or reserved",
  async (_, interrupt, error) => {
    const funds = 1000n * MOB;
    const { account, ledger, device, wallet, hooks, statuses } = await deviceWallet([funds]);
    const bob = AccountKey.random();
    const toBob = { to: bob.defaultSubaddress, amount: MOB };
    const instructions: number[] = [];
    hooks.beforeExchange = (apdu) => instructions.push(apdu[1]!);
    await (await wallet.pay(toBob)).confirmed();
    // The payment no longer needs the device once the last response of the signature has arrived.
    const count = instructions.lastIndexOf(Instruction.ringResponse) + 1;
    expect(count).toBeGreaterThan(50);

    // The expected amounts come from counting the orders, and not from the wallet's records.
    let orders = 1n;
    const remaining = () => funds - orders * (MOB + FEE);
    for (let at = 0; at < count; at += isFullSize ? 1 : count - 1) {
      await wallet.sync();
      const controller = new AbortController();
      let exchanges = 0;
      hooks.beforeExchange = () => exchanges++ === at && interrupt(device, controller);
      device.screens.length = 0;
      await device.idle(5);
      const options = { idempotencyKey: `order ${at}` };
      await expect(wallet.pay(toBob, { ...options, signal: controller.signal })).rejects.toMatchObject(error);
      expect(ledger.proposed).toHaveLength(Number(orders));
      expect(wallet.openPayments).toEqual([]);
      expect(wallet.snapshot.balance()).toEqual({
        total: remaining(),
        spendable: remaining(),
        unverified: 0n,
      });
      await vi.waitUntil(() => statuses.at(-1)?.kind === "idle", { timeout: 30_000, interval: 1 });
      expect(device.screens).not.toContain("Transaction Complete");
      restore(device);
      // The wallet has only one output, so the retry needs the same input.
      await (await wallet.pay(toBob, options)).confirmed();
      orders++;
    }

    // These wallets scan the ledger with their own spend keys, so they depend on neither the signer nor its key images.
    await using owner = await walletOf(account, ledger);
    await using payee = await walletOf(bob, ledger);
    expect((await owner.sync()).balance().total).toBe(remaining());
    expect((await payee.sync()).balance().total).toBe(orders * MOB);
  },
);
