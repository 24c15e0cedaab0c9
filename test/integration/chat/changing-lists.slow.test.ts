import { describeError } from "@mobilecoin-ts/client";
import { INTERNALS } from "@mobilecoin-ts/sdk/internal/values";
import { expect, onTestFinished, test, vi } from "vitest";
import { Messenger, ROOM } from "./messenger.ts";

/** Returns a room with Bob's requests to Alice, whose last message withdraws the first. */
async function setUp(count: number) {
  const messenger = new Messenger();
  const alice = await messenger.join("alice");
  const bob = await messenger.join("bob");
  const room = await bob.read();
  for (let i = 0; i < count; i++) await room.request({ to: "alice", amount: "1 MOB", note: `note ${i}` });
  await (await bob.listBubbles())[0]!.actions.withdraw!();
  await alice.wallet.sync();
  return { messenger, alice, bob };
}

test("a list that is changed in place yields the same bubbles as a first read", async () => {
  const { messenger, alice } = await setUp(80);
  const all = messenger.messages.map((message) => ({ ...message }));
  const messages = all.slice(30, 40);
  const edits = [
    () => {},
    () => messages.push(all[50]!),
    () => messages.unshift(all[10]!, all[2]!),
    () => messages.splice(4, 2),
    () => messages.reverse(),
    () => messages.push(...all),
    () => Object.assign(all.at(-1)!, { text: "not a withdrawal" }),
    () => Object.assign(all[20]!, { author: "carol" }),
    () => messages.splice(0, 5),
    () => messages.splice(0),
  ];
  const describe = async (id: string) =>
    (await alice.chat.read(id, messages)).bubbles.map(({ actions, ...bubble }) => [
      bubble,
      Object.keys(actions),
    ]);
  for (const [i, edit] of edits.entries()) {
    const earlier = (await alice.chat.read(ROOM, messages)).bubbles;
    const copy = [...earlier];
    edit();
    expect(await describe(ROOM)).toEqual(await describe(`new room ${i}`));
    expect(earlier).toEqual(copy);
  }
});

test("each read sees the list as it was at the call, and a failed read loses no change", async () => {
  const { messenger, alice } = await setUp(1);
  const messages = [...messenger.messages];
  const first = alice.chat.read(ROOM, messages);
  const withdrawal = messages.pop()!;
  const second = alice.chat.read(ROOM, messages);
  expect([(await first).bubbles[0]?.status, (await second).bubbles[0]?.status]).toEqual(["closed", "open"]);

  const read = vi.spyOn(alice.wallet[INTERNALS].chats, "readMessages");
  for (const [list, status] of [
    [messages, "open"],
    [[...messages, withdrawal], "withdrawn"],
  ] as const) {
    read.mockRejectedValueOnce(new Error("the worker has stopped"));
    await expect(alice.chat.read(ROOM, [...messages, withdrawal])).rejects.toThrow("has stopped");
    expect(await alice.listStatuses(list)).toEqual([status]);
  }
});

test("requests expire one after another, although their messages are unchanged", async () => {
  const { alice, bob } = await setUp(1);
  const now = Date.now();
  for (const hours of [2, 1])
    await (await bob.read()).request({ to: "alice", amount: "1 MOB", expiresAt: now + hours * 3_600_000 });
  const clock = vi.spyOn(Date, "now");
  onTestFinished(() => clock.mockRestore());
  for (const hours of [0, 1, 2]) {
    clock.mockReturnValue(now + hours * 3_600_000);
    expect((await alice.listStatuses()).filter((status) => status === "expired")).toHaveLength(hours);
  }
});

test("the user is told that a note is too long", async () => {
  const { alice } = await setUp(1);
  const room = await alice.read();
  const order = { to: "bob", amount: "1 MOB", note: "x".repeat(1001) };
  const errors = [
    await room.review(order).catch(describeError),
    await room.request(order).catch(describeError),
    await room.request({ ...order, note: "語".repeat(1000) }).catch(describeError),
  ];
  expect(errors).toEqual(Array(3).fill("The note is too long."));
});
