import { describeError, openChat, readOutcome } from "@mobilecoin-ts/client";
import { INTERNALS } from "@mobilecoin-ts/sdk/internal/values";
import { beforeEach, expect, onTestFinished, test, vi } from "vitest";
import { type Device, DOMAIN, KINDS, Messenger, MOB, poll, ROOM } from "./messenger.ts";

let messenger: Messenger;
let bob: Device;

beforeEach(async () => {
  messenger = new Messenger();
  bob = await messenger.join("bob");
});

const review = async (device: Device, amount = "2 MOB") =>
  (await device.read()).review({ to: "bob", amount });

/** Opens another chat on Alice's wallet, and waits until it has announced one payment. */
async function expectAnnounced({ wallet }: Device): Promise<void> {
  const send = (_id: string, text: string) => messenger.post("alice", text);
  const chat = openChat(wallet, { domain: DOMAIN, user: "alice", send });
  onTestFinished(() => chat.close());
  await poll(() => wallet.sync().then(() => bob.listStatuses())).toEqual(["paid"]);
  expect((await chat.read(ROOM, messenger.messages)).bubbles).toMatchObject([{ status: "paid" }]);
}

test.each(KINDS)("a payment continues if the chat closes just after its confirmation (%s)", async (kind) => {
  const alice = await messenger.join("alice", { kind });
  const confirmed = (await review(alice)).confirm();
  await alice.chat.close();
  await expect(confirmed).rejects.toThrow("continues while the wallet is open");
  await expectAnnounced(alice);
});

test("a rejected review or request does not warn that a payment may have gone through", async () => {
  const alice = await messenger.join("alice");
  const room = await alice.read();
  const order = { to: "bob", amount: "2 MOB" };
  const describeRefusals = (fields: typeof order) =>
    Promise.all([room.review(fields).catch(describeError), room.request(fields).catch(describeError)]);
  for (const extra of [{ memo: "Lunch" }, { idempotencyKey: "order-undefined" }])
    expect(await describeRefusals({ ...order, ...extra })).toEqual(
      Array(2).fill(expect.stringMatching(/not valid/)),
    );
  await alice.chat.close();
  expect(await describeRefusals(order)).toEqual(Array(2).fill(expect.stringMatching(/was interrupted/)));
});

test("a payment continues if the chat closes during its merge", async () => {
  const alice = await messenger.join("alice");
  messenger.ledger.fund(bob.wallet.address, Array<bigint>(200).fill(1n));
  messenger.ledger.fund(alice.wallet.address, Array<bigint>(17).fill(MOB));
  const propose = messenger.ledger.propose.bind(messenger.ledger);
  vi.spyOn(messenger.ledger, "propose").mockImplementationOnce(async (...call) => {
    await alice.chat.close();
    return propose(...call);
  });
  await expect((await review(alice, "46 MOB")).confirm()).rejects.toMatchObject({ code: "OutcomeUnknown" });
  await expectAnnounced(alice);
  expect(messenger.ledger.proposed).toHaveLength(2);
});

test.each(KINDS)("a payment has a bubble if the wallet closes just after the chat (%s)", async (kind) => {
  const alice = await messenger.join("alice", { kind });
  const confirmed = (await review(alice)).confirm();
  // A hook does not wait for its own call.
  void alice.chat.close();
  await alice.close();
  await expect(confirmed).rejects.toMatchObject({ code: "OutcomeUnknown" });
  const reopened = await messenger.open("alice", { store: alice.store });
  await poll(() => reopened.listBubbles()).toMatchObject([{ to: "bob" }]);
});

test.each(KINDS)("a payment has a bubble or is unpaid if both close concurrently (%s)", async (kind) => {
  const alice = await messenger.join("alice", { kind });
  const result = (await review(alice)).confirm().catch((error: unknown) => error);
  await Promise.all([alice.chat.close(), alice.wallet.close()]);
  const { outcome } = readOutcome(await result);
  const reopened = await messenger.open("alice", { store: alice.store });
  if (outcome === "unpaid") expect(messenger.ledger.proposed).toEqual([]);
  else await poll(() => reopened.listBubbles()).toHaveLength(1);
});

test("a closing chat reports a payment whose draft cannot be stored as unpaid", async () => {
  const alice = await messenger.join("alice");
  vi.spyOn(alice.wallet[INTERNALS].chats, "saveDraft").mockRejectedValue(new Error("disk full"));
  const confirmed = (await review(alice)).confirm();
  await alice.chat.close();
  await expect(confirmed).rejects.toMatchObject({
    data: { outcome: "unpaid" },
    cause: { message: "disk full" },
  });
  expect(messenger.ledger.proposed).toEqual([]);
});

test("a closed chat confirms nothing, and does not call the app's key unpaid", async () => {
  const alice = await messenger.join("alice");
  const unkeyed = await review(alice);
  const room = await alice.read();
  const keyed = await room.review({ to: "bob", amount: "1 MOB", idempotencyKey: "rent" });
  await alice.chat.close();
  await expect(unkeyed.confirm()).rejects.toMatchObject({ data: { outcome: "unpaid" } });
  await expect(keyed.confirm()).rejects.toMatchObject({
    code: "InvalidPayment",
    data: { outcome: "unknown" },
  });
  await expect(room.review({ to: "bob", amount: "1 MOB" })).rejects.toThrow("the chat was closed");
  expect(messenger.ledger.proposed).toEqual([]);
});

test("a message is not sent again if only the removal of its draft has failed", async () => {
  const alice = await messenger.join("alice");
  const { chats } = alice.wallet[INTERNALS];
  vi.spyOn(chats, "removeDraft").mockRejectedValueOnce(new Error("disk full"));
  await alice.pay("bob", "2 MOB");
  await poll(() => chats.listDrafts({ domain: DOMAIN, user: "alice" })).toEqual([]);
  expect(messenger.list("payment")).toHaveLength(1);
});
