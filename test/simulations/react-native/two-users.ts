/** Alice and Bob use the example in Chromium, while Mallory posts dishonest messages. The ledger confirms each outcome. */
import assert from "node:assert/strict";
import { localNetwork, openWallet } from "@mobilecoin-ts/sdk";
import decodeQR from "qr/decode.js";
import type { ChatBackend } from "../../testkit/react-native/chat-backend.ts";
import type { PhoneDevnet, TestAccount } from "../../testkit/react-native/phone-devnet.ts";
import { createWallet, restoreWallet, review, signIn } from "./example-scenarios.ts";
import { edit, listRelayed, post, readContent, ScriptedContact } from "./scripted-contact.ts";
import type { WebDevice } from "./web-preview.ts";

export const PROPOSAL = /ClientTxPropose$/;
const MALLORY = "Mallory Featherstonehaugh-Cholmondeley";

interface Story {
  readonly alice: WebDevice;
  readonly bob: WebDevice;
  readonly accounts: Record<"alice" | "bob" | "mallory", TestAccount>;
  readonly devnet: PhoneDevnet;
  readonly backend: ChatBackend;
  readonly openDevice: () => Promise<WebDevice>;
}

export async function twoUsers(
  openDevice: Story["openDevice"],
  devnet: PhoneDevnet,
  backend: ChatBackend,
): Promise<void> {
  const [alice, bob] = [await openDevice(), await openDevice()];
  await signIn(alice, "Alice");
  await signIn(bob, "Bob");
  const accounts = {
    alice: await createWallet(alice, devnet),
    bob: await createWallet(bob, devnet),
    mallory: await devnet.account(),
  };
  await accounts.alice.fund();
  await alice.see("100 MOB");
  const steps = {
    "Fog rejects a wallet without credentials": rejectAnonymousWallet,
    "a payment goes from pending to received": payContact,
    "a request is paid once from two devices, with two outputs": payRequestTwice,
    "a kill loses neither the payment nor its message": killWhilePaying,
    "forged, repeated and forwarded receipts show no money": sendFalseReceipts,
    "a contact cannot choose a request's key": copyRequest,
    "a pending payment can be cancelled": cancelPayment,
    "a restored wallet names its contacts": restoreHistory,
  };
  for (const [name, step] of Object.entries(steps)) {
    console.log(`  ${name}`);
    await step({ alice, bob, accounts, devnet, backend, openDevice });
  }
}

async function say(user: WebDevice, text: string): Promise<void> {
  await user.type("Message", text);
  await user.press("Send message");
}

async function switchTo(user: WebDevice, name: string): Promise<void> {
  await user.press("Back");
  await user.press(name);
}

export async function unlock(user: WebDevice, password = user.password): Promise<void> {
  await user.type("Password", password);
  await user.press("Unlock");
}

async function rejectAnonymousWallet({ devnet, accounts }: Story): Promise<void> {
  const network = await localNetwork({ url: devnet.gateway });
  await assert.rejects(async () => {
    await using wallet = await openWallet({ network, account: accounts.mallory.phrase });
    await wallet.sync();
  }, /credentials|unauthenticated/i);
}

async function payContact({ alice, bob, accounts }: Story): Promise<void> {
  await alice.press("Bob");
  await bob.press("Alice");
  await say(bob, "The jazz trio is back in town this week. Want to go?");
  await alice.see(/jazz trio/);
  await say(alice, "Yes! Any night but Thursday");
  await bob.see(/Thursday/);
  await say(bob, "Got us two seats for Friday");
  await alice.see("Got us two seats for Friday");
  await say(alice, "Thank you! Here is my half");
  await review(alice, "12.5");
  await alice.see("0.0004 MOB");
  await alice.see("12.5004 MOB");
  await alice.capture("review");
  const proposal = await alice.hold(PROPOSAL);
  await alice.press("Send now");
  await alice.seeBubble(0, "Pending", "12.5 MOB");
  assert.equal(await bob.bubbles.count(), 0);
  await alice.capture("pending");
  proposal.release();
  await alice.seeBubble(0, "Paid", "12.5 MOB");
  await bob.seeBubble(0, "Received", "12.5 MOB");
  assert.equal(await accounts.bob.balance(), "12.5 MOB");
}

