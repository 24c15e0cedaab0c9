/** What a user does with examples/expo-wallet, and what goes wrong meanwhile. The ledger confirms each outcome. */
import assert from "node:assert/strict";
import { setTimeout as sleep } from "node:timers/promises";
import type { ChatBackend } from "../../testkit/react-native/chat-backend.ts";
import { type AppUser, type Phone, TIMEOUT_MS } from "../../testkit/react-native/phone.ts";
import type { PhoneDevnet, TestAccount } from "../../testkit/react-native/phone-devnet.ts";
import { listRelayed, ScriptedContact } from "./scripted-contact.ts";

const PHRASE_LENGTH = 24;
const AMOUNT = "12.5";
/** 100 MOB, less one payment and its fee. */
const REMAINING = "87.4996 MOB";

export async function signIn(user: AppUser, name: string): Promise<void> {
  await user.type("Your name", name);
  await user.press("Continue");
}

export async function restoreWallet(user: AppUser, phrase: string): Promise<void> {
  await user.press("Restore wallet");
  await user.type("Recovery phrase", phrase);
  await choosePassword(user);
  await user.press("Restore");
}

async function readPhrase(user: AppUser): Promise<string> {
  const words: string[] = [];
  for (let n = 1; n <= PHRASE_LENGTH; n++)
    words.push((await user.see(new RegExp(`^${n}\\. `))).split(" ")[1]!);
  return words.join(" ");
}

/** Creates a wallet, and returns its recovery phrase. */
export async function writeDownPhrase(user: AppUser): Promise<string> {
  await user.press("Create wallet");
  const phrase = await readPhrase(user);
  await choosePassword(user);
  await user.press("I have written it down");
  return phrase;
}

export async function createWallet(user: AppUser, devnet: PhoneDevnet): Promise<TestAccount> {
  const phrase = await writeDownPhrase(user);
  await user.see("0 MOB");
  return devnet.account(phrase);
}

/** Opens the review of a payment in the current conversation. */
export async function review(user: AppUser, amount = AMOUNT): Promise<void> {
  await user.press("Send or request money");
  await user.type("Amount in MOB", amount);
  await user.press("Send");
}

/** Waits for the payee's message, and checks that it proves the only payment. */
async function checkMessage(backend: ChatBackend, payee: TestAccount): Promise<void> {
  const signal = AbortSignal.timeout(TIMEOUT_MS);
  while ((await listRelayed(backend, "Bob", "payment")).length === 0) await sleep(200, undefined, { signal });
  const { bubbles } = await new ScriptedContact(backend, "Bob", payee).inRoom("Alice", (room) => room);
  assert.deepEqual(
    bubbles.map(({ author, status }) => [author, status]),
    [["Alice", "paid"]],
  );
}

async function addBob(devnet: PhoneDevnet, backend: ChatBackend): Promise<TestAccount> {
  const bob = await devnet.account();
  await new ScriptedContact(backend, "Bob", bob).publish();
  return bob;
}

/** Mistypes a phrase, creates, backs up and funds a wallet, corrects mistakes, and pays a contact and an outside request. */
export async function firstPayment(user: AppUser, devnet: PhoneDevnet, backend: ChatBackend): Promise<void> {
  await user.see("MobileCoin chat");
  await user.capture?.("sign-in");
  await signIn(user, "Alice");
  await restoreWallet(user, "abandon ".repeat(PHRASE_LENGTH));
  await user.see(/recovery phrase is not valid/);
  await user.capture?.("restore");
  await user.press("Back");
  await user.capture?.("welcome");
  const sender = await createWallet(user, devnet);
  await user.capture?.("no-contacts");
  const payee = await addBob(devnet, backend);
  await user.press("Wallet");
  await user.press("Recovery phrase");
  if (user.password) {
    await user.type("Password", user.password);
    await user.press("Unlock");
  }
  assert.equal(await readPhrase(user), sender.phrase);
  await user.capture?.("backup");
  await user.press("Back");
  await user.press("Get test MOB");
  await user.see("+100 MOB");
  await user.press("Receive");
  await user.see(sender.address);
  await user.capture?.("receive");
  await user.press("Back");
  await user.see("Activity");
  await user.press("Back");

  await user.press("Bob");
  await review(user, "500");
  await user.see("You need 500.0004 MOB with the fee, but 100 MOB is available.");
  await user.capture?.("insufficient");
  await user.type("Amount in MOB", "3");
  await user.press("Send");
  await user.see("3.0004 MOB");
  await user.press("Not now");
  await review(user);
  await user.see("12.5004 MOB");
  await user.press("Send now");
  await confirm(user);
  await user.press("Wallet");
  // The activity list shows the change in the balance, which includes the fee.
  await user.see("-12.5004 MOB");
  await user.see(REMAINING);
  assert.deepEqual([await sender.balance(), await payee.balance()], [REMAINING, `${AMOUNT} MOB`]);
  await checkMessage(backend, payee);

  await user.press("Send");
  await user.type("Address or payment request", payee.address.slice(1));
  await user.press("Review");
  await user.see(/address or code is not valid/);
  await user.capture?.("address");
  await user.type("Address or payment request", payee.wallet.paymentRequest({ amount: "5 MOB" }).uri);
  await user.press("Review");
  await user.see("5.0004 MOB");
  await user.capture?.("address-review");
  await user.press("Send now");
  await user.see("Paid");
  await user.capture?.("address-paid");
  assert.equal(await payee.balance(), "17.5 MOB");

  // An equal payment shows a warning, and is sent only if the user insists.
  await user.press("Done");
  await user.press("Send");
  await user.type("Address or payment request", payee.address);
  await user.type("Amount in MOB", "5");
  await user.press("Review");
  await user.see(/Another payment to this recipient/);
  await user.capture?.("address-repeat");
  await user.press("Send anyway");
  await user.see("Paid");
  assert.equal(await payee.balance(), "22.5 MOB");
}

