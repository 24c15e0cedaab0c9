import { type OpenWallet, openChat, openWallet } from "@mobilecoin-ts/client";
import { expect, onTestFinished, test } from "vitest";
import { DOMAIN, Messenger, MOB, ROOM } from "./messenger.ts";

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

test("a former address's payment is listed as unproven, and only the profile's address is paid", async () => {
  const { open, startChat, bot, ann } = await setUp();
  await pay(ann, { to: bot.address, amount: "1 MOB" });
  const newWallet = await open("ann's new wallet");
  await bot.sync();

  const room = await startChat(bot, "bot").read(ROOM, [
    wrap("ann", newWallet, "profile", { kind: "address" }),
    wrap("ann", ann, "former profile", { kind: "address", time: 0 }),
  ]);
  expect(room).toMatchObject({
    received: [],
    unattributed: [{ reason: "unproven", candidates: ["ann"], amount: { value: MOB } }],
  });
  const review = await room.review({ to: "ann", amount: "2 MOB" });
  await review.confirm();
  expect((await newWallet.sync()).amounts().total.value).toBe(302n * MOB);
});
