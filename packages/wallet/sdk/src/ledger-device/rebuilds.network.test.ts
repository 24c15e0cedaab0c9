import { AccountKey } from "@mobilecoin-ts/account";
import { expect, test, vi } from "vitest";
import { FEE, MOB } from "../testing/people.ts";
import { deviceWallet, restore } from "./testing/device-wallet.ts";

const toBob = { to: AccountKey.random().defaultSubaddress, amount: MOB };
const quickly = { pollInterval: 1, resubmitInterval: 1 };
const key = { idempotencyKey: "order", ...quickly };

type Setup = Awaited<ReturnType<typeof deviceWallet>>;

const failures: readonly [string, (setup: Setup) => unknown][] = [
  ["DeviceRejected", ({ device }) => Object.assign(device.answers, { transaction: "reject" })],
  ["DeviceLocked", ({ device }) => Object.assign(device, { isLocked: true })],
  ["DeviceNotConnected", ({ device }) => device.unplug()],
];

/** Raises the fee and runs `fail` when the next transaction is proposed. The node gives `response`. */
function raiseFee(setup: Setup, fail: (setup: Setup) => unknown, response: "rejected" | "lost" | "accepted") {
  const { ledger } = setup;
  const propose = ledger.propose.bind(ledger);
  return vi.spyOn(ledger, "propose").mockImplementationOnce(async (tx) => {
    ledger.fates.push("forgotten");
    const accepted = await propose(tx);
    ledger.minimumFees = new Map([[0n, 2n * FEE]]);
    fail(setup);
    if (response === "lost") throw new Error("the response was lost");
    return response === "accepted" ? accepted : propose(tx);
  });
}

test("one rejection stops the prompts for an accepted payment's replacement, until a retry", async () => {
  const setup = await deviceWallet();
  const { ledger, device, wallet } = setup;
  ledger.validates = false;
  raiseFee(setup, failures[0]![1], "accepted");
  const payment = await wallet.pay(toBob, key);
  // The third proposal follows the failed rebuild, and a fourth would follow another rebuild.
  await vi.waitUntil(() => ledger.proposed.length >= 4, { timeout: 60_000 });
  expect(device.prompts).toEqual(["sync", "transaction", "transaction"]);
  expect((await wallet.payment("order"))?.status.state).toBe("underWay");

  device.answers.transaction = "approve";
  await wallet.pay(toBob, key);
  await payment.confirmed(quickly);
  expect(payment.fee).toBe(2n * FEE);
}, 90_000);

test.each(failures)(
  "a rebuild that fails with %s after a lost response has an unknown outcome",
  async (code, fail) => {
    const setup = await deviceWallet();
    const { ledger, device, wallet } = setup;
    ledger.validates = false;
    raiseFee(setup, fail, "lost");
    await expect(wallet.pay(toBob, key)).rejects.toMatchObject({ code: "OutcomeUnknown", cause: { code } });
    expect((await wallet.payment("order"))?.status.state).toBe("underWay");

    restore(device);
    await wallet.pay(toBob, key);
    expect((await wallet.sync()).balance().total).toBe(9n * MOB - 2n * FEE);
  },
);

test.each(failures)(
  "a payment without a key reserves nothing if its rebuild fails with %s",
  async (code, fail) => {
    const setup = await deviceWallet();
    const { ledger, device, wallet } = setup;
    ledger.validates = false;
    raiseFee(setup, fail, "rejected");
    const error = { code: "OutcomeUnknown", retryable: false, cause: { code } };
    await expect(wallet.pay(toBob, quickly)).rejects.toMatchObject(error);
    expect(wallet.snapshot.balance().spendable).toBe(10n * MOB);
    const { id, status } = wallet.openPayments[0]!;
    expect(status.state).toBe("refused");

    restore(device);
    await (await wallet.pay(toBob, { idempotencyKey: id, ...quickly })).confirmed(quickly);
    expect((await wallet.sync()).balance().total).toBe(9n * MOB - 2n * FEE);
  },
);
