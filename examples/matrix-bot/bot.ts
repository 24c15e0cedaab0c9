/**
 * The bot's rules. A command is decided once, in the books, and every step after that is safe to repeat.
 *
 * - If the bot is killed, unfinished commands resume, because books.ts stores events together with their sync token.
 * - If the `wallet` directory is lost, deposits keep their ids, and a withdrawal's key derives from its event id.
 * - If `books.sqlite` is restored from a backup, the bot replays the later commands, follows its own earlier replies, and
 *   debits each withdrawal whose key was used.
 * - If a withdrawal is unpaid after two minutes, ledger.ts cancels its key. Once the ledger shows the cancellation, the bot
 *   refunds the amount and keeps its charge.
 * - If a sync leaves out events, matrix.ts pages back to the previous token.
 * - If the bot is removed and invited again, addresses from its absence count, but commands from its absence do not run.
 * - An edit is ignored, and the bot keeps its copy of a redacted event. A command that is redacted before the bot reads it
 *   does not run.
 * - If a tip's mention is ambiguous, the bot asks for one recipient, and moves nothing.
 */
import { setTimeout } from "node:timers/promises";
import {
  type Chat,
  type Conversation,
  describeError,
  formatAmount,
  type OpenWallet,
  parseAmount,
  SdkError,
} from "@mobilecoin-ts/client";
import type { Books, Decision, Message, Payment } from "./books.ts";
import { FEE_LIMIT, isKeyUsed, toWithdrawalKey } from "./ledger.ts";

/** The price of a withdrawal. It leaves room for merges, and the bot rejects a withdrawal that would cost more. */
const WITHDRAWAL_FEE = parseAmount("0.01 MOB").value;
/** A review waits for the change of pending payments, and later commands wait for the review. */
const REVIEW_TIMEOUT_MS = 30_000;

const toMob = (value: bigint) => ({ value, tokenId: 0n });
const formatMob = (value: bigint) => formatAmount(toMob(value));

/** Splits a command such as `!tip @bob:example.org 1.5 MOB for the review`. The amount ends with its first word of letters. */
function parseCommand(text: string) {
  const [, name, payee, amount = "", note = ""] =
    /^(!\w+)\s*(?:(?<=!tip\s+)(@\S+:\S+?)[:,]?(?:\s+|$))?(\P{L}*\p{L}*)(.*)/su.exec(text) ?? [];
  try {
    return { name, payee, note, amount: parseAmount(amount) };
  } catch {
    // The reply asks for a valid amount.
    return { name, payee, note, amount: undefined };
  }
}

interface Messenger {
  send(room: string, text: string): Promise<void>;
  reply(command: Message, body: string): Promise<void>;
}

/** The result of reviewing a withdrawal before it is booked. */
interface Check {
  /** Whether a run whose books were lost has paid it, or may still do so. */
  readonly isSent?: boolean;
  readonly problem?: string;
}

export class Bot {
  readonly #chat: Chat;
  readonly #books: Books;
  readonly #messenger: Messenger;
  readonly #wallet: OpenWallet | undefined;

  /** @param wallet The chat's wallet. Restored books need it to find a withdrawal that is still pending. */
  constructor(chat: Chat, books: Books, messenger: Messenger, wallet?: OpenWallet) {
    this.#chat = chat;
    this.#books = books;
    this.#messenger = messenger;
    this.#wallet = wallet;
  }

  /** Credits the members' payments, reports the room's other payments, and returns the conversation. */
  async settle(roomId: string): Promise<Conversation> {
    const room = await this.#chat.read(roomId, this.#books.listMessages(roomId));
    const inMob = room.received.filter(({ amount }) => amount.tokenId === 0n);
    this.#books.creditOnce(inMob.map(({ id, from, amount }) => ({ id, user: from, value: amount.value })));

    const inOtherTokens = room.received.filter(({ amount }) => amount.tokenId !== 0n);
    this.report([
      ...inOtherTokens.map(({ id, amount, from }) => ({ id, amount, hint: `from ${from}` })),
      ...room.unattributed.map(({ id, amount, reason, candidates }) => {
        return { id, amount, hint: `${reason} in ${roomId}, perhaps from ${candidates.join(" or ")}` };
      }),
    ]);
    return room;
  }

