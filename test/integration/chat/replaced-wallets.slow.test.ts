import { describeError } from "@mobilecoin-ts/client";
import { afterEach, beforeEach, describe, expect, test, vi } from "vitest";
import { type Device, KINDS, Messenger, MOB, poll } from "./messenger.ts";

const ORDER = { to: "bob", amount: "1 MOB" };
const REPLACED = { code: "InvalidPayment", data: { obstacle: "replacedElsewhere" } };

let messenger: Messenger;

beforeEach(() => {
  messenger = new Messenger();
});
afterEach(() => vi.restoreAllMocks());

/** Returns a new wallet's address message, which the room does not have. */
async function writeAddress(user: string, fields: object = {}, seed = "new wallet") {
  const { chat } = await messenger.open(user, { seed });
  const text = JSON.stringify({ ...JSON.parse(await chat.addressMessage()), ...fields });
  return { id: text, author: user, text };
}

async function reviewRequest(device: Device) {
  const bubble = (await device.listBubbles()).findLast(({ kind }) => kind === "request");
  return bubble!.actions.review!();
}

async function restart(device: Device, user: string, seed = user): Promise<Device> {
  await device.close();
  return messenger.open(user, { store: device.store, seed });
}

describe("an address that was replaced in another room", () => {
  test.each(KINDS)("is refused on a %s wallet, until the user shares it again", async (kind) => {
    const [first, bob] = [await messenger.join("alice", { kind }), await messenger.join("bob")];
    await first.pay("bob", "1 MOB", "paid");
    await (await bob.read()).request({ to: "alice", amount: "2 MOB" });
    const room = await first.read();
    const reviews = [await room.review(ORDER), await reviewRequest(first)];
    const replacement = await writeAddress("bob");
    await first.chat.read("direct", [replacement]);
    for (const review of reviews)
      await expect(review.confirm({ allowRepeat: true })).rejects.toMatchObject(REPLACED);
    expect(await first.read()).toBe(room);

    const alice = await restart(first, "alice");
    const { review } = await alice.read();
    expect(await review(ORDER).catch(describeError)).toContain("Ask them to share their address");
    await expect(reviewRequest(alice)).rejects.toMatchObject(REPLACED);
    expect(await review({ ...ORDER, idempotencyKey: "paid" })).toMatchObject({ isPaid: true });
    expect(messenger.ledger.proposed).toHaveLength(1);

    messenger.post("bob", await bob.chat.addressMessage());
    await alice.chat.read("direct", [replacement]);
    await alice.pay("bob", "3 MOB");
    await (await reviewRequest(alice)).confirm({ allowRepeat: true });
    expect((await bob.read()).received).toHaveLength(3);
  });

  test("is refused for a draft's retry", async () => {
    const [alice] = [await messenger.join("alice"), await messenger.join("bob")];
    const review = await (await alice.read()).review(ORDER);
    const outage = vi.spyOn(messenger.ledger, "networkState").mockRejectedValue(new Error("offline"));
    await expect(review.confirm()).rejects.toThrow();
    outage.mockRestore();
    await poll(() => alice.listStatuses()).toEqual(["failed"]);
    await alice.chat.read("direct", [await writeAddress("bob")]);
    await expect((await alice.listBubbles())[0]!.actions.review!()).rejects.toMatchObject(REPLACED);
  });

  test("is refused for every request of the former wallet, until the user chooses that wallet again", async () => {
    const [alice, bob] = [await messenger.join("alice"), await messenger.join("bob")];
    await (await bob.read()).request({ to: "alice", amount: "2 MOB" });
    const { time } = messenger.list("request")[0]!.fields;
    await alice.chat.read("direct", [await writeAddress("bob", { time })]);
    await expect(reviewRequest(alice)).rejects.toMatchObject(REPLACED);
    await (await bob.read()).request({ to: "alice", amount: "2 MOB" });
    await expect(reviewRequest(alice)).rejects.toMatchObject(REPLACED);
    messenger.post("bob", await bob.chat.addressMessage());
    expect(await reviewRequest(alice)).toMatchObject({ isPaid: false });
  });

  test("is refused for a request in a room without addresses, even if it is sent again", async () => {
    const [alice, bob] = [await messenger.join("alice"), await messenger.open("bob")];
    await (await bob.read()).request({ to: "alice", amount: "2 MOB" });
    expect(await reviewRequest(alice)).toMatchObject({ isPaid: false });
    await alice.chat.read("direct", [await writeAddress("bob")]);
    const { fields } = messenger.list("request")[0]!;
    messenger.post("bob", JSON.stringify({ ...fields, time: Date.now() + 1000 }));
    await expect(reviewRequest(alice)).rejects.toMatchObject(REPLACED);
  });

  test("needs a newer, dated and authentic message from that user", async () => {
    const [alice, bob] = [await messenger.join("alice"), await messenger.join("bob")];
    const signed = await writeAddress("bob");
    const { fromAddress } = JSON.parse(signed.text);
    const undated = await writeAddress("bob", { proof: undefined, time: undefined });
    await alice.chat.read("direct", [
      await writeAddress("bob", { time: 1 }),
      await writeAddress("bob", { proof: undefined }),
      { ...(await writeAddress("mallory")), author: "bob" },
      { ...signed, author: "mallory" },
      { ...undated, address: fromAddress },
    ]);
    expect(await (await alice.read()).review(ORDER)).toMatchObject({ isPaid: false });

    await alice.chat.read("direct", [signed]);
    const profile = await writeAddress("bob", { proof: undefined, time: undefined }, "bob");
    const room = await alice.read([{ ...profile, address: String(bob.wallet.address) }]);
    expect(await room.review(ORDER)).toMatchObject({ isPaid: false });
  });

  test("is refused while the store is full", async () => {
    const [alice] = [await messenger.join("alice"), await messenger.join("bob")];
    const review = await (await alice.read()).review(ORDER);
    const update = vi.spyOn(alice.store, "update").mockRejectedValue(new Error("disk full"));
    await alice.chat.read("direct", [await writeAddress("bob")]);
    await expect(review.confirm()).rejects.toMatchObject(REPLACED);
    update.mockRestore();
    await alice.chat.read("other", messenger.messages);
    const room = await (await restart(alice, "alice")).read();
    await expect(room.review(ORDER)).rejects.toMatchObject(REPLACED);
  });
});

