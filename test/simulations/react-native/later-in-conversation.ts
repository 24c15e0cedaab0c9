/** Alice and Bob end requests, retry failed payments and replace a wallet in Chromium. The ledger confirms each outcome. */
import assert from "node:assert/strict";
import type { ChatBackend } from "../../testkit/react-native/chat-backend.ts";
import { TIMEOUT_MS } from "../../testkit/react-native/phone.ts";
import type { PhoneDevnet, TestAccount } from "../../testkit/react-native/phone-devnet.ts";
import { createWallet, review, signIn, writeDownPhrase } from "./example-scenarios.ts";
import { edit, post, readContent, ScriptedContact } from "./scripted-contact.ts";
import { PROPOSAL, unlock } from "./two-users.ts";
import type { WebDevice } from "./web-preview.ts";

/** More blocks than a transaction lasts. */
const BLOCKS_TO_EXPIRE = 60;
const EXTRA_BUBBLES = 40;
/** A pause that is shorter than the hooks' polling interval, and longer than any pause within a poll. */
const QUIET_MS = 4_000;
const RETRY_OR_CANCEL = ["Retry", "Cancel payment"];

/** The position of each bubble that has a message. Unsent payments follow them. */
const AT = {
  first: 0,
  declined: 1,
  withdrawn: 2,
  timed: 3,
  partlyPaid: 4,
  retried: 5,
  expired: 6,
  pending: 7,
  pendingPayment: 8,
  oldReceipt: 9,
  oldRequest: 10,
  toNewWallet: 11,
};

interface Story {
  readonly alice: WebDevice;
  readonly bob: WebDevice;
  readonly accounts: Record<"alice" | "bob", TestAccount>;
  readonly devnet: PhoneDevnet;
  readonly backend: ChatBackend;
  /** Bob's first wallet on another device. */
  readonly bobsScript: ScriptedContact;
}

export async function laterInConversation(
  openDevice: () => Promise<WebDevice>,
  devnet: PhoneDevnet,
  backend: ChatBackend,
): Promise<void> {
  const join = async (name: string) => {
    const device = await openDevice();
    await signIn(device, name);
    return [device, await createWallet(device, devnet)] as const;
  };
  const [[alice, payer], [bob, payee]] = await Promise.all([join("Alice"), join("Bob")]);
  const bobsScript = new ScriptedContact(backend, "Bob", payee);
  const steps = {
    "a first payment": payOnce,
    "a declined, withdrawn or expired request stays ended": endRequests,
    "a partly paid request has no Pay": payInPart,
    "payments that were confirmed offline wait for a tap, in both tabs": confirmOffline,
    "an expired payment is retried after a reload": retryExpired,
    "a pending payment outlives its request": withdrawWhilePending,
    "a replaced wallet is verified, but not paid": replaceWallet,
    "an idle conversation's cost does not grow": compareIdleCost,
  };
  for (const [name, step] of Object.entries(steps)) {
    const start = performance.now();
    await step({ alice, bob, accounts: { alice: payer, bob: payee }, devnet, backend, bobsScript });
    console.log(`  ${name}, ${Math.round((performance.now() - start) / 1000)} s`);
  }
}

async function resume(alice: WebDevice): Promise<void> {
  await unlock(alice);
  await alice.press("Bob");
}

async function reload(alice: WebDevice): Promise<void> {
  await alice.kill();
  await alice.launch();
  await resume(alice);
}

async function payOnce({ alice, bob, accounts }: Story): Promise<void> {
  await accounts.alice.fund();
  await alice.see("100 MOB");
  await alice.press("Bob");
  await bob.press("Alice");
  await review(alice, "1");
  await alice.press("Send now");
  await alice.seeBubble(AT.first, "Paid", "1 MOB");
  // The payment can be confirmed before its message is posted, and a later message would then precede it.
  await bob.seeBubble(AT.first, "Received", "1 MOB");
}

