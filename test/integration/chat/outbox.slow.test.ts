import type { OpenWallet } from "@mobilecoin-ts/sdk";
import { INTERNALS } from "@mobilecoin-ts/sdk/internal/values";
import { beforeEach, expect, onTestFinished, test, vi } from "vitest";
import { type Device, DOMAIN, FEE, KINDS, Messenger, MOB, mob, poll } from "./messenger.ts";

const ALICE = { domain: DOMAIN, user: "alice" };

let messenger: Messenger;
let alice: Device;
let bob: Device;

beforeEach(async () => {
  messenger = new Messenger();
  alice = await messenger.join("alice");
  bob = await messenger.join("bob");
});

const listDrafts = (device: Device) => device.wallet[INTERNALS].chats.listDrafts(ALICE);
const readTotal = async (device: Device) => (await device.wallet.sync()).balance().total;

/** Confirms a payment that a node accepts and loses, and returns when it is pending. */
async function payInVain(
  device: Device,
  review = device.read().then((room) => room.review({ to: "bob", amount: "2 MOB" })),
) {
  messenger.ledger.fate = "forgotten";
  const confirmed = (await review).confirm();
  await poll(() => messenger.ledger.proposed.length).toBeGreaterThan(0);
  return { confirmed };
}

/** Confirms a payment from Alice to Bob that fails before it has a transaction. */
async function failOffline(order: { amount: string; note?: string; idempotencyKey?: string }): Promise<void> {
  const review = await (await alice.read()).review({ to: "bob", ...order });
  const outage = vi.spyOn(messenger.ledger, "networkState").mockRejectedValue(new Error("offline"));
  await expect(review.confirm()).rejects.toThrow();
  outage.mockRestore();
  await poll(() => alice.listStatuses()).toEqual(["failed"]);
}

function expire(): void {
  for (let i = 0; i < 51; i++) messenger.ledger.fund(bob.wallet.address, [0n]);
}

test.each(KINDS)("a payment whose message was lost is announced by the next chat (%s)", async (kind) => {
  messenger.outage = new Error("offline");
  await alice.pay("bob", "2 MOB");
  const [unsent] = await alice.listBubbles();
  expect(unsent).toMatchObject({
    status: "paid",
    messageId: undefined,
    amount: mob(2n),
    error: undefined,
  });
  await alice.close();
  messenger.outage = undefined;
  const reopened = await messenger.open("alice", { kind, store: alice.store });
  await poll(() => listDrafts(reopened)).toEqual([]);
  expect(messenger.list("payment")).toHaveLength(1);
  expect(await reopened.listBubbles()).toMatchObject([{ id: unsent?.id, status: "paid", error: undefined }]);
});

test("a failed announcement is repeated at the next poll, and another user's chat leaves it alone", async () => {
  messenger.outage = new Error("offline");
  await alice.pay("bob", "2 MOB");
  const other = await messenger.open("carol", { seed: "alice", store: alice.store });
  expect(await other.wallet[INTERNALS].chats.listDrafts({ ...ALICE, user: "carol" })).toEqual([]);
  messenger.outage = undefined;
  await poll(() => messenger.list("payment")).toMatchObject([{ author: "alice" }]);
});

test("a payment that can still land is pending in every tab, is not announced, and outlives its tab", async () => {
  const { confirmed } = await payInVain(alice);
  const tab = await messenger.open("alice", { store: alice.store });
  for (const device of [alice, tab]) {
    await poll(() => device.listStatuses()).toEqual(["pending"]);
    await poll(async () => Object.keys((await device.listBubbles())[0]!.actions)).toEqual(["cancel"]);
  }
  expect(messenger.list("payment")).toEqual([]);
  await alice.close();
  await expect(confirmed).rejects.toMatchObject({ code: "OutcomeUnknown" });
  messenger.ledger.fate = "appended";
  await messenger.ledger.propose(messenger.ledger.proposed[0]!);
  await poll(() => tab.listBubbles()).toMatchObject([{ status: "paid", messageId: expect.any(String) }]);
});

