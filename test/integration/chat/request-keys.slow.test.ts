import { describe, expect, test } from "vitest";
import { KINDS, Messenger, mob } from "./messenger.ts";

const order = { to: "alice", amount: "2 MOB", idempotencyKey: "order 1" };

test.each(KINDS)("a key yields one request, even without the store or the messages (%s)", async (kind) => {
  const messenger = new Messenger();
  const alice = await messenger.join("alice");
  const shop = await messenger.join("shop", { kind });
  const id = await (await shop.read()).request({ ...order, note: "first" });
  expect(await (await shop.read()).request({ ...order, expiresAt: 1 })).toBe(id);
  expect(messenger.list("request")).toHaveLength(1);

  const restored = await messenger.open("shop");
  const empty = await restored.read([]);
  expect(await empty.request({ ...order, amount: mob(2n), note: "second" })).toBe(id);
  const bubbles = await alice.listBubbles();
  expect(bubbles).toMatchObject([{ requestId: id, note: "first", status: "open" }]);

  await (await bubbles[0]!.actions.review!()).confirm();
  expect(await empty.request(order)).toBe(id);
  expect(await alice.listStatuses()).toEqual(["paid", "paid"]);
  expect(JSON.stringify(messenger.messages)).not.toContain(order.idempotencyKey);
});

test("a key with other terms is rejected, or yields a request that the first one's payment does not pay", async () => {
  const messenger = new Messenger();
  const alice = await messenger.join("alice");
  const shop = await messenger.join("shop");
  const ids = [await (await shop.read()).request(order)];
  await (await (await alice.listBubbles())[0]!.actions.review!()).confirm();

  for (const terms of [{ amount: "1 MOB" }, { amount: { ...mob(2n), tokenId: 1n } }, { to: "bob" }]) {
    const changed = { ...order, ...terms };
    await expect((await shop.read()).request(changed)).rejects.toMatchObject({
      code: "IdempotencyKeyReused",
    });
    ids.push(await (await shop.read([])).request(changed));
  }
  expect(new Set(ids).size).toBe(4);
  const requests = (await shop.listBubbles()).filter(({ kind }) => kind === "request");
  expect(requests.map(({ status }) => status)).toEqual(["paid", "open", "open", "open"]);
});

describe("after the payer replaces the wallet, a repeated key", () => {
  const CLOSED = { code: "IdempotencyKeyReused", data: { obstacle: "closedRequest" } };

  async function request(kind: (typeof KINDS)[number] = "direct") {
    const messenger = new Messenger();
    const old = await messenger.join("alice");
    const shop = await messenger.join("shop", { kind });
    const id = await (await shop.read()).request(order);
    const review = await (await old.listBubbles())[0]!.actions.review!();
    const alice = await messenger.join("alice", { seed: "new wallet" });
    /** Repeats the key on a new store that has not synced, and has only the address messages. */
    const repeat = async () => {
      const { chat } = await messenger.open("shop", { kind });
      return (await chat.read("other", messenger.list("address"))).request(order);
    };
    return { messenger, old, alice, shop, id, review, repeat };
  }

  test.each(KINDS)("sends no copy of a paid request (%s)", async (kind) => {
    const { messenger, shop, id, review, repeat } = await request(kind);
    const room = await shop.read();
    await review.confirm();
    expect(await room.request(order)).toBe(id);
    expect(await repeat()).toBe(id);
    expect(messenger.list("request")).toHaveLength(1);
  });

  test("is rejected if the request is partly paid", async () => {
    const { messenger, old, shop, id, repeat } = await request();
    const { code } = await shop.wallet.paymentRequest({ amount: "1 MOB", id });
    await (await old.wallet.pay({ to: code }, { idempotencyKey: "part" })).confirmed();
    await expect(repeat()).rejects.toMatchObject(CLOSED);
    await expect((await shop.read(messenger.list("request"))).request(order)).rejects.toMatchObject(CLOSED);
    expect(messenger.list("request")).toHaveLength(1);
  });

  test("is rejected in every room if the request is unpaid", async () => {
    const { messenger, old, shop } = await request();
    const other = await shop.chat.read("other", messenger.list("address"));
    await expect(other.request(order)).rejects.toMatchObject(CLOSED);
    await expect((await shop.read()).request(order)).rejects.toMatchObject(CLOSED);
    await old.read();
    messenger.post("alice", await old.chat.addressMessage());
    await expect((await shop.read()).request(order)).rejects.toMatchObject(CLOSED);
    expect(messenger.list("request")).toHaveLength(1);
  });

  test("has a review that warns, if only the payer has read the first copy", async () => {
    const { messenger, alice, repeat } = await request();
    await repeat();
    const [bubble] = (await alice.chat.read("other", messenger.messages.slice(-2))).bubbles;
    expect((await bubble!.actions.review!()).warning).toMatchObject({ data: { reason: "replaced" } });
  });
});

test("a key that was first used after both users' new wallets is repeated and reviewed as usual", async () => {
  const messenger = new Messenger();
  await messenger.join("alice");
  await messenger.join("shop");
  const alice = await messenger.join("alice", { seed: "new wallet" });
  const shop = await messenger.join("shop", { seed: "new shop" });
  const id = await (await shop.read()).request(order);
  for (const messages of [messenger.list("address"), []])
    expect(await (await shop.read(messages)).request(order)).toBe(id);
  const [bubble] = await alice.listBubbles(messenger.messages.slice(0, -1));
  expect((await bubble!.actions.review!()).warning).toBeUndefined();
});

test("a copy names no wallet if the first one did not", async () => {
  const messenger = new Messenger();
  const shop = await messenger.join("shop");
  await (await shop.read()).request(order);
  await messenger.join("alice");
  await (await shop.read(messenger.list("address"))).request(order);
  expect(messenger.list("request").map(({ fields }) => fields.toAddress)).toEqual([undefined, undefined]);
});

test("a request's id depends on the key, the account and the user", async () => {
  const messenger = new Messenger();
  const request = async (user: string, seed: string, idempotencyKey: string) =>
    (await (await messenger.open(user, { seed })).read()).request({ ...order, idempotencyKey });
  const ids = [
    await request("shop", "shop", "order 1"),
    await request("shop", "shop", "order 2"),
    await request("shop", "another wallet", "order 1"),
    await request("another id", "shop", "order 1"),
  ];
  expect(new Set(ids).size).toBe(4);
  for (const key of ["", `order ${undefined}`])
    await expect(request("shop", "shop", key)).rejects.toMatchObject({ code: "InvalidPayment" });
});