async function endRequests({ alice, bob, accounts, backend, bobsScript }: Story): Promise<void> {
  const lunch = await bobsScript.request({ to: "Alice", amount: "2 MOB", note: "Lunch" });
  // Only the payer can decline, so the request stays open.
  await post(backend, "Bob", "Alice", edit(lunch, { kind: "decline" }));
  await post(backend, "Bob", "Alice", "For Tuesday", "text");
  await alice.see("For Tuesday");
  await alice.seeBubble(AT.declined, "Not paid yet", "2 MOB");
  await alice.capture("request-open");
  await alice.pressInBubble(AT.declined, "Decline");
  await bob.seeBubble(AT.declined, "Declined", "2 MOB");
  await post(backend, "Bob", "Alice", lunch);

  await bob.press("Send or request money");
  await bob.type("Amount in MOB", "3");
  await bob.press("Request");
  await bob.press("Send request");
  await alice.pressInBubble(AT.withdrawn, "Pay");
  await alice.see("3.0004 MOB");
  await bob.pressInBubble(AT.withdrawn, "Withdraw");
  await alice.seeBubble(AT.withdrawn, "Withdrawn", "3 MOB");
  await alice.press("Send now");
  await alice.page.getByRole("alert").waitFor();

  const expiresAt = Date.now() + 3_600_000;
  const timed = await bobsScript.request({ to: "Alice", amount: "4 MOB", expiresAt });
  await alice.seeBubble(AT.timed, "Not paid yet", "4 MOB");
  await alice.page.evaluate(`globalThis.realNow = Date.now; Date.now = () => ${expiresAt}; undefined`);
  await alice.seeBubble(AT.timed, "Expired", "4 MOB");
  await post(backend, "Bob", "Alice", edit(timed, { expiresAt: expiresAt + 3_600_000 }));
  await post(backend, "Bob", "Alice", "Take another hour", "text");
  await alice.see("Take another hour");
  await alice.seeBubble(AT.declined, "Declined", "2 MOB");
  await alice.seeBubble(AT.timed, "Expired", "4 MOB");
  for (let index = AT.declined; index <= AT.timed; index++) await alice.seeButtons(index);
  await alice.capture("requests-ended");
  await alice.page.evaluate("Date.now = realNow; undefined");
  assert.equal(await accounts.bob.balance(), "1 MOB");
}

async function payInPart({ alice, bob, accounts, bobsScript }: Story): Promise<void> {
  const code = readContent(await bobsScript.request({ to: "Alice", amount: "6 MOB" }));
  await accounts.alice.wallet.sync();
  await (await accounts.alice.wallet.pay({ to: code, amount: "2 MOB" })).confirmed();
  for (const user of [alice, bob]) await user.seeBubble(AT.partlyPaid, "Partly paid", "6 MOB");
  await alice.seeButtons(AT.partlyPaid);
  await alice.capture("request-partly-paid");
  assert.equal(await accounts.bob.balance(), "3 MOB");
}

/** Confirms a payment after the network has become unreachable. */
async function failToSend(
  alice: WebDevice,
  devnet: PhoneDevnet,
  index: number,
  amount: string,
): Promise<void> {
  await review(alice, amount);
  await alice.see(`${amount}.0004 MOB`);
  const everything = `${devnet.gateway}/**`;
  await alice.context.route(everything, (route) => route.abort("internetdisconnected"));
  await alice.press("Send now");
  await alice.seeBubble(index, "Failed", `${amount} MOB`);
  await alice.context.unroute(everything);
}

