/** Runs the Matrix bot's rules and books on a ledger in memory. Arrays stand in for the homeserver. */
import { execFile } from "node:child_process";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { DatabaseSync } from "node:sqlite";
import { fileURLToPath } from "node:url";
import { isDeepStrictEqual, promisify } from "node:util";
import { AccountKey } from "@mobilecoin-ts/account";
import { generateMnemonic, openChat, openWallet } from "@mobilecoin-ts/client";
import { MemoryLedger } from "@mobilecoin-ts/sdk/test-ledger";
import { afterEach, beforeEach, describe, expect, onTestFinished, test, vi } from "vitest";
import { Books, type Message } from "../../../examples/matrix-bot/books.ts";
import { Bot } from "../../../examples/matrix-bot/bot.ts";
import { cancelWithdrawal, listIncoming } from "../../../examples/matrix-bot/ledger.ts";
import { FEE, MOB, poll, ROOM } from "../chat/messenger.ts";

const ANN = "@ann:example.org";
const BOB = "@bob:example.org";
const BOT = "@bot:example.org";
const PRICE = MOB / 100n;

beforeEach(() => {
  vi.spyOn(console, "log").mockImplementation(() => {});
  vi.spyOn(console, "warn").mockImplementation(() => {});
});
afterEach(() => void vi.restoreAllMocks());

function createDirectory(): string {
  const directory = mkdtempSync(join(tmpdir(), "matrix-bot-"));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  return directory;
}

/** Returns a room in which Ann has a balance of 10 MOB. */
async function createRoom(botFunds = [10n * MOB, 10n * MOB], path = ":memory:") {
  const ledger = new MemoryLedger();
  ledger.fund(AccountKey.random().defaultSubaddress, Array<bigint>(60).fill(1n));
  const messages: Message[] = [];
  const replies: { command: string; text: string }[] = [];
  let count = 0;
  const write = (author: string, text: string) => ({ id: `$${count++}`, room: ROOM, author, text });

  async function open(user: string, account = AccountKey.random()) {
    const wallet = await openWallet({ network: ledger, account });
    const send = async (_: string, text: string) => void messages.push(write(user, text));
    const chat = openChat(wallet, { domain: "example.org", user, send });
    const close = () => chat.close().then(() => wallet.close());
    onTestFinished(close);
    await wallet.sync();
    return { wallet, chat, send, close, readTotal: async () => (await wallet.sync()).balance().total };
  }
  async function addMember(user: string, account?: AccountKey) {
    const member = await open(user, account);
    await member.chat.read(ROOM, messages);
    await member.send(ROOM, await member.chat.addressMessage());
    return member;
  }

  const botAccount = AccountKey.random();
  ledger.fund(botAccount.defaultSubaddress, botFunds);
  /** Starts the bot with books that know only Ann's deposit. */
  function start(device: Awaited<ReturnType<typeof open>>, { hasWallet = true } = {}) {
    const books = new Books(path);
    books.creditOnce([{ id: "deposit", user: ANN, value: 10n * MOB }]);
    const reply = async ({ id }: Message, text: string) => void replies.push({ command: id, text });
    const bot = new Bot(
      device.chat,
      books,
      { send: device.send, reply },
      hasWallet ? device.wallet : undefined,
    );
    async function sync(commands: Message[] = []) {
      books.saveBatch({ token: "token", rooms: [ROOM], messages, commands, replies });
      await device.wallet.sync();
    }
    /** Books a command, and returns the function that performs it and returns its reply. */
    async function book(command: Message) {
      await sync([command]);
      const booked = await bot.book(command);
      return async () => {
        await sync();
        await bot.perform(command, booked);
        return replies.findLast((posted) => posted.command === command.id)?.text;
      };
    }
    const run = async (command: Message) => (await book(command))();
    const say = (text: string, author = ANN) => run(write(author, text));
    const cancel = ({ id }: Message) => cancelWithdrawal(device.wallet, books, id);
    return { ...device, books, bot, sync, book, run, say, cancel };
  }
  const device = await addMember(BOT, botAccount);
  const restore = async (options?: { hasWallet: boolean }) => start(await open(BOT, botAccount), options);
  const setFee = (fee: bigint) => {
    ledger.minimumFees = new Map([[0n, fee]]);
  };
  const ann = await addMember(ANN);
  return {
    ledger,
    messages,
    replies,
    write,
    open,
    addMember,
    start,
    restore,
    setFee,
    ann,
    own: start(device),
  };
}

