/** What a user does with examples/expo-wallet, and what goes wrong meanwhile. The ledger confirms each outcome. */
import assert from "node:assert/strict";
import { encodePrintable, readPrintable } from "@mobilecoin-ts/account";
import type { AppUser, Phone } from "../../testkit/react-native/phone.ts";
import type { PhoneDevnet } from "../../testkit/react-native/phone-devnet.ts";

const PHRASE_LENGTH = 24;
const AMOUNT = "12.5";
/** 100 MOB, less one payment and its fee. */
const REMAINING = "87.4996 MOB";

async function review(user: AppUser, to: string, amount = AMOUNT): Promise<void> {
  await user.type("Address", to);
  await user.type("Amount in MOB", amount);
  await user.press("Review");
}

/** Returns a request for a token other than MOB. */
function paymentRequestTo(code: string): string {
  const content = readPrintable(code);
  assert.equal(content.kind, "publicAddress");
  const request = { address: content.address, value: 5n, tokenId: 1n, memo: "", paymentId: 0n };
  return encodePrintable({ kind: "paymentRequest", request });
}

/** Mistypes a phrase, creates a wallet, funds it, corrects three mistakes, cancels one payment and sends another. */
export async function firstPayment(user: AppUser, devnet: PhoneDevnet): Promise<void> {
  await user.press("Restore wallet");
  await user.type("Recovery phrase", "abandon ".repeat(PHRASE_LENGTH));
  await user.press("Restore");
  await user.see(/checksum does not match/);
  await user.press("Back");
  await user.press("Create wallet");
  const words: string[] = [];
  for (let n = 1; n <= PHRASE_LENGTH; n++)
    words.push((await user.see(new RegExp(`^${n}\\. `))).split(" ")[1]!);
  const [sender, payee] = [await devnet.account(words.join(" ")), await devnet.account()];
  await user.press("I have written it down");
  await user.see("0 MOB");
  await user.press("Get test MOB");
  await user.see("+100 MOB");
  await user.press("Receive");
  await user.see(sender.address);
  await user.press("Back");

  await user.press("Send");
  await review(user, payee.address.slice(1));
  await user.see(/checksum/);
  await review(user, paymentRequestTo(payee.address));
  await user.see(/^Enter an address/);
  await review(user, payee.address, "500");
  await user.see("You need 500.0004 MOB with the fee, but 100 MOB is available.");
  await review(user, payee.address, "3");
  await user.press("Cancel payment");
  await user.see("Not paid");
  await user.press("Done");

  await user.press("Send");
  await review(user, payee.address);
  await user.see("12.5004 MOB");
  await user.press("Send now");
  await user.see("Confirmed");
  await user.press("Done");
  // The activity list shows the change in the balance, which includes the fee.
  await user.see("-12.5004 MOB");
  await user.see(REMAINING);
  assert.deepEqual([await sender.balance(), await payee.balance()], [REMAINING, `${AMOUNT} MOB`]);
}

/** Restores a funded wallet, prepares a payment, runs `interrupt`, and checks that the payment was made exactly once. */
function interrupted(interrupt: (phone: Phone) => Promise<void>) {
  return async (phone: Phone, devnet: PhoneDevnet): Promise<void> => {
    const [sender, payee] = [await devnet.account(), await devnet.account()];
    await sender.fund();
    await phone.press("Restore wallet");
    await phone.type("Recovery phrase", sender.phrase);
    await phone.press("Restore");
    await phone.see("100 MOB");
    await phone.press("Send");
    await review(phone, payee.address);
    await phone.see("Not sent");
    await interrupt(phone);
    await phone.see(REMAINING);
    // A new block would include any second transaction, and shows that the wallet still syncs.
    await sender.fund();
    await phone.see(`1${REMAINING}`);
    assert.deepEqual([await sender.balance(), await payee.balance()], [`1${REMAINING}`, `${AMOUNT} MOB`]);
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

async function confirm(phone: Phone): Promise<void> {
  await phone.see("Confirmed");
  await phone.press("Done");
}

export const INTERRUPTIONS = {
  "the app is killed during the review": interrupted(async (phone) => {
    await restart(phone);
    await phone.press(`Not sent: ${AMOUNT} MOB`);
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
