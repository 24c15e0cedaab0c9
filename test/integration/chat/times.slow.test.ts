import { expect, onTestFinished, test, vi } from "vitest";
import { type Device, Messenger, MOB } from "./messenger.ts";

const YEAR_MS = 365 * 86_400_000;

async function withClock<Result>(offsetMs: number, run: () => Promise<Result>): Promise<Result> {
  const clock = vi.spyOn(Date, "now").mockReturnValue(Date.now() + offsetMs);
  onTestFinished(() => clock.mockRestore());
  return run().finally(() => clock.mockRestore());
}

async function request(device: Device, messages?: Messenger["messages"]): Promise<void> {
  await (await device.read(messages)).request({ to: "alice", amount: "1 MOB" });
}

function createProfile({ wallet }: Device) {
  const address = String(wallet.address);
  const text = JSON.stringify({ mobilecoin: 1, kind: "address", fromAddress: address });
  return { id: `profile ${address}`, author: "bob", address, text };
}

function expectCurrent(time: unknown): void {
  expect(Math.abs(Number(time) - Date.now())).toBeLessThan(600_000);
}

test("an undated profile loses to a later address message, and dates no request or payment", async () => {
  const messenger = new Messenger();
  const alice = await messenger.join("alice");
  const old = await messenger.open("bob");
  messenger.messages.push(createProfile(old));
  await request(old);
  expect(await alice.listStatuses()).toEqual(["open"]);

  const bob = await messenger.join("bob", { seed: "new wallet" });
  expect((await bob.read()).isAddressShared).toBe(true);
  await request(old);
  await request(bob);
  await bob.pay("alice", "1 MOB");
  expect(await alice.listStatuses()).toEqual(["replaced", "replaced", "open", "paid"]);
  for (const { fields } of [...messenger.list("request"), ...messenger.list("payment")])
    expectCurrent(fields.time);
});

test("a request with a wrong date dates no later message, and a new wallet replaces it without having read it", async () => {
  const messenger = new Messenger();
  const alice = await messenger.join("alice");
  const bob = await messenger.join("bob");
  const addresses = [...messenger.messages];
  await withClock(YEAR_MS, () => request(bob));
  await request(bob);
  expectCurrent(messenger.list("request")[1]?.fields.time);
  expectCurrent(JSON.parse(await bob.chat.addressMessage()).time);

  const next = await messenger.open("bob", { seed: "new wallet" });
  await next.read(addresses);
  messenger.post("bob", await next.chat.addressMessage());
  expect(await alice.listStatuses()).toEqual(["replaced", "replaced"]);
});

test("a request from the current wallet is open, even in a room whose former address has a later date", async () => {
  const messenger = new Messenger();
  const alice = await messenger.join("alice");
  await withClock(YEAR_MS, () => messenger.join("bob"));
  const bob = await messenger.open("bob", { seed: "new wallet" });
  await request(bob);
  const shared = messenger.post("bob", await bob.chat.addressMessage());
  await withClock(-YEAR_MS, () => request(bob));
  expect(await alice.listStatuses()).toEqual(["open", "open"]);
  expect(await alice.listStatuses(messenger.messages.filter((other) => other !== shared))).toEqual([
    "open",
    "open",
  ]);
});

test("a new address replaces the request of a wallet that had no address message and a fast clock", async () => {
  const messenger = new Messenger();
  const alice = await messenger.join("alice");
  const old = await messenger.open("bob");
  await withClock(YEAR_MS, () => request(old));
  await messenger.join("bob", { seed: "new wallet" });
  expect(await alice.listStatuses()).toEqual(["replaced"]);
});

test("the greater code wins between two undated profiles, in any order", async () => {
  const messenger = new Messenger();
  const devices = [await messenger.open("bob"), await messenger.open("bob", { seed: "new wallet" })];
  const profiles = devices.map(createProfile);
  const winner = profiles.map(({ address }) => address).sort()[1];
  for (const messages of [profiles, profiles.toReversed()])
    for (const device of devices)
      expect((await device.read(messages)).isAddressShared).toBe(String(device.wallet.address) === winner);
});

test("a request under an undated profile is replaced by a wallet that has read neither", async () => {
  const messenger = new Messenger();
  const alice = await messenger.join("alice");
  const old = await messenger.open("bob");
  await request(old, [createProfile(old)]);
  const next = await messenger.open("bob", { seed: "new wallet" });
  messenger.post("bob", await next.chat.addressMessage());
  expect(await alice.listStatuses()).toEqual(["replaced"]);
});

test("only the winner of two undated profiles has an open request", async () => {
  const messenger = new Messenger();
  const alice = await messenger.join("alice");
  const devices = [await messenger.open("bob"), await messenger.open("bob", { seed: "new wallet" })];
  messenger.messages.push(...devices.map(createProfile));
  for (const device of devices) await request(device);
  expect((await alice.listStatuses()).toSorted()).toEqual(["open", "replaced"]);
});