async function payRequestTwice({ alice, bob, accounts, devnet, openDevice }: Story): Promise<void> {
  await bob.press("Send or request money");
  await bob.type("Amount in MOB", "4");
  await bob.capture("amount");
  await bob.press("Request");
  await bob.type("Note", "Taxi home");
  await bob.capture("note");
  await bob.press("Send request");
  await alice.seeBubble(1, "Not paid yet", "4 MOB");
  await alice.capture("conversation-alice");

  // With a second output, the account could afford a second payment.
  await accounts.alice.fund();
  const tablet = await openDevice();
  await signIn(tablet, "Alice");
  await restoreWallet(tablet, accounts.alice.phrase);
  await tablet.press("Bob");
  const { blockCount } = await accounts.alice.wallet.sync();
  const proposals = [];
  for (const device of [tablet, alice]) {
    const proposal = await device.hold(PROPOSAL);
    await device.press("Pay");
    await device.see("4.0004 MOB");
    if (device === tablet) await device.capture("request-review");
    await device.press("Send now");
    await proposal.reached();
    proposals.push(proposal);
  }
  for (const { release } of proposals) release();
  for (const device of [alice, tablet, bob]) await device.seeBubble(1, "Paid", "4 MOB");
  // Both devices may announce the payment, and its copies form one bubble.
  await bob.seeBubble(2, "Received", "4 MOB");
  for (const device of [alice, tablet]) await device.seeBubble(2, "Paid", "4 MOB");
  await bob.capture("conversation-bob");
  assert.equal(await accounts.bob.balance(), "16.5 MOB");
  // The block also has the network's fee output. For comparison, a key that an app chooses adds one more.
  assert.equal(await devnet.countOutputs(blockCount), 3);
  const other = await devnet.account();
  await other.fund();
  const chosen = await other.wallet.pay(
    { to: other.address, amount: "1 MOB" },
    { idempotencyKey: "order-1" },
  );
  assert.equal(await devnet.countOutputs(await chosen.confirmed()), 4);
  await tablet.kill();
}

async function killWhilePaying({ alice, bob, accounts, backend }: Story): Promise<void> {
  // The money arrives, but the message has not left.
  const { length: announced } = await listRelayed(backend, "Bob", "payment");
  await alice.hold(/\/messages$/);
  await review(alice, "1");
  await alice.press("Send now");
  await alice.seeBubble(3, "Paid", "1 MOB");

  // The wallet has stored a second payment, which has not reached a node.
  const proposal = await alice.hold(PROPOSAL);
  await review(alice, "2");
  await alice.press("Send now");
  await proposal.reached();
  await alice.kill();
  assert.equal((await listRelayed(backend, "Bob", "payment")).length, announced);

  // The network update is damaged as well, so the app must use the one that it has stored.
  const file = await backend.call<string>("Alice", "/network");
  await alice.context.route(/\/network$/, (route) =>
    route.fulfill({ json: file.replaceAll("127.0.0.1", "forged.invalid") }),
  );
  await alice.launch();
  await unlock(alice, "wrong password");
  await alice.see("Incorrect password.");
  await alice.capture("unlock");
  await unlock(alice);
  // Both messages arrive although Alice has not opened the conversation.
  await bob.seeBubble(3, "Received", "1 MOB");
  await bob.seeBubble(4, "Received", "2 MOB");
  await alice.press("Bob");
  await alice.seeBubble(4, "Paid", "2 MOB");
  assert.equal(await bob.bubbles.count(), 5);
  assert.equal(await accounts.bob.balance(), "19.5 MOB");
}

async function sendFalseReceipts({ bob, accounts, backend }: Story): Promise<void> {
  const [genuine = assert.fail("no payment was announced")] = await listRelayed(backend, "Bob", "payment");
  await post(backend, "Alice", "Bob", genuine);

  const address = await new ScriptedContact(backend, MALLORY, accounts.mallory).publish();
  await accounts.mallory.fund();
  const neverSent = await accounts.mallory.wallet.prepare({ to: accounts.bob.address, amount: "90 MOB" });
  const [unpaid] = await neverSent.receipts();
  const claim = (content: string | undefined) =>
    edit(address, { kind: "payment", to: "Bob", toAddress: accounts.bob.address, note: "", content });
  for (const text of [genuine, "1000 MOB", claim(readContent(genuine)), claim(unpaid?.text)])
    await post(backend, MALLORY, "Bob", text);

  // The results are the same after a relaunch, even if Bob opens Mallory's conversation first.
  await bob.kill();
  await bob.launch();
  await unlock(bob);
  await bob.see("19.5 MOB");
  await bob.capture("chats");
  await bob.press(MALLORY);
  for (const [index, status] of ["Invalid", "Invalid", "Invalid", "Pending"].entries())
    await bob.seeBubble(index, status);
  await bob.capture("forged");
  await switchTo(bob, "Alice");
  await bob.seeBubble(0, "Received", "12.5 MOB");
  assert.equal(await bob.bubbles.count(), 5);
}

