import { describeError } from "@mobilecoin-ts/client";
import { INTERNALS } from "@mobilecoin-ts/sdk/internal/values";
import { beforeEach, describe, expect, test, vi } from "vitest";
import { FEE, KINDS, Messenger, MOB, mob, poll, ROOM } from "./messenger.ts";

let messenger: Messenger;

beforeEach(() => {
  messenger = new Messenger();
});

/** Returns a copy of a message with other fields. */
function edit(message: { readonly text: string }, fields: object): string {
  return JSON.stringify({ ...JSON.parse(message.text), ...fields });
}

describe.each(KINDS)("on a %s wallet", (kind) => {
  test("a payment is paid for both parties, on every device", async () => {
    const [alice, bob] = [await messenger.join("alice", { kind }), await messenger.join("bob", { kind })];
    const room = await alice.read();
    expect(room).toMatchObject({ payees: ["bob"], isAddressShared: true, bubbles: [] });
    const review = await room.review({ to: "bob", amount: "2 MOB", note: "Lunch" });
    expect(review).toMatchObject({ to: "bob", amount: mob(2n), fee: { value: FEE }, warning: undefined });
    expect(messenger.ledger.proposed).toEqual([]);
    const [payment] = await Promise.all([review.confirm(), review.confirm()]);
    expect(payment).toMatchObject({ outcome: "paid", amount: 2n * MOB });
    expect(messenger.list("payment")).toHaveLength(1);

    const bubbles = await alice.listBubbles();
    expect(bubbles).toMatchObject([
      { author: "alice", to: "bob", status: "paid", amount: mob(2n), note: "Lunch" },
    ]);
    expect(await bob.listBubbles()).toEqual(bubbles);
    expect(await (await messenger.open("alice", { kind, history: "paged" })).listBubbles()).toEqual(bubbles);
    expect((await bob.read()).received).toMatchObject([{ from: "alice", amount: mob(2n) }]);
    expect((await alice.read()).received).toEqual([]);
  });

  test("a request is paid once from two devices, and credited once", async () => {
    const [alice, bob] = [await messenger.join("alice", { kind }), await messenger.join("bob", { kind })];
    const laptop = await messenger.open("alice");
    const requestId = await (await bob.read()).request({ to: "alice", amount: "3 MOB", note: "Tickets" });
    const [request] = await alice.listBubbles();
    expect(request).toMatchObject({
      kind: "request",
      status: "open",
      amount: mob(3n),
      note: "Tickets",
      requestId,
    });
    const reviews = [
      await request?.actions.review?.(),
      await (await laptop.listBubbles())[0]?.actions.review?.(),
    ];
    for (const review of reviews) await review?.confirm();

    expect(messenger.list("payment")).toHaveLength(1);
    for (const device of [alice, laptop, bob]) expect(await device.listStatuses()).toEqual(["paid", "paid"]);
    expect((await bob.read()).received).toMatchObject([{ amount: mob(3n), requestId }]);
  });
});

test("a restarted WebView changes no bubble, and later payments still arrive", async () => {
  const alice = await messenger.join("alice");
  const bob = await messenger.join("bob", { kind: "React Native" });
  await alice.pay("bob", "1 MOB");
  const before = await bob.read();
  bob.phone.view.terminate();
  expect(await bob.chat.read(ROOM, messenger.messages)).toBe(before);
  await alice.pay("bob", "2 MOB");
  expect(await bob.listStatuses()).toEqual(["paid", "paid"]);
  expect((await bob.read()).received).toHaveLength(2);
});

test("copies form one bubble in any order, and a message that is sent again keeps its amount", async () => {
  const [alice, bob] = [await messenger.join("alice"), await messenger.join("bob")];
  await alice.pay("bob", "2 MOB");
  const original = messenger.messages.at(-1)!;
  const copy = messenger.post("alice", original.text);
  messenger.post("alice", edit(original, { note: "Edited", toAddress: String(alice.wallet.address) }));
  const expected = await bob.listBubbles();
  expect(expected).toMatchObject([{ messageId: original.id, status: "paid", note: "" }]);

  const other = await messenger.open("bob");
  for (const count of [1, 2, 5]) await other.read(messenger.messages.toReversed().slice(0, count));
  expect(await other.listBubbles([...messenger.messages, original])).toEqual(expected);
  expect(await other.listBubbles([copy])).toEqual([{ ...expected[0], messageId: copy.id }]);
  expect(await other.listBubbles([])).toEqual([]);
});

