/**
 * Measures how the cost of a message and of a block depends on the size of a chat. The ledger and the store are in
 * memory.
 *
 * One chat has many messages, of which a tenth are real payments and the rest are requests. The other has many
 * conversations, each with a different member and one request. The first read covers every conversation, and is timed
 * once. The other times are medians of seven rounds, and a block's time includes the wallet's sync. A run fails if the
 * chat misses a payment, or reports a change in another conversation.
 *
 * Only a new message is parsed and verified. The remaining growth comes from comparing the list and creating the
 * `bubbles` array.
 */
import { AccountKey, encodePrintable } from "@mobilecoin-ts/account";
import {
  type Chat,
  createIdempotencyKey,
  type OpenWallet,
  openChat,
  openWallet,
} from "@mobilecoin-ts/client";
import { MemoryLedger } from "@mobilecoin-ts/sdk/test-ledger";
import { MessageFormat } from "../../packages/wallet/sdk/src/chat/message-format.ts";
import { median } from "../../test/testkit/runs/median.ts";
import { MOB } from "./past-payments.ts";

const SIZES = [1000, 10_000];
const ROUNDS = 7;
/** The lengths at which to measure one more message, and the number of messages that each round adds. */
const LENGTHS = [100, 1000, 10_000, 100_000];
const APPENDS = 50;
/** The number of payments that share a transaction, which makes the history faster to create. */
const BATCH = 10;
const domain = "example.org";

type Message = Parameters<Chat["read"]>[1][number];
type Rooms = Map<string, Message[]>;

/** A user who writes signed messages to the measured wallet, without a chat of their own. */
class Member {
  readonly account = AccountKey.random();
  readonly #format = new MessageFormat(this.account);
  readonly user: string;
  #count = 0;

  constructor(user: string) {
    this.user = user;
  }