test("a command's reply names its real problem, and a note does not spoil an amount", async () => {
  const { own, addMember } = await createRoom();
  await addMember(BOB);
  const cases: [string, string][] = [
    [`!tip ${BOB} 1.5 MOB for the 2 reviews`, `Tipped 1.5 MOB to ${BOB}.`],
    [`!tip ${BOB}: 0.5MOB, thanks\nagain`, `Tipped 0.5 MOB to ${BOB}.`],
    [`!tip ${BOB} 1 500 MOB`, "That costs 1 500 MOB"],
    [`!tip ${BOB} 1,5 MOB`, "Enter an amount"],
    [`!tip ${BOB} -1 MOB`, "Enter an amount"],
    [`!tip ${BOB} 0 MOB`, "Enter an amount"],
    [`!tip ${BOB}`, "Enter an amount"],
    [`!tip ${BOB} 1 eUSD`, "only MOB"],
    [`!tip ${BOB} ${ANN} 1 MOB`, "Mention one recipient"],
    ["!tip Bob 1 MOB", "Mention one recipient"],
    ["!tip 1 MOB", "Mention one recipient"],
    ["!tip @carol:example.org 1 MOB", "needs an address"],
    [`!withdraw ${BOB} 1 MOB`, "Enter an amount"],
    ["!withdraw 1 MOB to my other wallet", "Remove the text"],
    ["!withdraw 8 MOB", "That costs 8.01 MOB"],
    ["!deposit 1 MOB for later", "Pay the request"],
  ];
  for (const [text, reply] of cases)
    expect((await own.say(text))?.replace(/\s/g, " "), text).toContain(reply);
  expect([ANN, BOB].map((user) => own.books.readBalance(user))).toEqual([8n * MOB, 2n * MOB]);
});

test("a repeated deposit command makes one request", async () => {
  const { own, ann, messages, write } = await createRoom();
  const perform = await own.book(write(ANN, "!deposit 5 MOB"));
  await perform();
  await perform();
  expect((await ann.chat.read(ROOM, messages)).bubbles).toMatchObject([{ kind: "request", status: "open" }]);
});