test("an expired payment has failed, and only a confirmed review pays it", async () => {
  const { confirmed } = await payInVain(alice);
  expire();
  await poll(() => alice.listStatuses()).toEqual(["failed"]);
  await expect(confirmed).rejects.toMatchObject({ code: "TombstonePassed" });
  await alice.close();
  messenger.ledger.fate = "appended";
  const reopened = await messenger.open("alice", { store: alice.store });
  await poll(() => reopened.listStatuses()).toEqual(["failed"]);
  const review = await (await reopened.listBubbles())[0]?.actions.review?.();
  expect(await readTotal(bob)).toBe(30n * MOB);
  await review?.confirm();
  expect(await reopened.listStatuses()).toEqual(["paid"]);
  expect(await readTotal(bob)).toBe(32n * MOB);
});

test("a payment that was confirmed offline has failed, and giving it up is free", async () => {
  const review = await (await alice.read()).review({ to: "bob", amount: "2 MOB" });
  const outage = vi.spyOn(messenger.ledger, "networkState").mockRejectedValue(new Error("offline"));
  await expect(review.confirm()).rejects.toThrow("offline");
  outage.mockRestore();
  const [failed] = await alice.listBubbles();
  expect(failed).toMatchObject({ status: "failed", amount: mob(2n), error: { message: "offline" } });

  await messenger.join("bob", { seed: "new wallet" });
  expect(Object.keys((await alice.listBubbles())[0]!.actions)).toEqual(["review", "cancel"]);
  const retry = await failed?.actions.review?.();
  await failed?.actions.cancel?.();
  await expect(retry?.confirm()).rejects.toThrow("has ended");
  expect([await alice.listBubbles(), await listDrafts(alice), await readTotal(alice)]).toEqual([
    [],
    [],
    30n * MOB,
  ]);
});

test("a cancelled payment of a request declines it, even if that message is delayed by a restart", async () => {
  const requestId = await (await bob.read()).request({ to: "alice", amount: "3 MOB" });
  const { confirmed } = await payInVain(alice, (await alice.listBubbles())[0]!.actions.review!());
  const pending = { status: "pending", requestId };
  await poll(() => alice.listBubbles()).toMatchObject([pending, pending]);
  messenger.outage = new Error("offline");
  messenger.ledger.fate = "appended";
  await (await alice.listBubbles())[1]?.actions.cancel?.();
  await expect(confirmed).rejects.toThrow();
  expect(await readTotal(alice)).toBe(30n * MOB - FEE);
  expect(await (await messenger.open("alice")).listStatuses()).toEqual(["declined"]);
  expect(await bob.listStatuses()).toEqual(["open"]);

  await alice.close();
  messenger.outage = undefined;
  await messenger.open("alice", { store: alice.store });
  await poll(() => bob.listStatuses()).toEqual(["declined"]);
});

test("a cancellation with a stray field stops the payment, and sends nothing", async () => {
  await payInVain(alice);
  const [pending] = await alice.listBubbles();
  await expect(Reflect.apply(pending!.actions.cancel!, undefined, [{ fee: 1n }])).rejects.toThrow(
    "field `fee`",
  );
  expect(alice.wallet.openPayments.filter(({ cancels }) => cancels !== undefined)).toEqual([]);
  expect((await alice.wallet.payments()).payments).toMatchObject([{ isCancelRequested: true }]);
});

test("a cancellation that cannot be sent keeps the draft, because the payment can still land", async () => {
  await payInVain(alice);
  const [pending] = await alice.listBubbles();
  const outage = vi.spyOn(messenger.ledger, "provenTxOuts").mockRejectedValue(new Error("offline"));
  await expect(pending?.actions.cancel?.()).rejects.toThrow();
  expect(await alice.listStatuses()).toEqual(["pending"]);
  messenger.ledger.fate = "appended";
  await messenger.ledger.propose(messenger.ledger.proposed[0]!);
  outage.mockRestore();
  await poll(() => alice.listBubbles()).toMatchObject([{ status: "paid", messageId: expect.any(String) }]);
});

