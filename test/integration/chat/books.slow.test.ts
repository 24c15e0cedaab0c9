import type { Conversation } from "@mobilecoin-ts/client";
import { beforeEach, expect, test } from "vitest";
import { type Device, KINDS, Messenger, mob, poll, ROOM } from "./messenger.ts";

let messenger: Messenger;
beforeEach(() => {
  messenger = new Messenger();
});

/** Returns each entry's payer or, if it has none, its reason and candidates. */
function describe({ received, unattributed }: Conversation): readonly string[] {
  return [
    ...received.map(({ from }) => from),
    ...unattributed.map(({ reason, candidates }) => `${reason}: ${candidates.join(", ")}`),
  ];
}

/** Pays without a message. */
async function transfer({ wallet }: Device, to: unknown, amount = "1 MOB"): Promise<void> {
  await wallet.sync();
  await (await wallet.pay({ to: String(to), amount })).confirmed();
}

/** Returns an unsigned message, for whose address the server vouches. */
function vouch(author: string, { wallet }: Device, fields: object = { kind: "address" }) {
  const address = String(wallet.address);
  const text = JSON.stringify({ mobilecoin: 1, ...fields, fromAddress: address, proof: undefined });
  return { id: `unsigned ${author}`, author, address, text };
}

/** Returns a copy of the first payment message, with another author's address and proof. */
async function copyPayment(author: string, { chat }: Device, changes: object = {}) {
  const { fromAddress, proof } = JSON.parse(await chat.addressMessage());
  const fields = { ...messenger.list("payment")[0]!.fields, fromAddress, proof, ...changes };
  return { id: `copy by ${author}`, author, text: JSON.stringify(fields) };
}

async function request(bot: Device, to: string): Promise<unknown> {
  await (await bot.read()).request({ to, amount: "1 MOB" });
  return messenger.list("request").at(-1)!.fields.content;
}

test.each(KINDS)(
  "a %s wallet credits a shared address only to the one member who announces the payment",
  async (kind) => {
    const bot = await messenger.join("bot", { kind });
    const zoe = await messenger.join("zoe");
    const amy = await messenger.join("amy", { seed: "zoe" });
    const eve = await messenger.join("eve");
    const [ofBot, ofZoe, ofAmy] = messenger.messages;
    await zoe.pay("bot", "3 MOB");
    const announcement = messenger.list("payment")[0]!;
    const proofs = [ofBot!, ofZoe!, ofAmy!];
    const unsigned = vouch("eve", zoe, announcement.fields);

    const cases = [
      [[ofAmy!], "amy"],
      [proofs, "disputed: amy, zoe"],
      [[...proofs, announcement], "zoe"],
      [[ofAmy!, announcement], "zoe"],
      [[...proofs, announcement, { ...announcement, id: "again" }], "zoe"],
      [[...proofs, announcement, await copyPayment("amy", amy)], "disputed: amy, zoe"],
      [[...proofs, await copyPayment("amy", amy)], "amy"],
      [[...proofs, announcement, await copyPayment("eve", eve)], "zoe"],
      [[...proofs, await copyPayment("amy", amy, { to: "eve" })], "disputed: amy, zoe"],
      [
        [...proofs, await copyPayment("amy", amy, { toAddress: String(eve.wallet.address) })],
        "disputed: amy, zoe",
      ],
      [[...proofs, unsigned], "disputed: amy, zoe"],
      [[ofZoe!, unsigned], "zoe"],
      [[vouch("mallory", zoe), unsigned], "unproven: eve, mallory"],
    ] as const;
    const ids = new Set<string>();
    for (const [i, [messages, expected]] of cases.entries()) {
      const room = await bot.read(messages);
      expect(describe(room), `case ${i}`).toEqual([expected]);
      // A new conversation that loads the messages in the opposite order has the same lists.
      const { received, unattributed } = await bot.chat.read(`room ${i}`, messages.toReversed());
      expect(room).toMatchObject({ received, unattributed });
      for (const { id } of [...received, ...unattributed]) ids.add(id);
    }
    expect(ids.size).toBe(1);
    expect(describe(await bot.read([]))).toEqual([]);
  },
);

test("an announcement decides only its own payment, and only in its own conversation", async () => {
  const bot = await messenger.join("bot");
  const zoe = await messenger.join("zoe");
  await messenger.join("amy", { seed: "zoe" });
  const proofs = [...messenger.messages];
  await zoe.pay("bot", "3 MOB");
  await transfer(zoe, bot.wallet.address, "2 MOB");
  expect(await bot.read()).toMatchObject({
    received: [{ from: "zoe", amount: mob(3n) }],
    unattributed: [{ reason: "disputed", amount: mob(2n) }],
  });
  expect(await bot.chat.read("other", proofs)).toMatchObject({
    received: [],
    unattributed: [{ amount: mob(3n), candidates: ["amy", "zoe"] }, { amount: mob(2n) }],
  });
});

test("an address that only the user's own message remembers is unproven until its proof arrives", async () => {
  const bot = await messenger.join("bot");
  const ann = await messenger.join("ann");
  await transfer(ann, await request(bot, "ann"));
  const withoutProof = messenger.messages.filter(({ author }) => author === "bot");
  expect(describe(await bot.read(withoutProof))).toEqual(["unproven: ann"]);
  expect(describe(await bot.read())).toEqual(["ann"]);
  expect(describe(await bot.read(withoutProof))).toEqual(["unproven: ann"]);
});