describe("a withdrawal", () => {
  test("is not debited if its fees are too high, the wallet is short, or the member has no address", async () => {
    const { own, setFee } = await createRoom([5n * MOB]);
    own.books.creditOnce([{ id: "other", user: BOB, value: 2n * MOB }]);
    expect(await own.say("!withdraw 1 MOB", BOB)).toContain("needs an address");
    expect(await own.say("!withdraw 6 MOB")).toContain("cannot pay that much");
    setFee(PRICE + 1n);
    expect(await own.say("!withdraw 1 MOB")).toContain("fees would be");
    expect(own.books.readTotal()).toBe(12n * MOB);
    setFee(PRICE);
    expect(await own.say("!withdraw 1 MOB")).toContain("Sent 1 MOB");
  });

  test("is paid to the member's new wallet, although the fee has grown since it was booked", async () => {
    const { own, ann, addMember, write, setFee } = await createRoom();
    const perform = await own.book(write(ANN, "!withdraw 2 MOB"));
    const replacement = await addMember(ANN);
    setFee(MOB + 1n);
    await expect(perform()).rejects.toMatchObject({ code: "FeeTooHigh" });
    setFee(2n * PRICE);
    expect(await perform()).toContain("Sent 2 MOB");
    expect([await ann.readTotal(), await replacement.readTotal()]).toEqual([0n, 2n * MOB]);
    expect(own.books.readBalance(ANN)).toBe(8n * MOB - PRICE);
  });

  test("cannot overdraw a balance together with others", async () => {
    const { own, ann, write } = await createRoom([20n * MOB]);
    const commands = [1, 2, 3].map(() => write(ANN, "!withdraw 4 MOB"));
    const booked = await Promise.all(commands.map(own.book));
    const replies = await Promise.all(booked.map((perform) => vi.waitFor(perform, 60_000)));
    expect(replies.filter((reply) => reply?.startsWith("Sent"))).toHaveLength(2);
    expect(await ann.readTotal()).toBe(8n * MOB);
    expect(own.books.readBalance(ANN)).toBe(2n * (MOB - PRICE));
  });

  test("to an address without a Fog key is refunded once, after the ledger has cancelled it", async () => {
    const { own, addMember, write, restore, replies, setFee } = await createRoom();
    const fog = { reportUrl: "fog://fog.invalid", reportId: "", authoritySpki: new Uint8Array(32) };
    await addMember(ANN, AccountKey.fromMnemonic(generateMnemonic(), 0, fog));
    const command = write(ANN, "!withdraw 2 MOB");
    const perform = await own.book(command);
    await expect(perform()).rejects.toMatchObject({ code: "FogKeyUnavailable" });
    setFee(MOB + 1n);
    await expect(own.cancel(command)).rejects.toMatchObject({ code: "FeeTooHigh" });
    setFee(FEE);
    expect(own.books.readBalance(ANN)).toBe(8n * MOB - PRICE);

    await own.cancel(command);
    await own.cancel(command);
    expect(await perform()).toContain("refunded");
    expect(own.books.readBalance(ANN)).toBe(10n * MOB - PRICE);
    expect(await own.readTotal()).toBe(20n * MOB - FEE);

    // Even without the reply, restored books and a new store neither debit nor pay it.
    replies.length = 0;
    const replacement = await addMember(ANN);
    const restored = await restore();
    expect(await restored.run(command)).toContain("Nothing was withdrawn");
    expect([restored.books.readBalance(ANN), await replacement.readTotal()]).toEqual([10n * MOB, 0n]);
  });

  test.each(["payment", "cancellation"])(
    "that is pending is decided by the ledger: the %s lands",
    async (winner) => {
      const { own, ann, ledger, write } = await createRoom();
      const command = write(ANN, "!withdraw 2 MOB");
      const perform = await own.book(command);
      ledger.fate = "forgotten";
      const attempt = perform().catch(() => "failed");
      await poll(() => ledger.proposed.length).toBeGreaterThan(0);
      const cancelling = own.cancel(command);
      // The wallet may also have resent the payment.
      const [payment] = ledger.proposed;
      const findCancellation = () =>
        ledger.proposed.find((tx) => !isDeepStrictEqual(tx.prefix, payment?.prefix));
      await poll(findCancellation).toBeDefined();
      expect(own.books.readBalance(ANN)).toBe(8n * MOB - PRICE);

      ledger.fate = "appended";
      await ledger.propose((winner === "payment" ? payment : findCancellation())!);
      await Promise.all([cancelling, attempt]);
      const paid = winner === "payment" ? 2n * MOB : 0n;
      expect(await perform()).toContain(winner === "payment" ? "Sent 2 MOB" : "refunded");
      expect([await ann.readTotal(), own.books.readBalance(ANN)]).toEqual([paid, 10n * MOB - paid - PRICE]);
    },
  );

  test("that a lost store has paid is not refunded", async () => {
    const { own, write, restore } = await createRoom();
    const command = write(ANN, "!withdraw 2 MOB");
    const restored = await restore();
    const perform = await restored.book(command);
    await own.run(command);
    await restored.cancel(command);
    expect(await perform()).toContain("Sent 2 MOB");
    expect(restored.books.readBalance(ANN)).toBe(8n * MOB - PRICE);
  });
});

describe("restored books", () => {
  test("repeat the decisions that the room shows", async () => {
    const { own, ann, addMember, write, restore } = await createRoom();
    await addMember(BOB);
    const rejected = write(ANN, "!withdraw 12 MOB");
    const tip = write(BOB, `!tip ${ANN} 5 MOB`);
    const paid = write(ANN, "!withdraw 14 MOB");
    const deposit = { id: "other", user: BOB, value: 5n * MOB };
    own.books.creditOnce([deposit]);
    for (const command of [rejected, tip, paid]) await own.run(command);

    // The order across rooms can differ, and Bob's deposit has yet to be credited by hand.
    const restored = await restore();
    for (const command of [tip, rejected, paid]) await restored.run(command);
    restored.books.creditOnce([deposit]);
    expect([ANN, BOB].map((user) => restored.books.readBalance(user))).toEqual([MOB - PRICE, 0n]);
    expect(await ann.readTotal()).toBe(14n * MOB);
  });

  test.each([true, false])("debit a paid withdrawal that has no reply (wallet: %s)", async (hasWallet) => {
    const { own, ann, write, restore, replies, messages } = await createRoom();
    own.books.creditOnce([{ id: "other", user: ANN, value: 5n * MOB }]);
    const command = write(ANN, "!withdraw 14 MOB");
    await own.run(command);
    replies.length = 0;
    // The wallet finds the key even without the member's address.
    if (hasWallet) messages.length = 0;
    const restored = await restore({ hasWallet });
    await restored.book(command);
    expect([await ann.readTotal(), restored.books.readBalance(ANN)]).toEqual([14n * MOB, -4n * MOB - PRICE]);
  });

  test("debit a withdrawal that is still pending, although its review would fail", async () => {
    const { own, ledger, write, start, setFee } = await createRoom();
    const command = write(ANN, "!withdraw 2 MOB");
    ledger.fate = "forgotten";
    // The attempt rejects when the test closes the chat.
    own.run(command).catch(() => {});
    await poll(() => ledger.proposed.length).toBeGreaterThan(0);
    setFee(2n * PRICE);
    const restored = start(own);
    await restored.book(command);
    expect(restored.books.readBalance(ANN)).toBe(8n * MOB - PRICE);
  });
});