test("a key that has paid returns its payment and announces nothing, on any store", async () => {
  const early = await (await alice.read()).review({
    to: "bob",
    amount: "25 MOB",
    idempotencyKey: "gift bob",
  });
  const laptop = await messenger.open("alice");
  const racing = await (await laptop.read()).review({
    to: "bob",
    amount: "25 MOB",
    idempotencyKey: "gift bob",
  });
  await alice.pay("bob", "25 MOB", "gift bob");
  for (const review of [early, racing])
    expect(await review.confirm()).toMatchObject({ id: "gift bob", outcome: "paid" });
  for (const device of [alice, await messenger.open("alice")]) {
    const room = await device.read();
    const review = await room.review({ to: "bob", amount: "25 MOB", idempotencyKey: "gift bob" });
    expect(review).toMatchObject({ isPaid: true, amount: mob(25n), total: mob(0n) });
    expect(await review.confirm()).toMatchObject({ id: "gift bob", outcome: "paid" });
    await expect(device.pay("bob", "1 MOB", "gift bob")).rejects.toMatchObject({
      code: "IdempotencyKeyReused",
    });
  }
  expect([await listDrafts(alice), await listDrafts(laptop)]).toEqual([[], []]);
  expect([messenger.list("payment").length, await readTotal(bob)]).toEqual([1, 55n * MOB]);
});

test("a key may contain the word undefined only if its recipient's id does", async () => {
  await expect(alice.pay("bob", "2 MOB", "gift undefined")).rejects.toThrow("other payments may share it");
  await messenger.join("undefined");
  expect(await alice.pay("undefined", "2 MOB", "gift undefined")).toMatchObject({ outcome: "paid" });
});

test("a key that has paid returns its payment after the payee has replaced their wallet", async () => {
  const paid = await alice.pay("bob", "2 MOB", "gift bob");
  const replacement = await messenger.open("bob", { seed: "new phone" });
  await replacement.read();
  // A profile keeps only its latest address.
  messenger.messages.splice(1, 1);
  messenger.post("bob", await replacement.chat.addressMessage());
  for (const device of [alice, await messenger.open("alice")]) {
    const review = await (await device.read()).review({
      to: "bob",
      amount: "2 MOB",
      idempotencyKey: "gift bob",
    });
    expect(review).toMatchObject({ isPaid: true, total: mob(0n) });
    expect(await review.confirm()).toMatchObject({ id: paid.id, outcome: "paid" });
    await expect(device.pay("bob", "1 MOB", "gift bob")).rejects.toMatchObject({
      code: "IdempotencyKeyReused",
    });
  }
  expect([messenger.list("payment").length, await readTotal(replacement)]).toEqual([1, 0n]);
});

test("a failed draft disappears once another device has paid its key", async () => {
  await failOffline({ amount: "2 MOB", idempotencyKey: "rent" });
  await (await messenger.open("alice")).pay("bob", "2 MOB", "rent");
  await poll(() => alice.read().then(() => listDrafts(alice))).toEqual([]);
  expect([await alice.listStatuses(), messenger.list("payment").length]).toEqual([["paid"], 1]);
});

test("a tab cannot remove a draft that another tab is paying again", async () => {
  await failOffline({ amount: "2 MOB", idempotencyKey: "rent" });
  await alice.chat.close();
  const { chats } = alice.wallet[INTERNALS];
  await alice.wallet[INTERNALS].stop("rent");
  const stopped = await chats.readDraft(ALICE, "rent");
  expect(stopped?.finish).toEqual({ text: undefined });

  const tab = await messenger.open("alice", { store: alice.store });
  const save = tab.wallet[INTERNALS].chats.saveDraft.bind(tab.wallet[INTERNALS].chats);
  const states: unknown[] = [];
  vi.spyOn(tab.wallet[INTERNALS].chats, "saveDraft").mockImplementation(async (...call) => {
    const isStored = await save(...call);
    await chats.removeDraft(ALICE, "rent", stopped?.revision ?? "");
    states.push(await chats.readDraft(ALICE, "rent"));
    return isStored;
  });
  await tab.pay("bob", "2 MOB", "rent");
  expect(states.at(-1)).toMatchObject({ outcome: "unknown" });
  expect(states.at(-1)).not.toHaveProperty("finish");
  expect(messenger.list("payment")).toHaveLength(1);
});