async function confirmOffline({ alice, bob, accounts, devnet }: Story): Promise<void> {
  const unsent = AT.partlyPaid + 1;
  await failToSend(alice, devnet, unsent, "7");
  await failToSend(alice, devnet, unsent + 1, "9");
  await failToSend(alice, devnet, unsent + 2, "5");
  await alice.capture("failed-offline");
  await reload(alice);
  const tab = await alice.openTab();
  await resume(tab);
  for (const user of [alice, tab]) {
    await user.seeBubble(unsent + 2, "Failed", "5 MOB");
    await user.seeButtons(unsent + 2, ...RETRY_OR_CANCEL);
  }
  assert.equal(await accounts.bob.balance(), "3 MOB");

  await alice.pressInBubble(unsent, "Cancel payment");
  await alice.seeBubble(unsent + 1, "Failed", "5 MOB");
  await alice.pressInBubble(unsent + 1, "Retry");
  await alice.press("Send now");
  await bob.seeBubble(AT.retried, "Received", "5 MOB");
  await tab.seeBubble(AT.retried, "Paid", "5 MOB");
  await tab.seeBubble(AT.retried + 1, "Failed", "9 MOB");
  await tab.bubbles.nth(AT.retried + 2).waitFor({ state: "detached" });
  await tab.kill();
  // Alice has paid 8 MOB and three fees. Cancelling a failed payment is free.
  assert.deepEqual([await accounts.alice.balance(), await accounts.bob.balance()], ["91.9988 MOB", "8 MOB"]);
}

async function retryExpired({ alice, bob, accounts, devnet }: Story): Promise<void> {
  // The payment of 9 MOB is still unsent, and comes first.
  const unsent = AT.expired + 1;
  await alice.context.route(PROPOSAL, (route) => route.abort());
  await review(alice, "10");
  await alice.press("Send now");
  await alice.seeBubble(unsent, "Pending", "10 MOB");
  await devnet.mine(BLOCKS_TO_EXPIRE);
  await alice.seeBubble(unsent, "Failed", "10 MOB");
  await alice.context.unroute(PROPOSAL);
  await reload(alice);
  await alice.seeBubble(unsent, "Failed", "10 MOB");
  await alice.seeButtons(unsent, ...RETRY_OR_CANCEL);
  await alice.capture("failed-expired");
  assert.equal(await accounts.bob.balance(), "8 MOB");
  await alice.pressInBubble(unsent, "Retry");
  await alice.press("Send now");
  await bob.seeBubble(AT.expired, "Received", "10 MOB");
  await alice.seeBubble(AT.expired, "Paid", "10 MOB");
  assert.equal(await accounts.bob.balance(), "18 MOB");
}

async function withdrawWhilePending({ alice, bob, accounts, bobsScript }: Story): Promise<void> {
  await bobsScript.request({ to: "Alice", amount: "11 MOB" });
  const proposal = await alice.hold(PROPOSAL);
  await alice.pressInBubble(AT.pending, "Pay");
  await alice.press("Send now");
  await proposal.reached();
  await bob.pressInBubble(AT.pending, "Withdraw");
  await bob.seeBubble(AT.pending, "Withdrawn", "11 MOB");
  await alice.seeBubble(AT.pending, "Pending", "11 MOB");
  await alice.seeButtons(AT.pending + 2, "Cancel payment");
  await alice.capture("withdrawn-pending");
  proposal.release();
  await alice.seeBubble(AT.pending, "Paid", "11 MOB");
  await bob.seeBubble(AT.pending, "Paid", "11 MOB");
  await bob.seeBubble(AT.pendingPayment, "Received", "11 MOB");
  assert.equal(await accounts.bob.balance(), "29 MOB");
}

