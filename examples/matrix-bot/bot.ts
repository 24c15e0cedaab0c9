/** The bot's rules. A command is decided once, in the books, and every step after that is safe to repeat. */
import { type Chat, type Conversation, formatAmount, parseAmount } from "@mobilecoin-ts/client";
import type { Books, Decision, Message } from "./books.ts";

/** The price of a withdrawal, and the most that the bot pays the network for one. It leaves room for merges. */
const WITHDRAWAL_FEE = parseAmount("0.01 MOB").value;

const toMob = (value: bigint) => ({ value, tokenId: 0n });
const formatMob = (value: bigint) => formatAmount(toMob(value));

function parseCommand(text: string) {
  const [name, ...words] = text.trim().split(/\s+/);
  const payee = name === "!tip" ? (words.shift() ?? "") : null;
  return { name, payee, value: parseMob(words.join(" ")) };
}

function parseMob(text: string): bigint | undefined {
  try {
    const { value, tokenId } = parseAmount(text);
    return tokenId === 0n && value > 0n ? value : undefined;
  } catch {
    // The reply asks for a valid amount.
    return undefined;
  }
}

interface Messenger {
  send(room: string, text: string): Promise<void>;
  reply(command: Message, body: string): Promise<void>;
}

export class Bot {
  readonly #chat: Chat;
  readonly #books: Books;
  readonly #messenger: Messenger;

  constructor(chat: Chat, books: Books, messenger: Messenger) {
    this.#chat = chat;
    this.#books = books;
    this.#messenger = messenger;
  }

  /** Credits the members' payments, and returns the conversation. */
  async settle(roomId: string): Promise<Conversation> {
    const room = await this.#chat.read(roomId, this.#books.listMessages(roomId));
    const inMob = room.received.filter(({ amount }) => amount.tokenId === 0n);
    this.#books.creditOnce(inMob.map(({ id, from, amount }) => ({ id, user: from, value: amount.value })));
    return room;
  }

  /** Books a command, unless it is booked already, and returns its reply. */
  async book(command: Message): Promise<string> {
    const room = await this.settle(command.room);
    return this.#books.decideOnce(command, () => this.#decide(room, command));
  }

  /** Sends the payment and the messages of a booked command. If it rejects, call it again. */
  async perform(command: Message, reply: string): Promise<void> {
    const room = await this.settle(command.room);
    const { name, value } = parseCommand(command.text);
    if (name === "!start") await this.#messenger.send(command.room, await this.#chat.addressMessage());
    if (name === "!deposit" && value !== undefined && room.payees.includes(command.author))
      await room.request({ to: command.author, amount: toMob(value), note: "Deposit" });

    const withdrawal = this.#books.findWithdrawal(command.id);
    if (withdrawal !== undefined) await this.#pay(room, command, withdrawal);
    await this.#messenger.reply(command, reply);
  }

  #decide(room: Conversation, { author, text }: Message): Decision {
    const { name, payee, value } = parseCommand(text);
    const balance = this.#books.readBalance(author);
    if (name === "!start")
      return { reply: "Commands: !deposit 5 MOB, !tip @user:server 1 MOB, !withdraw 2 MOB, !balance" };
    if (name === "!balance") return { reply: `Your balance is ${formatMob(balance)}.` };
    if (value === undefined) return { reply: "Enter an amount above 0, such as 1.5 MOB." };
    const recipient = payee ?? author;
    if (!room.payees.includes(recipient))
      return { reply: "That needs an address. The recipient must share one in this room first." };
    if (name === "!deposit") return { reply: `Pay the request to deposit ${formatMob(value)}.` };

    const fee = payee === null ? WITHDRAWAL_FEE : 0n;
    if (value + fee > balance)
      return { reply: `That costs ${formatMob(value + fee)}, and your balance is ${formatMob(balance)}.` };
    const reply = `${payee === null ? "Sent" : "Tipped"} ${formatMob(value)} to ${recipient}.`;
    return { reply, transfer: { payee, value, fee } };
  }

  /** Pays a withdrawal. The ledger accepts its key once, so a retry is safe even with a new wallet store. */
  async #pay(room: Conversation, { id, author }: Message, value: bigint): Promise<void> {
    // The key is derived, because a restored database must arrive at the same one when it replays the command.
    const review = await room.review({ to: author, amount: toMob(value), idempotencyKey: `withdraw ${id}` });
    if (review.fee.value > WITHDRAWAL_FEE)
      throw new Error(
        `expected a fee of at most ${formatMob(WITHDRAWAL_FEE)}, got ${formatAmount(review.fee)}`,
      );
    if (!review.isPaid) console.log(`Paying withdrawal ${id}`);
    await review.confirm();
  }
}
