// The books are valid at every instant, so the bot can be killed instead of stopped.
import { setTimeout } from "node:timers/promises";
import { formatAmount, localNetwork, openChat, openWallet } from "@mobilecoin-ts/client";
import { fileStore } from "@mobilecoin-ts/client/files";
import { Books, type Message } from "./books.ts";
import { Bot } from "./bot.ts";
import { cancelWithdrawal, listIncoming } from "./ledger.ts";
import { isRejection, Matrix } from "./matrix.ts";

const RETRY_MS = 5000;
const WITHDRAWAL_TIMEOUT_MS = 120_000;

function readSetting(name: string): string {
  const value = process.env[name];
  if (!value) throw new Error(`${name} is not set; add it to .env, as README.md describes`);
  return value;
}

const user = readSetting("MATRIX_USER");
const matrix = new Matrix(readSetting("MATRIX_URL"), user, readSetting("MATRIX_TOKEN"));
const url = process.env.DEVNET_URL;
const network = await localNetwork(url ? { url } : {});
const wallet = await openWallet({
  network,
  account: readSetting("RECOVERY_PHRASE"),
  store: fileStore("wallet"),
  // Fog can invent a payment, so the bot credits only those that it finds in verified blocks.
  verifyBlocks: true,
});
const books = new Books("books.sqlite");
const domain = user.slice(user.indexOf(":") + 1);
const chat = openChat(wallet, { domain, user, send: (room, text) => matrix.send(room, text) });
const bot = new Bot(chat, books, matrix, wallet);

/** Repeats a step until it succeeds. */
async function retry<Result>(subject: string, step: () => Promise<Result>): Promise<Result> {
  for (;;) {
    try {
      return await step();
    } catch (error) {
      console.warn(`${subject} failed, and will be retried: ${error}`);
      await setTimeout(RETRY_MS);
    }
  }
}

const settle = (room: string) => retry(`Reading ${room}`, () => bot.settle(room));
const running = new Set<string>();

/** Books the open commands in order, and performs them in the background, so that a slow payment delays no others. */
async function startCommands(): Promise<void> {
  for (const command of books.listOpenCommands().filter(({ id }) => !running.has(id))) {
    running.add(command.id);
    const reply = await retry(`Booking ${command.id}`, () => bot.book(command));
    void retry(`Command ${command.id}`, () => finish(command, reply));
    if (books.findWithdrawal(command.id) !== undefined) void cancelIfLate(command);
  }
}

/** Cancels a withdrawal that keeps failing or stays pending. The next attempt to perform it reports the refund. */
async function cancelIfLate({ id }: Message): Promise<void> {
  await setTimeout(WITHDRAWAL_TIMEOUT_MS);
  if (running.has(id)) await retry(`Cancelling ${id}`, () => cancelWithdrawal(wallet, books, id));
}

async function finish(command: Message, reply: string): Promise<void> {
  await bot.perform(command, reply).catch((error: unknown) => {
    // The bot may have lost the right to write in the room. A withdrawal is paid before its reply, so nothing is owed.
    if (!isRejection(error)) throw error;
    console.warn(`Cannot reply to ${command.id}: ${error}`);
  });
  books.finish(command.id);
  running.delete(command.id);
}

let reportedBlocks = 0n;

/** Reports the wallet's new payments that no room has credited. */
async function reportPayments(): Promise<void> {
  const { blockCount } = wallet.snapshot;
  const payments = await listIncoming(wallet, reportedBlocks);
  if (payments.length > 0) for (const room of books.listRooms()) await bot.settle(room);
  bot.report(payments);
  reportedBlocks = blockCount;
}

// Catch up with the ledger first, so that the bot knows of the deposits and withdrawals that its books lack.
await retry("Syncing the wallet", () => wallet.sync());
chat.subscribe((rooms) => rooms.forEach(settle));
for (const room of books.listRooms()) await settle(room);
console.log(`The wallet holds ${formatAmount(wallet.snapshot.amounts().total)}.`);
console.log(`${user} is running. Press Ctrl-C to stop.`);

// The first batch comes before any resumed command, because a member may have shared a new address since.
for (let waitMs = 0; ; waitMs = 30_000) {
  const batch = await retry("Syncing with Matrix", () =>
    matrix.readBatch(books.readToken(), books.listRooms(), waitMs),
  );
  books.saveBatch(batch);
  for (const room of new Set(batch.messages.map(({ room }) => room))) await settle(room);
  await retry("Reading the wallet's history", reportPayments);
  await startCommands();
}