test("a bot on a new store lists every payment once, even without its message", async () => {
  const [alice, bot] = [await messenger.join("alice"), await messenger.join("bot")];
  await alice.pay("bot", "1 MOB");
  const { received } = await bot.read();
  await bot.close();
  await (await alice.wallet.pay({ to: bot.wallet.address, amount: "2 MOB" })).confirmed();
  const moved = await messenger.open("bot");
  expect((await moved.read()).received).toMatchObject([...received, { from: "alice", amount: mob(2n) }]);
});

test("a member cannot claim another's address, payment or receipt", async () => {
  const [alice, bob, mallory] = [
    await messenger.join("alice"),
    await messenger.join("bob"),
    await messenger.join("mallory"),
  ];
  await alice.pay("bob", "2 MOB");
  const [address] = messenger.list("address");
  const [payment] = messenger.list("payment");
  const { fromAddress, proof } = JSON.parse(await mallory.chat.addressMessage());
  messenger.post("mallory", address!.text);
  messenger.post("mallory", payment!.text);
  messenger.post("mallory", edit(payment!, { fromAddress, proof }));
  messenger.post("bob", edit(payment!, { to: "alice" }));
  const room = await bob.read();
  expect(room.bubbles.filter(({ status }) => status !== "invalid")).toMatchObject([
    { author: "alice", status: "paid" },
  ]);
  expect(room.bubbles.filter(({ amount }) => amount !== undefined)).toHaveLength(1);
  expect(room.received).toMatchObject([{ from: "alice" }]);
  expect((await mallory.listBubbles()).find(({ author }) => author === "alice")).toMatchObject({
    status: "unverified",
    amount: undefined,
  });
});

test("a proof outranks a server that vouches for the same address, and a request counts a payment once", async () => {
  const [bot, zoe] = [await messenger.join("bot"), await messenger.join("zoe")];
  // The request repeats the payer's address without a proof.
  const requestId = await (await bot.read()).request({ to: "zoe", amount: "2 MOB" });
  const { content } = messenger.list("request")[0]!.fields;
  await (await zoe.wallet.pay({ to: String(content), amount: "1 MOB" })).confirmed();
  const text = edit(messenger.messages[1]!, { proof: undefined });
  const claim = { id: "profile", author: "eve", text, address: String(zoe.wallet.address) };
  const room = await bot.read([claim, ...messenger.messages]);
  expect(room.received).toMatchObject([{ from: "zoe", amount: mob(1n), requestId }]);
  expect(room.bubbles).toMatchObject([{ status: "closed", reason: "partlyPaid" }]);
});

test("a memo that only names a member's address is not that member's payment", async () => {
  const [alice, bob] = [await messenger.join("alice"), await messenger.join("bob")];
  await alice.pay("bob", "2 MOB");
  const verify = vi.spyOn(bob.wallet[INTERNALS].chats, "verifySender").mockResolvedValue([false]);
  expect(await bob.read()).toMatchObject({ received: [], bubbles: [{ status: "invalid" }] });
  expect(verify).toHaveBeenCalledTimes(1);
});

test("a receipt whose payment never lands is pending until it expires", async () => {
  const [alice, bob] = [await messenger.join("alice"), await messenger.join("bob")];
  const tombstoneBlock = (await messenger.ledger.networkState()).blockCount + 1n;
  const prepared = await alice.wallet.prepare(
    { to: bob.wallet.address, amount: "1 MOB" },
    { tombstoneBlock },
  );
  const [receipt] = await prepared.receipts();
  const fields = {
    kind: "payment",
    to: "bob",
    toAddress: String(bob.wallet.address),
    content: receipt?.text,
  };
  messenger.post("alice", edit(messenger.messages[0]!, fields));
  expect(await bob.listBubbles()).toMatchObject([{ status: "pending", amount: undefined }]);
  messenger.ledger.fund(alice.wallet.address, [1n]);
  expect(await bob.listStatuses()).toEqual(["failed"]);
  expect(await alice.listStatuses()).toEqual(["unverified"]);
});