  writeAddress(): Message {
    return this.#post(
      this.#format.write({ domain, user: this.user }, { kind: "address", time: this.#count }),
    );
  }

  writeRequest(): Message {
    const paymentId = BigInt(this.#count + 1);
    const request = { address: this.account.defaultSubaddress, value: MOB, tokenId: 0n, memo: "", paymentId };
    const content = encodePrintable({ kind: "paymentRequest", request });
    const fields = {
      kind: "request",
      time: this.#count,
      to: "me",
      toAddress: undefined,
      expiresAt: undefined,
    } as const;
    return this.#post(this.#format.write({ domain, user: this.user }, { ...fields, content }));
  }

  /** Pays `count` outputs in one transaction, and returns their messages. */
  async pay(wallet: OpenWallet, payee: OpenWallet, count: number): Promise<Message[]> {
    const payment = await wallet.pay(
      Array.from({ length: count }, () => ({ to: payee.address, amount: MOB })),
      { idempotencyKey: createIdempotencyKey() },
    );
    await payment.confirmed({ pollInterval: 1 });
    const fields = { kind: "payment", to: "me", toAddress: String(payee.address) };
    return (await payment.receipts()).map(({ text }) =>
      this.#post(JSON.stringify({ ...JSON.parse(this.writeAddress().text), ...fields, content: text })),
    );
  }

  #post(text: string): Message {
    return { id: String(this.#count++), author: this.user, text };
  }
}

async function time(run: () => Promise<unknown>): Promise<number> {
  const start = performance.now();
  await run();
  return performance.now() - start;
}

async function measure(shape: "messages" | "conversations", size: number): Promise<Map<string, number>> {
  const ledger = new MemoryLedger();
  const member = new Member("member");
  ledger.fund(AccountKey.random().defaultSubaddress, Array<bigint>(20).fill(1n));
  ledger.fund(member.account.defaultSubaddress, [100_000n * MOB]);
  await using payer = await openWallet({ account: member.account, network: ledger });
  await using wallet = await openWallet({ account: AccountKey.random(), network: ledger });

  const messages = [member.writeAddress()];
  const rooms: Rooms = new Map([["room", messages]]);
  if (shape === "messages") {
    while (messages.length < size / 10) messages.push(...(await member.pay(payer, wallet, BATCH)));
    while (messages.length < size) messages.push(member.writeRequest());
  }
  while (shape === "conversations" && rooms.size < size) {
    const other = new Member(`member ${rooms.size}`);
    rooms.set(other.user, [other.writeAddress(), other.writeRequest()]);
  }
  await wallet.sync();

  const chat = openChat(wallet, { domain, user: "me", send: () => {} });
  const changed = new Set<string>();
  chat.subscribe((ids) => {
    for (const id of ids) changed.add(id);
  });
  const readAll = async () => {
    for (const [id, list] of rooms) await chat.read(id, list);
  };
  const results = new Map([["First read", await time(readAll)]]);
  const repeat = async (name: string, prepare: () => unknown, run: () => Promise<unknown>) => {
    const times: number[] = [];
    for (let round = 0; round < ROUNDS; round++) {
      await prepare();
      times.push(await time(run));
    }
    results.set(name, median(times));
  };
  // Reading an empty conversation waits until the chat has applied the block.
  const applyBlock = () => wallet.sync().then(() => chat.read("empty", []));
  await repeat(
    "One more message",
    () => messages.push(member.writeRequest()),
    () => chat.read("room", messages),
  );
  await repeat("A block that pays nobody", () => ledger.append([]), applyBlock);
  await repeat("A block with a member's payment", () => member.pay(payer, wallet, 1), applyBlock);

  const { received, bubbles } = await chat.read("room", messages);
  const paid = bubbles.filter(({ status }) => status === "paid").length;
  if (received.length !== paid + ROUNDS || [...changed].join() !== "room")
    throw new Error(`${received.length} payments for ${paid} bubbles changed ${changed.size} conversations`);
  await chat.close();
  return results;
}

/** Returns the CPU time of reading one more message, in milliseconds, for a conversation of each length. */
async function measureGrowth(): Promise<number[]> {
  const member = new Member("member");
  await using wallet = await openWallet({ account: AccountKey.random(), network: new MemoryLedger() });
  const chat = openChat(wallet, { domain, user: "me", send: () => {} });
  const messages = [member.writeAddress()];
  const results: number[] = [];
  for (const length of [100, ...LENGTHS]) {
    while (messages.length < length) messages.push(member.writeRequest());
    const times: number[] = [];
    for (let round = 0; round < ROUNDS; round++) {
      await chat.read("room", messages);
      const added = Array.from({ length: APPENDS }, () => member.writeRequest());
      const start = process.threadCpuUsage();
      for (const message of added) {
        messages.push(message);
        await chat.read("room", messages);
      }
      const { user, system } = process.threadCpuUsage(start);
      times.push((user + system) / 1000 / APPENDS);
      messages.length = length;
    }
    results.push(median(times));
  }
  await chat.close();
  // The first length warms up.
  return results.slice(1);
}

console.log(`| Messages | ${LENGTHS.map((length) => length.toLocaleString("en")).join(" | ")} |`);
console.log("|---|---|---|---|---|");
console.log(
  `| One more message (ms of CPU time) | ${(await measureGrowth()).map((ms) => ms.toFixed(2)).join(" | ")} |\n`,
);

console.log(
  `| Chat | Measurement (ms) | ${SIZES.map((size) => size.toLocaleString("en")).join(" | ")} | Ratio |`,
);
console.log("|---|---|---|---|---|");
for (const shape of ["messages", "conversations"] as const) {
  const runs: Map<string, number>[] = [];
  // The first run warms up.
  for (const size of [100, ...SIZES]) runs.push(await measure(shape, size));
  const [, small, large] = runs;
  for (const [name, before] of small ?? []) {
    const after = large?.get(name) ?? Number.NaN;
    console.log(
      `| Many ${shape} | ${name} | ${before.toFixed(1)} | ${after.toFixed(1)} | ${(after / before).toFixed(1)} |`,
    );
  }
}
