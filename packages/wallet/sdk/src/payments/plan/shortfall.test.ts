import { AccountKey } from "@mobilecoin-ts/account";
import { expect, test, vi } from "vitest";
import { ledgerOfStrangers, MOB, walletOf } from "../../testing/people.ts";
import { openWallet } from "../../wallet/open-wallet.ts";

const account = AccountKey.random();
const invoice = { to: AccountKey.random().defaultSubaddress, amount: MOB };
const key = { idempotencyKey: "invoice" };

test.each(["a node", "the application"])("reports the lag if %s knows of more blocks", async (witness) => {
  const ledger = ledgerOfStrangers();
  const state = await ledger.networkState();
  let blockCount = 4n;
  const network = Object.assign(ledger, { heights: async () => state });
  if (witness === "a node") network.networkState = async () => ({ ...state, blockCount });
  const knownBlockCount = () => (witness === "a node" ? 0n : blockCount);
  await using wallet = await openWallet({ account, network, knownBlockCount });
  const data = { blocksBehind: 3n };
  for (const spend of [
    () => wallet.swaps.offer(MOB, { value: 1n, tokenId: 1n }),
    () => wallet.merge({ amount: invoice.amount }).next(),
    () => wallet.quote(invoice),
    () => wallet.pay(invoice),
  ]) {
    blockCount = state.blockCount + ++data.blocksBehind;
    await expect(spend()).rejects.toMatchObject({ code: "InsufficientFunds", data });
  }
  await expect(wallet.pay(invoice, key)).rejects.toMatchObject({
    code: "NodeUnavailable",
    retryable: true,
    data,
  });

  blockCount = 1n;
  const final = await wallet.pay(invoice, key).catch((error: unknown) => error);
  expect(final).toMatchObject({ code: "InsufficientFunds", retryable: false });
  expect(final).not.toHaveProperty("data.blocksBehind");
});

test("uses funds that arrive between the sync and coin selection", async () => {
  const ledger = ledgerOfStrangers();
  const state = await ledger.networkState();
  const heights = vi.fn(() => ledger.networkState());
  await using wallet = await walletOf(account, Object.assign(ledger, { heights }));
  await wallet.sync();
  ledger.fund(account.defaultSubaddress, [2n * MOB]);
  heights.mockResolvedValueOnce(state);
  expect((await wallet.prepare(invoice, key)).status.state).toBe("prepared");
});