/** Mallory's request has the id and the amount of Bob's. Paying it must neither settle nor block his. */
async function copyRequest({ alice, bob, accounts, backend }: Story): Promise<void> {
  const request = await new ScriptedContact(backend, "Bob", accounts.bob).request({
    to: "Alice",
    amount: "3 MOB",
  });
  const id = await new ScriptedContact(backend, "Bob", accounts.bob).inRoom(
    "Alice",
    (room) => room.bubbles.at(-1)?.requestId,
  );
  const copy = accounts.mallory.wallet.paymentRequest({
    amount: "3 MOB",
    id: id ?? assert.fail("no request"),
  });
  const address = await new ScriptedContact(backend, MALLORY, accounts.mallory).publish();
  for (const content of [readContent(request), copy.code])
    await post(backend, MALLORY, "Alice", edit(address, { kind: "request", to: "Alice", content }));
  await switchTo(alice, MALLORY);
  await alice.seeBubble(0, "Invalid");
  await alice.press("Pay");
  await alice.press("Send now");
  await alice.seeBubble(1, "Paid", "3 MOB");
  await switchTo(alice, "Bob");
  await alice.seeBubble(5, "Not paid yet", "3 MOB");
  await alice.press("Pay");
  await alice.press("Send now");
  await bob.seeBubble(5, "Paid", "3 MOB");
  await bob.seeBubble(6, "Received", "3 MOB");
  // A repeated request is the same bubble, which is already paid.
  await post(backend, "Bob", "Alice", request);
  await say(bob, "Sorry, I sent that twice");
  await alice.see("Sorry, I sent that twice");
  await alice.seeBubble(5, "Paid", "3 MOB");
  assert.equal(await alice.bubbles.count(), 7);
  assert.deepEqual([await accounts.bob.balance(), await accounts.mallory.balance()], ["22.5 MOB", "103 MOB"]);
}

async function cancelPayment({ alice, bob, accounts }: Story): Promise<void> {
  const proposal = await alice.hold(PROPOSAL);
  await review(alice, "50");
  await alice.press("Send now");
  await proposal.reached();
  await alice.seeBubble(7, "Pending", "50 MOB");
  const cancellation = await alice.hold(PROPOSAL);
  await alice.press("Cancel payment");
  proposal.drop();
  await cancellation.reached();
  await alice.seeBubble(7, "Pending", "50 MOB");
  await alice.capture("cancelling");
  cancellation.release();
  await alice.bubbles.nth(7).waitFor({ state: "detached" });
  await alice.page.getByRole("alert").waitFor({ state: "detached" });
  await alice.capture("cancelled");
  assert.equal(await bob.bubbles.count(), 7);
  // Alice had 200 MOB, and has paid 25.5 MOB and seven fees.
  assert.deepEqual(
    [await accounts.alice.balance(), await accounts.bob.balance()],
    ["174.4972 MOB", "22.5 MOB"],
  );
}

async function restoreHistory({ alice, bob, accounts, openDevice }: Story): Promise<void> {
  await Promise.all([alice.kill(), bob.kill()]);
  const payer = await openDevice();
  await signIn(payer, "Alice");
  await restoreWallet(payer, accounts.alice.phrase);
  await payer.press("Wallet");
  await payer.see(`To ${MALLORY}`);
  assert.equal(await payer.page.getByText("To Bob").count(), 5);
  await payer.capture("wallet");
  await payer.press("Receive");
  assert.equal(await scanQrCode(payer), `mob:///b58/${accounts.alice.address}`);
  await payer.kill();

  const payee = await openDevice();
  await signIn(payee, "Bob");
  await restoreWallet(payee, accounts.bob.phrase);
  await payee.press("Alice");
  await payee.seeBubble(0, "Received", "12.5 MOB");
  await switchTo(payee, "Wallet");
  await payee.see("From Alice");
  assert.equal(await payee.page.getByText("From Alice").count(), 5);
}

async function scanQrCode({ page }: WebDevice): Promise<string> {
  const png = await page.getByRole("img", { name: "QR code" }).screenshot();
  const { width, height, pixels } = await page.evaluate<{
    width: number;
    height: number;
    pixels: string;
  }>(`(async () => {
    const image = await createImageBitmap(await (await fetch("data:image/png;base64,${png.toString("base64")}")).blob());
    const { width, height } = image;
    const canvas = new OffscreenCanvas(width, height).getContext("2d");
    canvas.drawImage(image, 0, 0);
    return { width, height, pixels: canvas.getImageData(0, 0, width, height).data.join() };
  })()`);
  return decodeQR({ width, height, data: Uint8Array.from(pixels.split(","), Number) });
}
