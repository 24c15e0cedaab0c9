import { describeError, readOutcome } from "@mobilecoin-ts/client";
import { memoryStore, type Store } from "@mobilecoin-ts/sdk";
import { INTERNALS } from "@mobilecoin-ts/sdk/internal/values";
import { beforeEach, expect, onTestFinished, test, vi } from "vitest";
import { type Device, DOMAIN, KINDS, Messenger, MOB, mob, poll } from "./messenger.ts";

const KEY = "withdrawal 1";
const REUSED = { code: "IdempotencyKeyReused" };

let messenger: Messenger;
let alice: Device;
let bob: Device;

beforeEach(async () => {
  messenger = new Messenger();
  alice = await messenger.join("alice");
  bob = await messenger.join("bob");
});

const review = async (device: Device) =>
  (await device.read()).review({ to: "bob", amount: "2 MOB", idempotencyKey: KEY });

/** Returns the whole MOB that each wallet has received, apart from its first funds. */
const listGains = (...devices: Device[]) =>
  Promise.all(devices.map(async ({ wallet }) => (await wallet.sync()).balance().total / MOB - 30n));

const replaceWallet = (seed = "second") => messenger.join("bob", { seed });

/** Starts a payment whose transaction a node accepts and loses, and returns that transaction. */
async function loseTransaction(pay: () => Promise<unknown>) {
  const { ledger } = messenger;
  const count = ledger.proposed.length;
  ledger.fate = "forgotten";
  pay().catch(() => {});
  await poll(() => ledger.proposed.length).toBeGreaterThan(count);
  return ledger.proposed.at(-1)!;
}

async function expire(device: Device, key = KEY): Promise<void> {
  for (let i = 0; i < 51; i++) messenger.ledger.fund(bob.wallet.address, [0n]);
  await poll(() => device.wallet.sync().then(() => device.wallet.payment(key))).toMatchObject({
    outcome: "unpaid",
  });
  messenger.ledger.fate = "appended";
}

async function failPayout(device: Device): Promise<void> {
  await loseTransaction(() => device.pay("bob", "2 MOB", KEY));
  await expire(device);
}

async function copyStore(store: Store): Promise<Store> {
  const copy = memoryStore();
  for (const name of await store.names("")) {
    const bytes = await store.get(name);
    await copy.update(name, () => bytes);
  }
  return copy;
}

/** Removes every message except the latest one, which is Bob's address. */
const forgetMessages = () => messenger.messages.splice(0, messenger.messages.length - 1);

test.each(KINDS)("a failed payout pays the member's new address once (%s)", async (kind) => {
  const device = await messenger.open("alice", { kind });
  await failPayout(device);
  const second = await replaceWallet();
  forgetMessages();
  const retry = await review(device);
  const payee = { to: second.wallet.address, amount: "2 MOB" };
  await expect(device.wallet.pay(payee, { idempotencyKey: KEY })).rejects.toMatchObject(REUSED);

  expect(await retry.confirm()).toMatchObject({ id: KEY, outcome: "paid" });
  expect(await review(device)).toMatchObject({ isPaid: true });
  expect(await listGains(bob, second)).toEqual([0n, 2n]);
  for (const reader of [device, second])
    await poll(() => reader.listBubbles()).toMatchObject([{ status: "paid", amount: mob(2n) }]);
  expect((await device.wallet.payment(KEY))?.attempts.map(({ state }) => state)).toEqual(["failed", "paid"]);
  const { entries } = await device.wallet.history();
  expect(entries.filter(({ paymentId }) => paymentId === KEY)).toHaveLength(1);
  const former = { to: bob.wallet.address, amount: "2 MOB" };
  await expect(device.wallet.pay(former, { idempotencyKey: KEY })).rejects.toMatchObject(REUSED);
});

test("nothing pays the new address while an old transaction can land", async () => {
  const tx = await loseTransaction(() => alice.pay("bob", "2 MOB", KEY));
  const second = await replaceWallet();
  await expect(review(alice)).rejects.toMatchObject({ code: "OutcomeUnknown", data: { outcome: "unknown" } });
  expect(Object.keys((await alice.listBubbles())[0]!.actions)).toEqual(["cancel"]);
  messenger.ledger.fate = "appended";
  await messenger.ledger.propose(tx);
  expect(await review(alice)).toMatchObject({ isPaid: true });
  expect(await listGains(bob, second)).toEqual([2n, 0n]);
});

test("a confirmation does not redirect a payout that another tab has sent again", async () => {
  await failPayout(alice);
  await replaceWallet();
  const retry = await review(alice);
  const tab = await messenger.open("alice", { store: alice.store });
  const former = { to: bob.wallet.address, amount: "2 MOB" };
  await loseTransaction(() => tab.wallet.pay(former, { idempotencyKey: KEY }));
  await expect(retry.confirm()).rejects.toMatchObject({ code: "OutcomeUnknown" });
});