describe("a request", () => {
  async function request(expiresAt?: number) {
    const [alice, bob] = [await messenger.join("alice"), await messenger.join("bob")];
    await (await bob.read()).request({ to: "alice", amount: "3 MOB", expiresAt });
    const [[asked], [own]] = [await alice.listBubbles(), await bob.listBubbles()];
    return { alice, bob, asked: asked!, own: own!, review: await asked!.actions.review!() };
  }
  type Request = Awaited<ReturnType<typeof request>>;

  test.for<[string, (requested: Request) => Promise<unknown>]>([
    ["declined", ({ asked }) => asked.actions.decline!()],
    ["withdrawn", ({ own }) => own.actions.withdraw!()],
    ["replaced", () => messenger.join("bob", { seed: "new wallet" })],
    ["expired", async () => void vi.spyOn(Date, "now").mockReturnValue(Date.now() + 120_000)],
    [
      "partlyPaid",
      async ({ alice }) => {
        const to = String(messenger.list("request")[0]?.fields.content);
        return (await alice.wallet.pay({ to, amount: "1 MOB" })).confirmed();
      },
    ],
  ])(
    "that is %s closes for both, and an open review cannot pay it",
    async ([reason, end], { onTestFinished }) => {
      onTestFinished(() => void vi.restoreAllMocks());
      const requested = await request(Date.now() + 60_000);
      await end(requested);
      for (const device of [requested.alice, requested.bob])
        expect(await device.listBubbles()).toMatchObject([{ status: "closed", reason, actions: {} }]);
      const { length } = messenger.ledger.proposed;
      await expect(requested.review.confirm()).rejects.toMatchObject({ code: "InvalidPayment" });
      expect(messenger.ledger.proposed).toHaveLength(length);
    },
  );

  test("is ended only by its two parties", async () => {
    const { alice } = await request();
    const mallory = await messenger.join("mallory");
    const { content } = messenger.list("request")[0]!.fields;
    const text = await mallory.chat.addressMessage();
    for (const kind of ["decline", "withdraw"]) messenger.post("mallory", edit({ text }, { kind, content }));
    expect(await alice.listStatuses()).toEqual(["open"]);
    expect(await mallory.listBubbles()).toMatchObject([
      { status: "unverified", amount: mob(3n), actions: {} },
    ]);
  });

  test("is not offered to the payer's next wallet", async () => {
    const { review } = await request();
    await review.confirm();
    const replaced = await messenger.join("alice", { seed: "new wallet" });
    expect(await replaced.listStatuses()).toEqual(["unverified", "unverified"]);
  });

  test("that is unsigned counts only with the server's address, and is paid without a receipt", async () => {
    const [alice, bot] = [await messenger.join("alice"), await messenger.open("bot")];
    const fromAddress = String(bot.wallet.address);
    const { code } = await bot.wallet.paymentRequest({ amount: "1 MOB" });
    const message = messenger.post(
      "bot",
      JSON.stringify({ mobilecoin: 1, kind: "request", fromAddress, to: "alice", content: code }),
    );
    expect(await alice.listStatuses()).toEqual(["invalid"]);
    expect(await alice.listStatuses([{ ...message, address: String(alice.wallet.address) }])).toEqual([
      "invalid",
    ]);
    const vouched = [{ ...message, address: fromAddress }];
    await (await (await alice.listBubbles(vouched))[0]?.actions.review?.())?.confirm();
    expect(await alice.listStatuses(vouched)).toEqual(["paid"]);
    expect(messenger.list("payment")).toEqual([]);
  });
});