test("the operator hears of each uncredited payment once, and credits it once", async () => {
  const cwd = createDirectory();
  const { own, ann, ledger, messages, open } = await createRoom([7n * MOB], join(cwd, "books.sqlite"));
  const savings = await open(ANN);
  for (const { wallet } of [ann, savings]) ledger.fund(wallet.address, [10n * MOB]);
  ledger.fund(ann.wallet.address, [10_000_000n], 1n);
  for (const amount of ["1 MOB", "2 eUSD"])
    await (await ann.wallet.pay({ to: own.wallet.address, amount })).confirmed();
  await own.say("!deposit 5 MOB");
  await (await savings.wallet.pay({ to: JSON.parse(messages.at(-1)?.text ?? "").content })).confirmed();
  const reconcile = async () => {
    await own.sync();
    await own.bot.settle(ROOM);
    own.bot.report(await listIncoming(own.wallet, 0n));
    return own.books.listUncredited();
  };

  await reconcile();
  const [token, request, funding, ...others] = await reconcile();
  expect(others).toEqual([]);
  expect(token).toMatchObject({ amount: { value: 2_000_000n, tokenId: 1n }, hint: `from ${ANN}` });
  expect(request).toMatchObject({ amount: { value: 5n * MOB }, hint: expect.stringContaining(ANN) });
  expect(funding).toMatchObject({ amount: { value: 7n * MOB }, hint: expect.stringContaining("no room") });
  expect(console.warn).toHaveBeenCalledTimes(3);
  expect(await listIncoming(own.wallet, own.wallet.snapshot.blockCount - 1n)).toMatchObject([
    { id: request?.id },
  ]);

  const id = request?.id ?? "";
  expect(() => own.books.creditByHand(id, "@typo:example.org")).toThrow("has no message");
  expect(() => own.books.creditByHand(token?.id ?? "", ANN)).toThrow("not in MOB");
  const script = fileURLToPath(new URL("../../../examples/matrix-bot/payments.ts", import.meta.url));
  const { stdout } = await promisify(execFile)(process.execPath, [script, "credit", id, ANN], { cwd });
  expect(stdout).toBe(`Credited 5 MOB to ${ANN}.\n`);
  expect(() => own.books.creditByHand(id, ANN)).toThrow("already credited");

  // The room can now attribute the payment too.
  await savings.send(ROOM, await savings.chat.addressMessage());
  expect(await reconcile()).toEqual([token, funding]);
  expect(own.books.readBalance(ANN)).toBe(16n * MOB);
});

test("a history of several pages is listed whole", async () => {
  const { own } = await createRoom(Array<bigint>(130).fill(MOB));
  expect(new Set((await listIncoming(own.wallet, 0n)).map(({ id }) => id)).size).toBe(130);
});

test("books without the tables for replies and reports open, and their unpaid withdrawal is paid", async () => {
  const path = join(createDirectory(), "books.sqlite");
  const command = { id: "$old", room: ROOM, author: ANN, text: "!withdraw 2 MOB" };
  const old = new DatabaseSync(path);
  old.exec(`
    CREATE TABLE commands (id TEXT PRIMARY KEY, room TEXT, author TEXT, text TEXT, reply TEXT, is_done INTEGER DEFAULT 0);
    CREATE TABLE deposits (id TEXT PRIMARY KEY, user TEXT, value INTEGER);
    CREATE TABLE transfers (id TEXT PRIMARY KEY, payer TEXT, payee TEXT, value INTEGER, fee INTEGER);
    INSERT INTO commands VALUES ('$old', '${ROOM}', '${ANN}', '${command.text}', 'Sent 2 MOB.', 0);
    INSERT INTO transfers VALUES ('$old', '${ANN}', NULL, ${2n * MOB}, ${PRICE})`);
  old.close();
  const { own, ann } = await createRoom(undefined, path);
  expect(own.books.listOpenCommands()).toEqual([command]);
  expect(await own.run(command)).toBe("Sent 2 MOB.");
  expect([await ann.readTotal(), own.books.readBalance(ANN)]).toEqual([2n * MOB, 8n * MOB - PRICE]);
});
