import { memoryStore } from "@mobilecoin-ts/sdk";
import { expect, test } from "vitest";
import { FEE, Messenger, MOB } from "./messenger.ts";

test.each([
  { kind: "direct", tabs: 1 },
  { kind: "worker", tabs: 2 },
] as const)(
  "concurrent withdrawals that each need a merge are all paid ($kind, tabs: $tabs)",
  async ({ kind, tabs }) => {
    const messenger = new Messenger();
    const store = memoryStore();
    const bot = await messenger.open("bot", { kind, store });
    const other = tabs === 1 ? bot : await messenger.open("bot", { kind, store });
    await messenger.join("ann");
    messenger.ledger.fund(bot.wallet.address, Array<bigint>(22).fill(MOB));
    await bot.read();
    messenger.post("bot", await bot.chat.addressMessage());
    const reviews = await Promise.all(
      [bot, other, bot].map(async (device, i) =>
        (await device.read()).review({ to: "ann", amount: "7 MOB", idempotencyKey: `withdrawal ${i}` }),
      ),
    );
    expect(reviews.map(({ fee }) => fee.value)).toEqual(Array(3).fill(2n * FEE));
    const payments = await Promise.all(reviews.map((review) => review.confirm()));
    expect(payments.map(({ outcome }) => outcome)).toEqual(Array(3).fill("paid"));
    expect((await bot.wallet.sync()).balance().total).toBe(MOB - 6n * FEE);
  },
);