test("no transaction is sent if its draft cannot be stored, or if the fee has risen", async () => {
  const room = await alice.read();
  const save = vi.spyOn(alice.wallet[INTERNALS].chats, "saveDraft").mockRejectedValue(new Error("disk full"));
  await expect((await room.review({ to: "bob", amount: "1 MOB" })).confirm()).rejects.toThrow("disk full");
  save.mockRestore();
  const review = await room.review({ to: "bob", amount: "2 MOB" });
  messenger.ledger.minimumFees = new Map([[0n, 2n * FEE]]);
  await expect(review.confirm()).rejects.toMatchObject({ code: "FeeTooHigh" });
  expect(messenger.ledger.proposed).toEqual([]);
  const again = await (await alice.listBubbles())[0]?.actions.review?.();
  expect(again?.fee.value).toBe(2n * FEE);
  expect(await again?.confirm()).toMatchObject({ outcome: "paid", fee: 2n * FEE });
});

test("a call that has stored no transaction yet is pending in another tab", async () => {
  const review = await (await alice.read()).review({ to: "bob", amount: "2 MOB" });
  const tab = await messenger.open("alice", { store: alice.store });
  const saving = Promise.withResolvers<void>();
  const saveDraft = alice.wallet[INTERNALS].chats.saveDraft.bind(alice.wallet[INTERNALS].chats);
  vi.spyOn(alice.wallet[INTERNALS].chats, "saveDraft").mockImplementation((identity, draft) =>
    saveDraft(identity, draft).finally(() => saving.promise),
  );
  const confirmed = review.confirm();
  await poll(() => tab.listBubbles()).toHaveLength(1);
  expect([await tab.listStatuses(), messenger.ledger.proposed]).toEqual([["pending"], []]);
  saving.resolve();
  await confirmed;
});

test("a failed draft disappears once another device has cancelled its key", async () => {
  await failOffline({ amount: "2 MOB", idempotencyKey: "gift" });
  const laptop = await messenger.open("alice");
  const order = { to: "bob", amount: "2 MOB", idempotencyKey: "gift" };
  await payInVain(laptop, (await laptop.read()).review(order));
  messenger.ledger.fate = "appended";
  await (await laptop.listBubbles())[0]?.actions.cancel?.();
  await poll(() => alice.listBubbles()).toEqual([]);
  expect(messenger.list("payment")).toEqual([]);
});

test.each([
  ["2 MOB", { amount: mob(2n), note: "first" }],
  ["3 MOB", { amount: mob(3n), note: "second" }],
])("a failed key that then pays %s announces what it paid", async (amount, announced) => {
  await failOffline({ amount: "2 MOB", note: "first", idempotencyKey: "gift" });
  const room = await alice.read();
  await (await room.review({ to: "bob", amount, note: "second", idempotencyKey: "gift" })).confirm();
  expect(await alice.listBubbles()).toMatchObject([{ status: "paid", ...announced }]);
  expect(await bob.listBubbles()).toMatchObject([{ status: "paid", ...announced }]);
});

test.each(["amount", "payee"])("a draft is not announced if its key has paid another %s", async (other) => {
  await failOffline({ amount: "2 MOB", idempotencyKey: "gift" });
  const to = other === "payee" ? (await messenger.open("carol")).wallet.address : bob.wallet.address;
  const payment = await alice.wallet.pay(
    { to, amount: other === "amount" ? "3 MOB" : "2 MOB" },
    { idempotencyKey: "gift" },
  );
  await payment.confirmed();
  await poll(() => alice.read().then(() => listDrafts(alice))).toEqual([]);
  expect([await alice.listBubbles(), messenger.list("payment")]).toEqual([[], []]);
});