test("a tab's earlier review cannot pay the former address after the retry has failed too", async () => {
  await failPayout(alice);
  const stale = await review(await messenger.open("alice", { store: alice.store }));
  const second = await replaceWallet();
  await failPayout(alice);
  await expect(stale.confirm()).rejects.toThrow("another address");
  const third = await replaceWallet("third");
  forgetMessages();
  await (await review(alice)).confirm();
  expect(await listGains(bob, second, third)).toEqual([0n, 0n, 2n]);
});

test("two stores that retry with different addresses pay once", async () => {
  await failPayout(alice);
  const restored = await messenger.open("alice", { store: await copyStore(alice.store) });
  const second = await replaceWallet();
  const retry = await review(alice);
  const tx = await loseTransaction(retry.confirm);
  const third = await replaceWallet("third");
  messenger.ledger.fate = "appended";
  await (await review(restored)).confirm();
  await messenger.ledger.propose(tx).catch(() => {});
  await expect(retry.confirm()).rejects.toMatchObject(REUSED);
  expect(await listGains(bob, second, third)).toEqual([0n, 0n, 2n]);

  await replaceWallet("fourth");
  for (const device of [alice, restored, await messenger.open("alice")])
    expect(await review(device)).toMatchObject({ isPaid: true, amount: mob(2n) });
  expect(messenger.list("payment")).toHaveLength(1);
});

test("a confirmation returns the payment that another device has made to the former address", async () => {
  await failPayout(alice);
  const early = await review(await messenger.open("alice"));
  const second = await replaceWallet();
  const retry = await review(alice);
  await early.confirm();
  await alice.wallet.sync();
  expect(await retry.confirm()).toMatchObject({ outcome: "paid", amount: 2n * MOB });
  expect(await listGains(bob, second)).toEqual([2n, 0n]);
});

test("the store remembers a paid key's member if no message names the former address", async () => {
  await alice.pay("bob", "2 MOB", KEY);
  await replaceWallet();
  forgetMessages();
  expect(await review(alice)).toMatchObject({ isPaid: true });
  await expect(review(await messenger.open("alice"))).rejects.toMatchObject(REUSED);
});

test("a new store finds the paid address in any room that it has read", async () => {
  await alice.pay("bob", "2 MOB", KEY);
  await replaceWallet();
  const earlier = forgetMessages();
  // Only Alice's payment message names the address, so no record has it.
  const loaded = await messenger.open("alice");
  await loaded.chat.read("other", earlier.slice(2));
  expect(await review(loaded)).toMatchObject({ isPaid: true });

  const first = await messenger.open("alice");
  await first.chat.read("other", earlier);
  await first.close();
  expect(await review(await messenger.open("alice", { store: first.store }))).toMatchObject({ isPaid: true });
});

test.each(KINDS)(
  "a retry's outcome is unknown while a killed call to the former address has its lease (%s)",
  async (kind) => {
    let killed: Store | undefined;
    vi.spyOn(alice.wallet[INTERNALS].chats, "saveDraft").mockImplementation(async () => {
      killed ??= await copyStore(alice.store);
      throw new Error("killed");
    });
    await expect(alice.pay("bob", "2 MOB", KEY)).rejects.toThrow("killed");
    const restarted = await messenger.open("alice", { kind, store: killed! });
    expect(await review(restarted)).toMatchObject({ isPaid: false });
    const second = await replaceWallet();
    forgetMessages();
    await expect(review(restarted)).rejects.toMatchObject({ code: "OutcomeUnknown" });

    const now = Date.now;
    const clock = vi.spyOn(Date, "now").mockImplementation(() => now() + 61_000);
    onTestFinished(() => clock.mockRestore());
    await (await review(restarted)).confirm();
    expect(await listGains(bob, second)).toEqual([0n, 2n]);
  },
);

test("a confirmation's outcome is unknown if another tab has since started a call to the former address", async () => {
  const stale = await review(alice);
  await replaceWallet();
  const tab = await messenger.open("alice", { store: alice.store });
  const retry = await review(tab);
  const { promise, reject } = Promise.withResolvers<boolean>();
  // The chat cannot close until the save has ended.
  onTestFinished(() => reject(new Error("the test has ended")));
  const save = vi.spyOn(alice.wallet[INTERNALS].chats, "saveDraft").mockReturnValue(promise);
  // The first tab has not learned of the new address.
  const facts = await alice.wallet[INTERNALS].chats.readMember({ domain: DOMAIN, user: "alice" }, "nobody");
  vi.spyOn(alice.wallet[INTERNALS].chats, "readMember").mockResolvedValue(facts);
  const running = stale.confirm();
  await poll(() => save.mock.calls.length).toBeGreaterThan(0);
  await expect(retry.confirm()).rejects.toMatchObject({ code: "OutcomeUnknown" });
  const other = await (await tab.read()).review({ to: "bob", amount: "3 MOB", idempotencyKey: KEY });
  await expect(other.confirm()).rejects.toMatchObject(REUSED);
  reject(new Error("disk full"));
  await expect(running).rejects.toThrow("disk full");
});

