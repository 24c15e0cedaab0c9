/** Follows docs/sdk/migrate-chat.md. */
import { readFileSync } from "node:fs";
import { type OpenWallet, openChat, openWallet } from "@mobilecoin-ts/client";
import { expect, onTestFinished, test } from "vitest";
import { DOMAIN, Messenger, MOB, ROOM } from "./messenger.ts";
import { type Books, creditOldReceipt, creditReceived } from "./migrating-bot.ts";

/** Opens the wallets of a bot and of Ann, neither of which has used a chat. */
async function setUp() {
  const messenger = new Messenger();
  async function open(user: string): Promise<OpenWallet> {
    const account = { rootEntropy: new TextEncoder().encode(user.padEnd(32)) };
    const wallet = await openWallet({ account, network: messenger.ledger });
    onTestFinished(() => wallet.close());
    messenger.ledger.fund(wallet.address, Array<bigint>(3).fill(100n * MOB));
    await wallet.sync();
    return wallet;
  }
  function startChat(wallet: OpenWallet, user: string) {
    const chat = openChat(wallet, { domain: DOMAIN, user, send: (_, text) => messenger.post(user, text) });
    onTestFinished(() => chat.close());
    return chat;
  }
  return { messenger, open, startChat, bot: await open("bot"), ann: await open("ann") };
}

/** Pays, and returns the receipt. */
async function pay(wallet: OpenWallet, ...call: Parameters<OpenWallet["pay"]>): Promise<string> {
  const payment = await wallet.pay(...call);
  await payment.confirmed();
  const [receipt] = await payment.receipts();
  return receipt?.text ?? "";
}

function wrap(author: string, wallet: OpenWallet, id: string, fields: object) {
  const address = String(wallet.address);
  return { id, author, address, text: JSON.stringify({ mobilecoin: 1, fromAddress: address, ...fields }) };
}

test("the guide contains the tested code", () => {
  const read = (path: string) => readFileSync(new URL(path, import.meta.url), "utf8");
  expect(read("../../docs/sdk/migrate-chat.md")).toContain(read("migrating-bot.ts"));
});

test.each(["receipts", "received"])(
  "a migrating bot credits each payment once, starting with %s",
  async (first) => {
    const { messenger, startChat, bot, ann } = await setUp();
    // Each amount is a different power of two, so the list of credits shows which payment is missing or repeated.
    const tip = (amount: string) => pay(ann, { to: bot.address, amount });
    const credited = bot.paymentRequest({ amount: "2 MOB" });
    const unpolled = bot.paymentRequest({ amount: "8 MOB" });
    const paidLater = bot.paymentRequest({ amount: "16 MOB" });
    const receipts = [await tip("1 MOB"), await pay(ann, { to: credited.code })];

    await bot.sync();
    const from = ann.address;
    const accepted = await bot.acceptReceipt({ receipt: receipts[0] ?? "", from, messageId: "0" });
    const checked = await bot.checkRequest({ request: credited.code, to: from });
    expect([accepted.state, checked.state]).toEqual(["received", "paid"]);
    const credits = new Map([
      ["0", 1n * MOB],
      ["request", 2n * MOB],
    ]);

    // The old bot stops before it has seen these, and the second is in the last block before the cutoff.
    receipts.push(await pay(ann, { to: unpolled.code }), await tip("4 MOB"));
    const snapshot = await bot.sync();
    const requests = new Map<bigint | undefined, "credited" | "open">([
      [credited.id, "credited"],
      [unpolled.id, "open"],
      [paidLater.id, "open"],
    ]);
    const books: Books = {
      cutoff: snapshot.freshness.known,
      findOldRequest: (_, id) => requests.get(id),
      creditOnce: (id, _, { value }) => void credits.set(id, credits.get(id) ?? value),
    };

    // Ann pays with her old app, from the cutoff block on, and then with a new one.
    receipts.push(await tip("32 MOB"), await pay(ann, { to: paidLater.code }));
    const chat = startChat(bot, "bot");
    messenger.post("bot", await chat.addressMessage());
    const annsRoom = await startChat(ann, "ann").read(ROOM, messenger.messages);
    const review = await annsRoom.review({ to: "bot", amount: "64 MOB" });
    await review.confirm();
    receipts.push(...messenger.list("payment").map(({ fields }) => String(fields.content)));
    await bot.sync();

    const profile = wrap("ann", ann, "profile", { kind: "address" });
    const steps = [
      async () => {
        for (const [i, receipt] of [...receipts, ...receipts].entries())
          await creditOldReceipt(books, bot, "ann", { receipt, from, messageId: String(i) });
      },
      // The vouched address is enough, without any message from Ann's new app.
      async () => creditReceived(books, await chat.read(ROOM, [profile])),
    ];
    if (first === "received") steps.reverse();
    for (const step of [...steps, ...steps]) await step();
    expect([...credits.values()].map((value) => Number(value / MOB)).sort((a, b) => a - b)).toEqual([
      1, 2, 4, 8, 16, 32, 64,
    ]);
  },
);

test("a key that paid before the migration does not pay or announce again", async () => {
  const { messenger, startChat, bot, ann } = await setUp();
  await pay(bot, { to: ann.address, amount: "1 MOB" }, { idempotencyKey: "gift ann" });

  const room = await startChat(bot, "bot").read(ROOM, [wrap("ann", ann, "profile", { kind: "address" })]);
  const review = await room.review({ to: "ann", amount: "1 MOB", idempotencyKey: "gift ann" });
  await review.confirm();
  expect(review.isPaid).toBe(true);
  expect(messenger.messages).toEqual([]);
  expect((await ann.sync()).amounts().total.value).toBe(301n * MOB);
});

test("old messages become bubbles, and a request that was paid before the migration cannot be paid again", async () => {
  const { startChat, bot, ann } = await setUp();
  const { code } = bot.paymentRequest({ amount: "2 MOB" });
  await pay(ann, { to: code });
  const receipt = await pay(bot, { to: ann.address, amount: "1 MOB" });
  await Promise.all([ann.sync(), bot.sync()]);

  const toAnn = { to: "ann", toAddress: String(ann.address) };
  const messages = [
    wrap("bot", bot, "1", { ...toAnn, kind: "request", time: 1, content: code }),
    wrap("bot", bot, "2", { ...toAnn, kind: "payment", time: 2, content: receipt }),
  ];
  const { bubbles } = await startChat(ann, "ann").read(ROOM, messages);
  expect(bubbles.map(({ status, actions }) => [status, actions])).toEqual([
    ["paid", {}],
    ["paid", {}],
  ]);
  const own = await startChat(bot, "bot").read(ROOM, [
    ...messages,
    wrap("ann", ann, "profile", { kind: "address" }),
  ]);
  expect(own.bubbles.map(({ status }) => status)).toEqual(["paid", "unverified"]);
});

test("a former address still counts for the books, and only the profile's address is paid", async () => {
  const { open, startChat, bot, ann } = await setUp();
  await pay(ann, { to: bot.address, amount: "1 MOB" });
  const newWallet = await open("ann's new wallet");
  await bot.sync();

  const room = await startChat(bot, "bot").read(ROOM, [
    wrap("ann", newWallet, "profile", { kind: "address" }),
    wrap("ann", ann, "former profile", { kind: "address", time: 0 }),
  ]);
  expect(room.received.map(({ from, amount }) => [from, amount.value])).toEqual([["ann", MOB]]);
  const review = await room.review({ to: "ann", amount: "2 MOB" });
  await review.confirm();
  expect((await newWallet.sync()).amounts().total.value).toBe(302n * MOB);
});