test("a request stays refused after its withdrawal is deleted", async () => {
  const [first, bob] = [await messenger.join("alice"), await messenger.join("bob")];
  await (await bob.read()).request({ to: "alice", amount: "2 MOB" });
  const review = await reviewRequest(first);
  await (await bob.listBubbles())[0]!.actions.withdraw!();
  await first.read();
  messenger.messages.pop();
  expect(await first.listStatuses()).toEqual(["open"]);
  const withdrawn = { data: { obstacle: "withdrawn" } };
  await expect(review.confirm()).rejects.toMatchObject(withdrawn);
  const alice = await restart(first, "alice");
  await expect(reviewRequest(alice)).rejects.toMatchObject(withdrawn);

  await (await bob.read()).request({ to: "alice", amount: "2 MOB" });
  const { content } = messenger.list("request")[1]!.fields;
  messenger.post("mallory", (await writeAddress("mallory", { kind: "withdraw", content })).text);
  await (await reviewRequest(alice)).confirm();
  expect((await bob.read()).received).toMatchObject([{ amount: { value: 2n * MOB } }]);
});

test("a request stays open if its code is also sent to another member", async () => {
  const [alice, bob, carol] = [
    await messenger.join("alice"),
    await messenger.join("bob"),
    await messenger.join("carol"),
  ];
  await (await bob.read()).request({ to: "alice", amount: "2 MOB" });
  const { fields } = messenger.list("request")[0]!;
  messenger.post("bob", JSON.stringify({ ...fields, to: "carol", toAddress: String(carol.wallet.address) }));
  expect(await alice.listStatuses()).toEqual(["open", "unverified"]);
});

test.each(["alice", "bob"])(
  "a request stays closed after %s returns to a wallet, or its review warns",
  async (user) => {
    const [alice, bob] = [await messenger.join("alice"), await messenger.join("bob")];
    const { chat } = user === "alice" ? alice : bob;
    await (await bob.read()).request({ to: "alice", amount: "2 MOB" });
    await alice.read();
    messenger.post(user, await chat.addressMessage());
    expect((await reviewRequest(alice)).warning).toBeUndefined();

    await messenger.join(user, { seed: "new wallet" });
    await bob.read();
    await alice.read();
    messenger.post(user, await chat.addressMessage());
    for (const device of [alice, bob]) expect(await device.listStatuses()).toEqual(["replaced"]);

    messenger.messages.splice(-2, 1);
    const restarted = await restart(alice, "alice");
    expect((await reviewRequest(restarted)).warning).toMatchObject({ data: { reason: "replaced" } });
  },
);

test("a review warns of an equal payment from another device", async () => {
  const [phone] = [await messenger.join("alice"), await messenger.join("bob"), await messenger.join("carol")];
  await phone.pay("bob", "1 MOB");
  const { review } = await (await messenger.open("alice", { kind: "worker", history: "paged" })).read();
  expect((await review(ORDER)).warning).toMatchObject({ code: "RepeatedPayment" });
  for (const change of [{ to: "carol" }, { amount: "2 MOB" }])
    expect((await review({ ...ORDER, ...change })).warning).toBeUndefined();
});