test("confirm refuses if the payee has chosen another wallet, even with a slower clock", async ({
  onTestFinished,
}) => {
  const [alice, bob] = [await messenger.join("alice"), await messenger.join("bob")];
  const review = await (await alice.read()).review({ to: "bob", amount: "1 MOB" });
  const clock = vi.spyOn(Date, "now").mockReturnValue(Date.now() - 3_600_000);
  onTestFinished(() => clock.mockRestore());
  const replaced = await messenger.join("bob", { seed: "new wallet" });
  clock.mockRestore();
  void alice.chat.read(ROOM, messenger.messages);
  expect(await review.confirm().catch(describeError)).toBe("This contact has changed wallets.");
  expect(messenger.ledger.proposed).toEqual([]);
  expect([(await bob.read()).isAddressShared, (await replaced.read()).isAddressShared]).toEqual([
    false,
    true,
  ]);
});

test("an unusual fee needs `maxFee`, for a payment, a request and a retry", async () => {
  const [alice, bob] = [await messenger.join("alice"), await messenger.join("bob")];
  const order = { to: "bob", amount: "1 MOB" };
  const failing = await (await alice.read()).review(order);
  await (await bob.read()).request({ to: "alice", amount: "2 MOB" });
  messenger.ledger.minimumFees = new Map([[0n, 11n * FEE]]);
  await expect(failing.confirm()).rejects.toMatchObject({ code: "FeeTooHigh" });

  const room = await alice.read();
  const reviews = [
    (limit = {}) => room.review({ ...order, amount: "3 MOB", ...limit }),
    ...room.bubbles.flatMap(({ actions }) => actions.review ?? []),
  ];
  expect(reviews).toHaveLength(3);
  for (const review of reviews) {
    await expect(review()).rejects.toMatchObject({ code: "FeeTooHigh" });
    expect(await (await review({ maxFee: 11n * FEE })).confirm()).toMatchObject({ fee: 11n * FEE });
  }
});

test("a review warns about an equal payment, and rejects mistakes", async () => {
  const [alice] = [await messenger.join("alice"), await messenger.join("bob")];
  await alice.pay("bob", "1 MOB");
  const room = await alice.read();
  const order = { to: "bob", amount: "1 MOB" };
  expect(describeError((await room.review(order)).warning)).toContain("Check your history");
  expect((await room.review({ ...order, amount: "2 MOB" })).warning).toBeUndefined();
  const review = (...args: unknown[]): Promise<unknown> => Reflect.apply(room.review, undefined, args);
  await expect(review({ ...order, idempotency_key: "gift" })).rejects.toThrow("field `idempotency_key`");
  await expect(review(order, { idempotencyKey: "gift" })).rejects.toThrow("extra argument");
  await expect(review({ ...order, fee: 1n })).rejects.toThrow("field `fee`");
  await expect(review({ to: "bob", amount: 5n, tokenId: 1n })).rejects.toThrow("field `tokenId`");
  await expect(review({ ...order, to: "carol" })).rejects.toThrow("no address");
  await expect(review({ ...order, to: "alice" })).rejects.toThrow("another user's id");
  await expect(review({ ...order, note: "x".repeat(1001) })).rejects.toThrow("at most 1000");
  await expect(review({ ...order, amount: "100 MOB" })).rejects.toMatchObject({ code: "InsufficientFunds" });
  await expect(room.request({ ...order, amount: "0 MOB" })).rejects.toThrow("greater than 0");
  await expect(room.request({ ...order, expiresAt: 1_900_000_000 })).rejects.toThrow("milliseconds");
  expect(messenger.list("request")).toEqual([]);
});

test("a block notifies only the conversations that it changes, and checks no message again", async () => {
  const [alice, bot] = [
    await messenger.join("alice"),
    await messenger.join("bot"),
    await messenger.join("carol"),
  ];
  const [first, , third] = messenger.messages;
  await bot.wallet.sync();
  await bot.chat.read("with alice", [first!]);
  const untouched = await bot.chat.read("with carol", [third!]);
  const changed: string[] = [];
  bot.chat.subscribe((ids) => changed.push(...ids));
  const reads = vi.spyOn(bot.wallet[INTERNALS].chats, "readMessages");
  await alice.pay("bot", "1 MOB");
  await bot.wallet.sync();
  await poll(() => changed.sort()).toEqual([ROOM, "with alice"]);
  expect(await bot.chat.read("with carol", [{ ...third! }])).toBe(untouched);
  expect((await bot.chat.read("with alice", [first!])).received).toHaveLength(1);
  expect(reads).not.toHaveBeenCalled();
});