const ORDER = { to: "bob", amount: "1 MOB" };
const REPLACED = { data: { obstacle: "replacedElsewhere" } };

/** Returns a room that has only the address of one of Bob's wallets, which has read no message. */
async function share(messenger: Messenger, seed: string, offsetMs: number) {
  const { chat } = await messenger.open("bob", { seed });
  const text = await withClock(offsetMs, () => chat.addressMessage());
  return [{ id: text, author: "bob", text }];
}

async function review({ chat }: Device, room: string, messages: Messenger["messages"]) {
  return (await chat.read(room, messages)).review(ORDER);
}

/** Shares the new wallet's address in the lost wallet's room, and checks that both rooms then pay it. */
async function expectRemedy(
  messenger: Messenger,
  alice: Device,
  lost: Messenger["messages"],
  current: Messenger["messages"],
) {
  const bob = await messenger.open("bob", { seed: "current" });
  await bob.read(lost);
  const text = await withClock(-YEAR_MS, () => bob.chat.addressMessage());
  const shared = await review(alice, "lost", [...lost, { id: text, author: "bob", text }]);
  expect([shared.warning, (await review(alice, "current", current)).warning]).toEqual([undefined, undefined]);
  await shared.confirm();
  expect((await bob.wallet.sync()).balance().total).toBe(MOB);
}

test("the payer's wrong clock does not make a lost wallet the latest", async () => {
  const messenger = new Messenger();
  const alice = await messenger.join("alice");
  const lost = await share(messenger, "lost", -YEAR_MS / 2);
  const current = await share(messenger, "current", -YEAR_MS / 4);
  await withClock(-YEAR_MS, () => alice.chat.read("current", current));
  await expect(review(alice, "lost", lost)).rejects.toMatchObject(REPLACED);
  expect(await review(alice, "current", current)).toMatchObject({ isPaid: false });
});

test.each(["lost", "current"] as const)(
  "a lost wallet with a fast clock is not paid if the %s room is read first",
  async (first) => {
    const messenger = new Messenger();
    const alice = await messenger.join("alice");
    const rooms = {
      lost: await share(messenger, "lost", YEAR_MS),
      current: await share(messenger, "current", 0),
    };
    await alice.chat.read("without bob", []);
    expect(await review(alice, first, rooms[first])).toMatchObject({ warning: undefined });
    await alice.chat.read("current", rooms.current);
    await expect(review(alice, "lost", rooms.lost)).rejects.toMatchObject(REPLACED);
    await expect(review(alice, "current", rooms.current)).rejects.toMatchObject(REPLACED);
    await alice.chat.read("also lost", rooms.lost);
    await expectRemedy(messenger, alice, rooms.lost, rooms.current);
  },
);

test("a new wallet with a fast clock is paid in a room where it has replaced the former one", async () => {
  const messenger = new Messenger();
  const alice = await messenger.join("alice");
  const lost = await share(messenger, "lost", 0);
  await alice.chat.read("lost", lost);
  const both = [...lost, ...(await share(messenger, "current", YEAR_MS))];
  expect(await review(alice, "both", both)).toMatchObject({ warning: undefined });
});

test("a future date is no obstacle if the other address has one too, or if it follows an undated profile", async () => {
  const messenger = new Messenger();
  const alice = await messenger.join("alice");
  const lost = await share(messenger, "lost", -YEAR_MS);
  const current = await share(messenger, "current", 0);
  await alice.chat.read("lost", lost);
  await withClock(-2 * YEAR_MS, () => review(alice, "current", current));

  const bob = await messenger.open("bob", { seed: "current" });
  await bob.read([createProfile(bob)]);
  const successor = [messenger.post("bob", await bob.chat.addressMessage())];
  expect(await review(alice, "current", successor)).toMatchObject({ warning: undefined });
});

test("a wallet that a slow clock has dated can be paid once it has read the former address", async () => {
  const messenger = new Messenger();
  const alice = await messenger.join("alice");
  const lost = await share(messenger, "lost", -3_600_000);
  await alice.chat.read("lost", lost);
  const current = await share(messenger, "current", -YEAR_MS);
  await expect(review(alice, "current", current)).rejects.toMatchObject(REPLACED);
  await expectRemedy(messenger, alice, lost, current);
});

test("a former address that is loaded much later causes no warning", async () => {
  const messenger = new Messenger();
  const alice = await messenger.join("alice");
  const lost = await share(messenger, "lost", -YEAR_MS);
  const current = await share(messenger, "current", -3_600_000);
  await withClock(-3_600_000, () => alice.chat.read("current", current));
  await alice.chat.read("lost", lost);
  expect(await review(alice, "current", current)).toMatchObject({ warning: undefined });
});
