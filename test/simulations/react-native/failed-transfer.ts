/** Two payments to an address fail offline. After a relaunch, Alice gives one up and retries the other. */
import assert from "node:assert/strict";
import type { PhoneDevnet } from "../../testkit/react-native/phone-devnet.ts";
import { createWallet, signIn } from "./example-scenarios.ts";
import { unlock } from "./two-users.ts";
import type { WebDevice } from "./web-preview.ts";

export async function failedTransfer(
  openDevice: () => Promise<WebDevice>,
  devnet: PhoneDevnet,
): Promise<void> {
  const alice = await openDevice();
  await signIn(alice, "Alice");
  const payer = await createWallet(alice, devnet);
  const payee = await devnet.account();
  await payer.fund();
  await alice.press("Wallet");
  await alice.see("+100 MOB");

  const everything = `${devnet.gateway}/**`;
  for (const amount of ["2", "3"]) {
    await alice.press("Send");
    await alice.type("Address or payment request", payee.address);
    await alice.type("Amount in MOB", amount);
    await alice.press("Review");
    await alice.see(`${amount}.0004 MOB`);
    await alice.context.route(everything, (route) => route.abort("internetdisconnected"));
    await alice.press("Send now");
    await alice.see("Failed");
    await alice.context.unroute(everything);
    await alice.press("Done");
  }

  await alice.kill();
  await alice.launch();
  await unlock(alice);
  await alice.press("Wallet");
  await alice.seeBubble(1, "Failed", "2 MOB");
  await alice.seeBubble(0, "Failed", "3 MOB");
  await alice.capture("address-failed");
  await alice.pressInBubble(0, "Cancel payment");
  await alice.seeBubble(0, "Failed", "2 MOB");
  await alice.pressInBubble(0, "Retry");
  await alice.see("2.0004 MOB");
  await alice.press("Send now");
  await alice.see("Paid");
  await alice.press("Done");
  await alice.see("-2.0004 MOB");
  assert.equal(await alice.bubbles.count(), 0);
  assert.deepEqual([await payer.balance(), await payee.balance()], ["97.9996 MOB", "2 MOB"]);
}