/** Restores a funded wallet, reviews a payment, runs `interrupt`, and checks that one payment and one message were sent. */
function interrupted(interrupt: (phone: Phone) => Promise<void>) {
  return async (phone: Phone, devnet: PhoneDevnet, backend: ChatBackend): Promise<void> => {
    const [sender, payee] = [await devnet.account(), await addBob(devnet, backend)];
    await sender.fund();
    await signIn(phone, "Alice");
    await restoreWallet(phone, sender.phrase);
    await phone.see("100 MOB");
    await phone.press("Bob");
    await review(phone);
    await phone.see("12.5004 MOB");
    await interrupt(phone);
    await phone.see(REMAINING);
    // A new block would include any second transaction, and shows that the wallet still syncs.
    await sender.fund();
    await phone.see(`1${REMAINING}`);
    assert.deepEqual([await sender.balance(), await payee.balance()], [`1${REMAINING}`, `${AMOUNT} MOB`]);
    await checkMessage(backend, payee);
  };
}

/**
 * Presses Send, and resolves when the transaction is on its way to a node or the node has accepted it. The request then
 * hangs until the returned function is called.
 */
async function sendUntil(phone: Phone, moment: "leaving" | "accepted"): Promise<() => void> {
  const reached = Promise.withResolvers<void>();
  const released = Promise.withResolvers<void>();
  const { network } = phone;
  phone.network = async (request, send) => {
    if (!request.url.endsWith("ClientTxPropose")) return send();
    phone.network = network;
    const response = moment === "accepted" ? await send() : undefined;
    reached.resolve();
    await released.promise;
    return response ?? send();
  };
  await phone.press("Send now");
  await phone.during("the transaction to be proposed", reached.promise);
  return released.resolve;
}

async function restart(phone: Phone): Promise<void> {
  await phone.kill();
  phone.launch();
}

async function confirm(user: AppUser): Promise<void> {
  await user.see("Paid");
  await user.press("Back");
}

export const INTERRUPTIONS = {
  "the app is killed during the review": interrupted(async (phone) => {
    await restart(phone);
    await phone.see("No messages yet");
    await phone.press("Bob");
    await review(phone);
    await phone.press("Send now");
    await confirm(phone);
  }),
  "the app is killed before the transaction reaches a node": interrupted(async (phone) => {
    await sendUntil(phone, "leaving");
    await restart(phone);
  }),
  "the app is killed after a node accepts the transaction": interrupted(async (phone) => {
    await sendUntil(phone, "accepted");
    await restart(phone);
  }),
  "the WebView is killed before the transaction reaches a node": interrupted(async (phone) => {
    await sendUntil(phone, "leaving");
    await phone.killWebViews();
    await confirm(phone);
  }),
  "the WebView is killed after a node accepts the transaction": interrupted(async (phone) => {
    await sendUntil(phone, "accepted");
    await phone.killWebViews();
    await confirm(phone);
  }),
  "the app is suspended while it sends": interrupted(async (phone) => {
    const release = await sendUntil(phone, "accepted");
    await phone.whileSuspended(async () => release());
    await confirm(phone);
  }),
  "the WebView is killed while the app is suspended": interrupted(async (phone) => {
    await sendUntil(phone, "leaving");
    await phone.whileSuspended(() => phone.killWebViews());
    await confirm(phone);
  }),
};

async function choosePassword(user: AppUser): Promise<void> {
  if (!user.password) return;
  await user.type("New password", "12345678");
  await user.see("This password is too easy to guess.");
  await user.type("New password", user.password);
}