  /** Notifies the operator, once, of each of these payments that is not credited. */
  report(payments: readonly Payment[]): void {
    for (const { id, amount, hint } of this.#books.addUncredited(payments))
      console.warn(
        `Payment ${id} of ${formatAmount(amount)} is not credited (${hint}). Run npm run payments.`,
      );
  }

  /** Books a command, unless it is booked already, and returns its reply. */
  async book(command: Message): Promise<string> {
    const room = await this.settle(command.room);
    const check = this.#books.isDecided(command.id) ? {} : await this.#checkWithdrawal(room, command);
    return this.#books.decideOnce(command, () => this.#decide(room, command, check));
  }

  /** Sends the payment and the messages of a booked command. If it rejects, call it again. */
  async perform(command: Message, reply: string): Promise<void> {
    const room = await this.settle(command.room);
    const { id, author } = command;
    const { name, amount } = parseCommand(command.text);
    if (name === "!start") await this.#messenger.send(command.room, await this.#chat.addressMessage());
    if (name === "!deposit" && amount !== undefined && reply.startsWith("Pay "))
      await room.request({ to: author, amount, note: "Deposit", idempotencyKey: `deposit ${id}` });

    const withdrawal = this.#books.findWithdrawal(id);
    if (withdrawal === "refunded") {
      const refund = `The withdrawal failed, and was refunded except for its fee of ${formatMob(WITHDRAWAL_FEE)}.`;
      return this.#messenger.reply(command, refund);
    }
    if (withdrawal !== undefined) await this.#pay(room, command, withdrawal);
    await this.#messenger.reply(command, reply);
  }

  #decide(room: Conversation, { id, author, text }: Message, { isSent, problem }: Check): Decision {
    // Restored books replay commands against other balances, so a reply that is already in the room decides.
    const earlier = this.#books.findPostedReply(id);
    if (earlier !== undefined && !/^(Sent|Tipped) /.test(earlier)) return { reply: earlier };

    const { name, payee, amount, note } = parseCommand(text);
    const balance = this.#books.readBalance(author);
    if (name === "!start")
      return { reply: "Commands: !deposit 5 MOB, !tip @user:server 1 MOB, !withdraw 2 MOB, !balance" };
    if (name === "!balance") return { reply: `Your balance is ${formatMob(balance)}.` };
    if (name === "!tip" && (payee === undefined || (amount === undefined && /\d/.test(note))))
      return { reply: "Mention one recipient and then the amount, such as !tip @user:server 1.5 MOB." };
    if (!amount?.value) return { reply: "Enter an amount above 0, such as 1.5 MOB." };
    if (amount.tokenId !== 0n) return { reply: "This bot accepts only MOB." };

    const { value } = amount;
    const recipient = payee ?? author;
    const fee = name === "!withdraw" ? WITHDRAWAL_FEE : 0n;
    const reply = `${name === "!tip" ? "Tipped" : "Sent"} ${formatMob(value)} to ${recipient}.`;
    const accepted = { reply, transfer: { payee: payee ?? null, value, fee } };
    if (isSent || earlier !== undefined) return accepted;

    if (!room.payees.includes(recipient))
      return { reply: "That needs an address. The recipient must share one in this room first." };
    if (name === "!deposit") return { reply: `Pay the request to deposit ${formatMob(value)}.` };
    // The note could name another destination.
    if (name === "!withdraw" && /[\p{L}\p{N}]/u.test(note))
      return { reply: "A withdrawal goes to the address that you shared. Remove the text after the amount." };
    if (value + fee > balance)
      return { reply: `That costs ${formatMob(value + fee)}, and your balance is ${formatMob(balance)}.` };
    return problem === undefined ? accepted : { reply: `Nothing was withdrawn. ${problem}` };
  }

  /** Reviews a withdrawal, so that the books debit only one that the wallet can pay. It sends nothing. */
  async #checkWithdrawal(room: Conversation, { id, author, text }: Message): Promise<Check> {
    const { name, amount } = parseCommand(text);
    if (name !== "!withdraw" || amount?.tokenId !== 0n) return {};
    const idempotencyKey = toWithdrawalKey(id);
    if (this.#wallet !== undefined && (await isKeyUsed(this.#wallet, idempotencyKey)))
      return { isSent: true };
    try {
      const review = await Promise.race([
        room.review({ to: author, amount, idempotencyKey, maxFee: toMob(FEE_LIMIT) }),
        setTimeout(REVIEW_TIMEOUT_MS, undefined, { ref: false }),
      ]);
      if (review === undefined) return { problem: "The network is slow. Try again later." };
      if (review.fee.value <= WITHDRAWAL_FEE) return { isSent: review.isPaid };
      return { problem: `The network's fees would be ${formatAmount(review.fee)}. Try a smaller amount.` };
    } catch (error) {
      console.warn(`Cannot review withdrawal ${id}: ${error}`);
      // The wallet's shortfall is the operator's concern, and its message would reveal the wallet's balance.
      const isShort = error instanceof SdkError && error.is("InsufficientFunds");
      return {
        problem: isShort ? "The bot cannot pay that much now. Try again later." : describeError(error),
      };
    }
  }

  /** Pays a withdrawal. The ledger accepts its key once, so a retry is safe even with a new wallet store. */
  async #pay(room: Conversation, { id, author }: Message, value: bigint): Promise<void> {
    const review = await room.review({
      to: author,
      amount: toMob(value),
      idempotencyKey: toWithdrawalKey(id),
      maxFee: toMob(FEE_LIMIT),
    });
    // If the fees have grown since the booking, the operator pays the difference.
    if (review.fee.value > FEE_LIMIT)
      throw new Error(`expected a fee of at most ${formatMob(FEE_LIMIT)}, got ${formatAmount(review.fee)}`);
    if (!review.isPaid) console.log(`Paying withdrawal ${id}`);
    // Each key is a separate withdrawal, even if a retry follows an equal one.
    await review.confirm({ allowRepeat: true });
  }
}