test("a draft is not announced if its key has paid the same value in another token", async () => {
  await failOffline({ amount: "2 MOB", idempotencyKey: "gift" });
  messenger.ledger.fund(alice.wallet.address, [3n * MOB], 1n);
  const payee = { to: bob.wallet.address, amount: { value: 2n * MOB, tokenId: 1n } };
  await (await alice.wallet.pay(payee, { idempotencyKey: "gift" })).confirmed();
  await poll(() => alice.read().then(() => listDrafts(alice))).toEqual([]);
  expect(messenger.list("payment")).toEqual([]);
});

test("a review waits for the change of a payment that starts during its quote", async () => {
  const room = await alice.read();
  const first = await room.review({ to: "bob", amount: "25 MOB" });
  const quote = alice.wallet.quote.bind(alice.wallet);
  const failed = Promise.withResolvers<void>();
  vi.spyOn(alice.wallet, "quote").mockImplementationOnce(
    async (...[to, options]: Parameters<OpenWallet["quote"]>) => {
      await payInVain(alice, Promise.resolve(first));
      return quote(to, options).finally(failed.resolve);
    },
  );
  const second = room.review({ to: "bob", amount: "1 MOB" });
  await failed.promise;
  messenger.ledger.fate = "appended";
  await messenger.ledger.propose(messenger.ledger.proposed[0]!);
  expect(await second).toMatchObject({ amount: mob(1n) });
});

test("a review includes the merges that its payment needs", async () => {
  messenger.ledger.fund(bob.wallet.address, Array<bigint>(200).fill(1n));
  messenger.ledger.fund(alice.wallet.address, Array<bigint>(17).fill(MOB));
  const review = await (await alice.read()).review({ to: "bob", amount: "46 MOB" });
  expect(review.fee.value).toBe(2n * FEE);
  await review.confirm();
  expect([await alice.listStatuses(), await readTotal(alice)]).toEqual([["paid"], MOB - 2n * FEE]);
});

/** Returns the code of Bob's new request to Alice, and her bubble for it. */
async function requestFromAlice() {
  await (await bob.read()).request({ to: "alice", amount: "2 MOB" });
  const [bubble] = await alice.listBubbles();
  return { code: String(messenger.list("request")[0]?.fields.content), bubble: bubble! };
}

test("a request with a pending payment under another key cannot be reviewed or confirmed", async () => {
  const { code, bubble } = await requestFromAlice();
  const review = await bubble.actions.review!();
  messenger.ledger.fate = "forgotten";
  await alice.wallet.pay({ to: code, amount: "1 MOB" });
  await expect(bubble.actions.review!()).rejects.toMatchObject({ data: { reason: "partlyPaid" } });
  await expect(review.confirm()).rejects.toMatchObject({ data: { reason: "partlyPaid", outcome: "unpaid" } });
});

test("an expired transaction is not rebuilt for a request that another device has paid", async () => {
  const { code, bubble } = await requestFromAlice();
  const { confirmed } = await payInVain(alice, bubble.actions.review!());
  const other = await messenger.open("alice");
  messenger.ledger.fate = "appended";
  await (await other.wallet.pay({ to: code })).confirmed();
  expire();
  await confirmed.catch(() => {});
  expect(await readTotal(bob)).toBe(32n * MOB);
});

test.each(KINDS)(
  "the wallet's list cannot retry a chat's payment without the chat's checks (%s)",
  async (kind) => {
    await failOffline({ amount: "2 MOB" });
    await alice.close();
    const { wallet } = await messenger.open("alice", { kind, store: alice.store });
    const [id = ""] = (await wallet.history()).unfinished;
    let shown: readonly string[] = [];
    onTestFinished(
      wallet.watchPayment(id, ({ status, actions }) => {
        shown = [status, ...Object.keys(actions)];
      }),
    );
    await poll(() => shown).toEqual(["unpaid", "cancel"]);
  },
);