test.each(KINDS)("a %s wallet reports a request that an unknown wallet has paid", async (kind) => {
  const bot = await messenger.join("bot", { kind });
  await messenger.join("ann");
  const code = await request(bot, "ann");
  const messages = [...messenger.messages];
  const savings = await messenger.join("ann", { seed: "savings" });
  await transfer(savings, bot.wallet.address, "2 MOB");
  const before = await bot.read(messages);
  expect(describe(before)).toEqual([]);
  const changed: string[] = [];
  bot.chat.subscribe((ids) => changed.push(...ids));

  await transfer(savings, code);
  await bot.wallet.sync();
  await poll(() => changed).toEqual([ROOM]);
  const room = await bot.read(messages);
  const { requestId } = room.bubbles[0]!;
  expect(room.unattributed).toMatchObject([
    { reason: "request", candidates: ["ann"], amount: mob(1n), requestId },
  ]);
  expect(room.received).toBe(before.received);
  expect(describe(await bot.read(messages.slice(0, -1)))).toEqual([]);
  expect(describe(await bot.read())).toEqual(["ann", "ann"]);
});

test("the payer is credited for another member's request, whichever message loads first", async () => {
  const bot = await messenger.join("bot");
  await messenger.join("ann");
  const bob = await messenger.join("bob");
  await transfer(bob, await request(bot, "ann"));
  const sent = messenger.messages.at(-1)!;
  expect(describe(await bot.read())).toEqual(["bob"]);
  expect(describe(await bot.chat.read("other", [sent]))).toEqual(["request: ann"]);
  expect(describe(await bot.chat.read("other", [sent, vouch("bob", bob)]))).toEqual(["unproven: bob"]);
  expect(describe(await bot.chat.read("other", messenger.messages))).toEqual(["bob"]);
});

test("another member's request does not list the payments that carry its id", async () => {
  const bot = await messenger.join("bot");
  const twin = await messenger.join("twin", { seed: "bot" });
  await messenger.join("ann");
  const code = await request(twin, "ann");
  const messages = [...messenger.messages];
  await transfer(await messenger.join("stranger"), code);
  expect(describe(await bot.read(messages))).toEqual([]);
  expect(describe(await twin.read(messages))).toEqual(["request: ann"]);
});

test("the user's own transfers are never credited to a member", async () => {
  const former = await messenger.join("bot", { seed: "former" });
  const bot = await messenger.join("bot");
  await messenger.join("twin", { seed: "bot" });
  await messenger.join("ann");
  await transfer(bot, await request(bot, "ann"));
  await transfer(former, bot.wallet.address);
  expect(describe(await bot.read())).toEqual([]);
  expect(describe(await bot.read([...messenger.messages, vouch("eve", former)]))).toEqual([]);

  const heir = await messenger.join("heir", { seed: "former" });
  expect(describe(await bot.read())).toEqual(["disputed: bot, heir"]);
  await heir.pay("bot", "2 MOB");
  expect(describe(await bot.read())).toEqual(["heir", "disputed: bot, heir"]);
});

test.each(KINDS)(
  "a %s wallet's history names each proven address, unless several users have proved it",
  async (kind) => {
    const bot = await messenger.join("bot", { kind });
    const former = await messenger.join("ann");
    const ann = await messenger.join("ann", { seed: "new wallet" });
    const zoe = await messenger.join("zoe");
    await messenger.join("amy", { seed: "zoe" });
    const bob = await messenger.join("bob");
    await messenger.join("twin", { seed: "bot" });
    await messenger.join("bot", { seed: "former bot" });
    const [ofBot, ofFormer, ofAnn, ofZoe, ofAmy, , ofTwin, ofFormerBot] = messenger.messages;
    for (const payer of [former, ann, zoe, bob]) await transfer(payer, bot.wallet.address);
    await transfer(bot, former.wallet.address);
    const listNames = async () => {
      const { entries } = await bot.wallet.history({ contacts: bot.chat.contacts, limit: 5 });
      return entries.map(({ counterparties }) => counterparties[0]?.contact).toReversed();
    };

    await bot.read([ofFormer!, ofZoe!, ofTwin!, ofFormerBot!, vouch("bob", bob), vouch("eve", ann)]);
    await bot.chat.read("with ann", [ofAnn!]);
    const { contacts } = bot.chat;
    expect([...contacts.keys()]).toEqual(["ann", "zoe"]);
    expect(await listNames()).toEqual(["ann", "ann", "zoe", undefined, "ann"]);
    await bot.chat.read("group", [ofBot!, ofAnn!]);
    expect(bot.chat.contacts).toBe(contacts);

    await bot.chat.read("with amy", [ofAmy!]);
    expect(await listNames()).toEqual(["ann", "ann", undefined, undefined, "ann"]);
    await bot.chat.read("with amy", []);
    expect(bot.chat.contacts).toEqual(contacts);
  },
);

test("both lists state each payment's token", async () => {
  const bot = await messenger.join("bot");
  const ann = await messenger.join("ann");
  messenger.ledger.fund(ann.wallet.address, [10n ** 9n], 1n);
  const amount = { value: 5_000_000n, tokenId: 1n };
  await (await (await ann.read()).review({ to: "bot", amount })).confirm();
  expect((await bot.read()).received).toMatchObject([{ from: "ann", amount }]);
  expect((await bot.read([vouch("ann", ann)])).unattributed).toMatchObject([{ amount }]);
});
