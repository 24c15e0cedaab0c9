import { INTERNALS } from "@mobilecoin-ts/sdk/internal/values";
import { beforeEach, expect, test, vi } from "vitest";
import { type Device, DOMAIN, KINDS, Messenger } from "./messenger.ts";

let messenger: Messenger;
let alice: Device;
let bob: Device;

beforeEach(async () => {
  messenger = new Messenger();
  alice = await messenger.join("alice");
  bob = await messenger.join("bob");
});

async function request(expiresAt?: number): Promise<void> {
  await (await bob.read()).request({ to: "alice", amount: "1 MOB", expiresAt });
}

/** Cancels the key of one of Alice's requests in the ledger, without a message. */
async function cancel(index: number, from?: bigint): Promise<void> {
  const internals = alice.wallet[INTERNALS];
  const [message] = await internals.chats.readMessages({ domain: DOMAIN, user: "alice" }, [
    messenger.list("request")[index]!,
  ]);
  if (message?.kind !== "request" || !("cancelKey" in internals))
    throw new Error("expected a request and a direct wallet");
  await internals.cancelKey(message.key!, { from });
}

test.each(KINDS)("a %s wallet finds each cancellation, before or after its first read", async (kind) => {
  for (let i = 0; i < 3; i++) await request();
  const laptop = await messenger.open("alice", { kind });
  expect(await laptop.listStatuses()).toEqual(["open", "open", "open"]);
  await cancel(1);
  expect(await laptop.listStatuses()).toEqual(["open", "declined", "open"]);
  await cancel(2);
  expect(await laptop.listStatuses()).toEqual(["open", "declined", "declined"]);
  const restored = await messenger.open("alice", { kind, history: "paged" });
  expect(await restored.listStatuses()).toEqual(["open", "declined", "declined"]);
});

test("a cancellation whose change returns to the paying subaddress declines the request", async () => {
  await request();
  await cancel(0, 0n);
  expect(await alice.listStatuses()).toEqual(["declined"]);
});

test("a cancellation that is undecided at first is checked again", async () => {
  await request();
  await cancel(0);
  const laptop = await messenger.open("alice");
  const check = vi.spyOn(laptop.wallet[INTERNALS].chats, "isCancelled").mockResolvedValue(undefined);
  expect(await laptop.listStatuses()).toEqual(["open"]);
  check.mockRestore();
  expect(await laptop.listStatuses()).toEqual(["declined"]);
});

test("an open request is checked only after a cancellation, and not at every read", async () => {
  const check = vi.spyOn(alice.wallet[INTERNALS].chats, "isCancelled");
  await request(Date.now() + 600_000);
  await request();
  await alice.pay("bob", "1 MOB");
  expect(check).not.toHaveBeenCalled();
  await cancel(1);
  await alice.read();
  check.mockClear();
  await bob.pay("alice", "1 MOB");
  await alice.read();
  expect(check).not.toHaveBeenCalled();
});

test("each request expires at its own time", async () => {
  const now = Date.now();
  for (const minutes of [30, 10, 20]) await request(now + minutes * 60_000);
  const readAfter = (minutes: number) => {
    vi.spyOn(Date, "now").mockReturnValue(now + minutes * 60_000);
    return alice.listStatuses();
  };
  expect(await readAfter(9)).toEqual(["open", "open", "open"]);
  expect(await readAfter(10)).toEqual(["open", "expired", "open"]);
  expect(await readAfter(20)).toEqual(["open", "expired", "expired"]);
  expect(await readAfter(30)).toEqual(["expired", "expired", "expired"]);
});
