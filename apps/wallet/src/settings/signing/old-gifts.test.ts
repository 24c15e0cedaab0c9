import { GIFT_CODE_SUBADDRESS } from "@mobilecoin-ts/account";
import { expect, test } from "vitest";
import { MemoryWallet } from "../../session/testing/memory-wallet.ts";
import { messages } from "./messages.ts";
import { reportsOldGift } from "./old-gifts.ts";

const MOB = 10n ** 12n;

test("reports an old gift, but neither a new one nor an account without gifts", async () => {
  await using account = new MemoryWallet([3n * MOB]);
  const wallet = await account.open();
  const check = async () => {
    await wallet.sync();
    return reportsOldGift(await wallet.viewKeysFile());
  };
  expect(await check()).toBe(false);

  await wallet.gifts.create(MOB);
  expect(await check()).toBe(false);

  // An old gift is an ordinary output of the gift subaddress.
  account.ledger.fund(account.keys.subaddress(GIFT_CODE_SUBADDRESS), [MOB]);
  expect(await check()).toBe(true);
});

test("never promises that a view key cannot spend, because an old gift cannot be ruled out", () => {
  expect(`${messages.exportKeysText} ${messages.exportKeysReason}`).not.toMatch(/spend/);
  expect(messages.oldGiftsText).toMatch(/^If this account .* can take all your funds/);
});