test.each(["failed", "paid"])("a %s key rejects another member, amount or token", async (state) => {
  await (state === "paid" ? alice.pay("bob", "2 MOB", KEY) : failPayout(alice));
  await replaceWallet();
  // Carol has had Bob's former address too.
  await messenger.join("carol", { seed: "bob" });
  await messenger.join("carol");
  const room = await alice.read();
  for (const order of [
    { to: "carol", amount: mob(2n) },
    { to: "bob", amount: mob(3n) },
    { to: "bob", amount: { value: 2n * MOB, tokenId: 1n } },
  ])
    await expect(room.review({ ...order, idempotencyKey: KEY })).rejects.toMatchObject(REUSED);
});

test("a failed draft's review pays the current address with its note, even after an interrupted retry", async () => {
  await loseTransaction(async () =>
    (await (await alice.read()).review({ to: "bob", amount: "2 MOB", note: "Lunch" })).confirm(),
  );
  await expire(alice, (await alice.wallet.payments()).payments[0]?.id);
  const second = await replaceWallet();
  const retry = async () => (await (await alice.listBubbles())[0]!.actions.review!()).confirm();
  await poll(() => alice.listStatuses()).toEqual(["failed"]);
  const save = vi.spyOn(alice.wallet[INTERNALS].chats, "saveDraft").mockRejectedValue(new Error("disk full"));
  await expect(retry()).rejects.toThrow("disk full");
  save.mockRestore();

  // The saved call now has the second address, and the draft has the first, to which Bob returns.
  await bob.read();
  messenger.post("bob", await bob.chat.addressMessage());
  await retry();
  expect(await listGains(bob, second)).toEqual([2n, 0n]);
  expect(await bob.listBubbles()).toMatchObject([{ status: "paid", note: "Lunch" }]);
});

test("a failed draft is not redirected to the payer's own account", async () => {
  await failPayout(alice);
  await replaceWallet("alice");
  await expect((await alice.listBubbles())[0]?.actions.review?.()).rejects.toThrow("own account");
});

test("an unsent transaction is replaced only by the process that built it", async () => {
  await alice.wallet.prepare({ to: bob.wallet.address, amount: "2 MOB" }, { idempotencyKey: KEY });
  const restored = await messenger.open("alice", { store: await copyStore(alice.store) });
  const second = await replaceWallet();
  await expect((await review(restored)).confirm()).rejects.toMatchObject({ code: "OutcomeUnknown" });
  await (await review(alice)).confirm();
  expect(await listGains(bob, second)).toEqual([0n, 2n]);
});

test.each([
  ["a legacy lock", {}, { changeTo: 1n }],
  ["a request", { paymentRequestId: 7n }, {}],
])("a key with %s must be cancelled before a new one pays", async (_name, fields, options) => {
  const payee = { to: bob.wallet.address, amount: "2 MOB", ...fields };
  await loseTransaction(() => alice.wallet.pay(payee, { ...options, idempotencyKey: KEY }));
  await expire(alice);
  const second = await replaceWallet();
  const count = messenger.ledger.proposed.length;
  const error = await review(alice).catch((reason: unknown) => reason);
  expect(error).toMatchObject({ code: "InvalidPayment", data: { obstacle: "cancelFirst" } });
  expect([readOutcome(error).outcome, messenger.ledger.proposed.length]).toEqual(["unpaid", count]);
  expect(describeError(error)).toContain("Cancel this payment");

  expect(await alice.wallet.cancel(KEY)).toMatchObject({ isCancelled: true });
  await expect(review(alice)).rejects.toMatchObject({ ...REUSED, data: { by: "cancellation" } });
  await alice.pay("bob", "2 MOB", "withdrawal 2");
  expect(await listGains(bob, second)).toEqual([0n, 2n]);
});

test("a key that was barred is not redirected", async () => {
  await failPayout(alice);
  await expect(alice.wallet[INTERNALS].cancelKey(KEY, { maxFee: 1n })).rejects.toMatchObject({
    code: "FeeTooHigh",
  });
  await replaceWallet();
  await expect(review(alice)).rejects.toThrow("final cancellation");
});