async function replaceWallet({ alice, bob, accounts, devnet, bobsScript }: Story): Promise<void> {
  await bobsScript.inRoom("Alice", async (room) => {
    const refund = await room.review({ to: "Alice", amount: "0.9996 MOB" });
    await refund.confirm();
  });
  await bobsScript.request({ to: "Alice", amount: "12 MOB" });
  await alice.seeBubble(AT.oldRequest, "Not paid yet", "12 MOB");
  await review(alice, "13");
  await alice.see("13.0004 MOB");

  await bob.press("Back");
  await bob.press("Wallet");
  await bob.press("Replace wallet");
  await unlock(bob);
  await bob.see(/funds do not move/);
  await bob.capture("remove-wallet");
  await bob.press("Remove from this device");
  const phrase = await writeDownPhrase(bob);
  await bob.see("Replace your wallet?");
  await bob.capture("replace-wallet");
  await bob.press("Use this wallet");
  const replacement = await devnet.account(phrase);

  await alice.seeBubble(AT.oldRequest, "Wallet changed", "12 MOB");
  // The open review is for the old wallet, so it pays nothing.
  await alice.press("Send now");
  await alice.capture("review-replaced");
  await alice.seeButtons(AT.oldRequest);
  await alice.seeBubble(AT.oldRequest + 1, "Failed", "9 MOB");
  // A retry would pay the new wallet.
  await alice.seeButtons(AT.oldRequest + 1, "Retry", "Cancel payment");
  await alice.seeBubble(AT.pending, "Paid", "11 MOB");

  await review(alice, "14");
  await alice.press("Send now");
  await bob.press("Alice");
  await bob.seeBubble(AT.first, "Not verified");
  await bob.seeBubble(AT.toNewWallet, "Received", "14 MOB");
  await alice.seeBubble(AT.toNewWallet, "Paid", "14 MOB");
  await alice.capture("contact-replaced");
  await bob.capture("own-replaced");
  assert.deepEqual([await accounts.bob.balance(), await replacement.balance()], ["28 MOB", "14 MOB"]);
  await bob.kill();

  await alice.press("Back");
  await alice.press("Wallet");
  await alice.see("-14.0004 MOB");
  assert.equal(await alice.page.getByText("To Bob", { exact: true }).count(), 6);
  await alice.see("From Bob");
  await alice.capture("wallet-replaced");
  await alice.press("Back");
  await alice.press("Bob");
  await alice.seeBubble(AT.oldReceipt, "Received", "0.9996 MOB");
}

/**
 * Returns the wallet's worker calls and the rendered messages in one idle poll. In a browser, the example's link to the
 * wallet has no port to observe, so this counts the link's records of pending calls. Each rendered message formats its time.
 */
function measureIdlePoll({ page }: WebDevice): Promise<{ calls: number; renders: number }> {
  return page.evaluate(`new Promise((resolve, reject) => {
    setTimeout(() => reject(new Error("the wallet made no bursts of calls")), ${TIMEOUT_MS});
    const { set } = Map.prototype;
    const { toLocaleTimeString } = Date.prototype;
    let [bursts, calls, renders, last] = [0, 0, 0, performance.now()];
    Date.prototype.toLocaleTimeString = function (...args) {
      if (bursts > 0) renders++;
      return toLocaleTimeString.apply(this, args);
    };
    Map.prototype.set = function (key, value) {
      if (value?.resolve && value.signals) {
        if (performance.now() - last > ${QUIET_MS}) bursts++;
        last = performance.now();
        if (bursts === 1) calls++;
        if (bursts === 2) {
          Map.prototype.set = set;
          Date.prototype.toLocaleTimeString = toLocaleTimeString;
          resolve({ calls, renders });
        }
      }
      return set.call(this, key, value);
    };
  })`);
}

async function compareIdleCost({ alice, backend, devnet }: Story): Promise<void> {
  await alice.seeBubble(AT.toNewWallet, "Paid", "14 MOB");
  const few = await measureIdlePoll(alice);
  const bob = new ScriptedContact(backend, "Bob", await devnet.account());
  await bob.publish();
  await bob.inRoom("Alice", async (room) => {
    for (let count = 0; count < EXTRA_BUBBLES; count++) await room.request({ to: "Alice", amount: "1 MOB" });
  });
  await alice.seeBubble(AT.toNewWallet + EXTRA_BUBBLES, "Not paid yet", "1 MOB");
  const many = await measureIdlePoll(alice);
  console.log(
    `  worker calls per idle poll: ${few.calls}, and ${many.calls} with ${EXTRA_BUBBLES} more bubbles`,
  );
  assert.deepEqual(many, { calls: few.calls, renders: 0 });
  const { version } = await backend.call<{ version: string }>("Alice", "/inbox");
  assert.equal(await backend.call("Alice", `/inbox?version=${version}`), null);
}
