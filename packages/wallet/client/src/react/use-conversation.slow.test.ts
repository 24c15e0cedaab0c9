import { AccountKey } from "@mobilecoin-ts/account";
import { openWallet } from "@mobilecoin-ts/sdk";
import { MemoryLedger } from "@mobilecoin-ts/sdk/test-ledger";
import { afterAll, expect, onTestFinished, test, vi } from "vitest";
import { openChat } from "../chat/open-chat.ts";
import type { Chat, ChatMessage } from "../chat/types.ts";
import { mount, removeWindow } from "./testing/mount.ts";
import { useChat } from "./use-chat.ts";
import { useConversation } from "./use-conversation.ts";

const poll = <T>(read: () => T) => expect.poll(read, { interval: 5 });

afterAll(removeWindow);

async function openRoom() {
  const ledger = new MemoryLedger();
  const messages: ChatMessage[] = [];
  const join = async (user: string) => {
    const wallet = await openWallet({ account: AccountKey.random(), network: ledger });
    ledger.fund(wallet.address, Array<bigint>(20).fill(10n ** 12n));
    const send = (_id: string, text: string) =>
      messages.push({ id: `${messages.length}`, author: user, text });
    const chat = openChat(wallet, { domain: "example.org", user, send });
    onTestFinished(() => chat.close().then(() => wallet.close()));
    send("room", await chat.addressMessage());
    return { wallet, chat };
  };
  return { messages, alice: await join("alice"), bob: await join("bob") };
}

test("follows the messages and the ledger, with an array that is not memoized", async () => {
  const { messages, alice, bob } = await openRoom();
  let shown = messages.length;
  const app = mount(() => useConversation(bob.chat, "room", messages.slice(0, shown)));
  expect(app.now).toBeUndefined();
  await poll(() => app.now).toMatchObject({ payees: ["alice"], bubbles: [] });

  await (await (await alice.chat.read("room", messages)).review({ to: "bob", amount: "0.5 MOB" })).confirm();
  await bob.wallet.sync();
  await poll(() => app.now).toMatchObject({ received: [{ from: "alice" }], bubbles: [] });
  shown = messages.length;
  app.render();
  await poll(() => app.now?.bubbles).toMatchObject([{ status: "paid" }]);
  // StrictMode renders twice. A hook that rendered again for each new array would never stop.
  expect(app.renders.length).toBeLessThan(20);
});

test("renders again if a message changes only the contacts", async () => {
  const { messages, alice } = await openRoom();
  const other = await openRoom();
  const app = mount(
    () => useConversation(alice.chat, "room", [...messages]) && alice.chat.contacts.get("bob"),
  );
  await poll(() => app.now).toHaveLength(1);
  messages.push({ ...other.messages[1]!, id: "another wallet" });
  app.render();
  await poll(() => app.now).toHaveLength(2);
});

test("never returns the previous conversation for another id or chat", async () => {
  const { messages, alice } = await openRoom();
  let props: { chat?: Chat; id: string } = { chat: alice.chat, id: "room" };
  const app = mount(() => useConversation(props.chat, props.id, props.id === "room" ? messages : []));
  await poll(() => app.now?.payees).toEqual(["bob"]);
  props = { chat: alice.chat, id: "other" };
  app.render();
  expect(app.now).toBeUndefined();
  await poll(() => app.now?.payees).toEqual([]);
  props = { id: "other" };
  app.render();
  expect(app.now).toBeUndefined();
});

test("useChat keeps one chat for a user, with that user's latest `send`", async () => {
  const { alice } = await openRoom();
  const sent: string[] = [];
  let props = { user: "ann", label: "first" };
  const app = mount(() => {
    const { user, label } = props;
    return useChat(alice.wallet, { domain: "example.org", user, send: () => sent.push(label) });
  });
  await poll(() => app.now).toBeDefined();
  const chat = app.now;
  props = { user: "ann", label: "second" };
  app.render();
  expect(app.now).toBe(chat);
  await (await chat?.read("room", []))?.request({ to: "bob", amount: "1 MOB" });
  expect(sent).toEqual(["second"]);

  props = { user: "carol", label: "third" };
  app.render();
  expect(app.now).not.toBe(chat);
  await poll(() => app.now).toBeDefined();
  await expect(chat?.read("room", [])).rejects.toThrow("closed");
});

test("repeats a read that the store has failed", async () => {
  const { messages, alice } = await openRoom();
  const read = vi.spyOn(alice.chat, "read").mockRejectedValue(new Error("the disk is full"));
  const app = mount(() => useConversation(alice.chat, "room", messages));
  await poll(() => read.mock.calls.length).toBeGreaterThan(0);
  read.mockRestore();
  await poll(() => app.now?.payees).toEqual(["bob"]);
});