describe("after the payer replaces the wallet, a request", () => {
  async function request() {
    const [old, bob] = [await messenger.join("alice"), await messenger.join("bob")];
    await (await bob.read()).request({ to: "alice", amount: "2 MOB" });
    return { old, bob, review: await reviewRequest(old) };
  }

  test("closes for every wallet, and a new one can be paid", async () => {
    const { old, bob, review } = await request();
    expect(await (await messenger.open("alice", { seed: "unshared" })).listStatuses()).toEqual([
      "unverified",
    ]);
    const alice = await messenger.join("alice", { seed: "new wallet" });
    for (const device of [old, alice, bob])
      expect(await device.listBubbles()).toMatchObject([{ status: "closed", reason: "replaced" }]);
    expect(await review.confirm().catch(describeError)).toContain("You have changed wallets");

    await (await bob.read()).request({ to: "alice", amount: "2 MOB" });
    expect(await reviewRequest(alice)).toMatchObject({ warning: undefined });
    await old.read();
    messenger.post("alice", await old.chat.addressMessage());
    for (const device of [old, bob]) expect(await device.listStatuses()).toEqual(["replaced", "replaced"]);
    await (await bob.read()).request({ to: "alice", amount: "2 MOB" });
    expect(await reviewRequest(old)).toMatchObject({ warning: undefined });
  });

  test.each([
    ["the requester's clock is fast", { time: 4e12 }],
    ["it has no rank", { toAddressTime: undefined }],
  ])("stays closed after the payer returns, even if %s", async (_, edits) => {
    const { old, bob } = await request();
    const { fields } = messenger.list("request")[0]!;
    messenger.messages.pop();
    messenger.post("bob", JSON.stringify({ ...fields, ...edits }));
    await messenger.join("alice", { seed: "new wallet" });
    await old.read();
    messenger.post("alice", await old.chat.addressMessage());
    for (const device of [old, bob]) expect(await device.listStatuses()).toEqual(["replaced"]);
  });

  test("without a rank is open for the new wallet, even if the requester's clock is slow", async () => {
    const { bob } = await request();
    await messenger.join("alice", { seed: "second wallet" });
    const alice = await messenger.join("alice", { seed: "new wallet" });
    await (await bob.read()).request({ to: "alice", amount: "2 MOB" });
    const { fields } = messenger.list("request")[1]!;
    messenger.messages.pop();
    messenger.post("bob", JSON.stringify({ ...fields, time: 1, toAddressTime: undefined }));
    expect(await alice.listStatuses()).toEqual(["open", "replaced"]);
  });

  test("is payable if the new address was shared only in another room", async () => {
    const [, bob] = [await messenger.join("alice"), await messenger.join("bob")];
    const alice = await messenger.open("alice", { seed: "new wallet" });
    await bob.chat.read("direct", [await writeAddress("alice")]);
    await (await bob.read()).request({ to: "alice", amount: "2 MOB" });
    expect(messenger.list("request")[0]!.fields.toAddress).toBeUndefined();
    for (const device of [alice, bob]) expect(await device.listStatuses()).toEqual(["open"]);
    messenger.ledger.fund(alice.wallet.address, [10n * MOB]);
    expect((await reviewRequest(alice)).warning).toMatchObject({ data: { reason: "replaced" } });
  });

  test("that was paid without a message cannot be paid again, even through a copy", async () => {
    const { bob, review } = await request();
    await review.confirm();
    messenger.messages.pop();
    const alice = await messenger.join("alice", { seed: "new wallet" });
    const { fields } = messenger.list("request")[0]!;
    const copy = messenger.post(
      "bob",
      JSON.stringify({ ...fields, toAddress: String(alice.wallet.address) }),
    );
    expect(await bob.listStatuses()).toEqual(["paid"]);
    expect(await alice.listStatuses()).toEqual(["replaced"]);

    const [bubble] = await alice.listBubbles([copy]);
    expect(await alice.listStatuses(messenger.list("request"))).toEqual(["unverified"]);
    await expect(bubble!.actions.review!()).rejects.toMatchObject({ data: { obstacle: "payerReplaced" } });
  });

  test("that names no wallet stays open, with a warning from any room", async () => {
    const [old, bob] = [await messenger.open("alice"), await messenger.join("bob")];
    await (await bob.read()).request({ to: "alice", amount: "2 MOB" });
    const former = { id: "former", author: "alice", text: await old.chat.addressMessage() };
    const first = await messenger.join("alice", { seed: "new wallet" });
    expect(await bob.listStatuses()).toEqual(["open"]);
    expect((await reviewRequest(first)).warning).toBeUndefined();

    await first.chat.read("direct", [former]);
    const { fields } = messenger.list("request")[0]!;
    messenger.post("bob", JSON.stringify({ ...fields, toAddress: String(first.wallet.address) }));
    const alice = await restart(first, "alice", "new wallet");
    expect(describeError((await reviewRequest(alice)).warning)).toContain("may have paid this request");
    expect((await (await alice.read()).review(ORDER)).warning).toBeUndefined();
  });
});
