/** A program for an app that has installed both packages. It takes a devnet's URL, and throws if they do not work together. */
/// <reference types="node" />
import assert from "node:assert/strict";
import * as client from "@mobilecoin-ts/client";
import { fileStore } from "@mobilecoin-ts/client/files";
import * as clientService from "@mobilecoin-ts/client/service";
import * as whole from "mobilecoin-ts";
import * as wholeService from "mobilecoin-ts/client/service";
import { connectNetwork } from "mobilecoin-ts/sdk";
import * as files from "mobilecoin-ts/sdk/files";

assert.notEqual(client.SdkError, whole.SdkError);
assert.deepEqual(Object.keys(client), Object.keys(whole));

const rejection = new clientService.ServiceClientError("InsufficientFunds", "", {
  data: { outcome: "unpaid" },
});
assert.notEqual(clientService.ServiceClientError, wholeService.ServiceClientError);
assert.equal(whole.readOutcome(rejection).outcome, "unpaid");
assert.ok(rejection instanceof wholeService.ServiceClientError);

const url = process.argv[2] ?? "";
const network = await whole.localNetwork({ url });
const account = whole.generateMnemonic();
await using bob = await whole.openWallet({
  network: await client.localNetwork({ url }),
  account: client.generateMnemonic(),
});
{
  await using alice = await client.openWallet({ network, account, store: fileStore("alice") });
  await client.requestTestFunds(alice.address, { url, amount: "2000 MOB" });
  const payment = await alice.pay(
    { to: bob.address, amount: whole.parseAmount("1 MOB") },
    { idempotencyKey: "order" },
  );
  await payment.confirmed();
  assert.equal(client.formatAmount((await bob.sync()).amounts().total), "1 MOB");
  await assert.rejects(alice.pay({ to: String(bob.address), amount: "5000 MOB" }), whole.SdkError);
  await assert.rejects(bob.pay({ to: alice.address, amount: "5000 MOB" }), client.SdkError);
  await assert.rejects(alice.pay({ to: "ann", amount: "1 MOB" }), whole.AccountError);
  await assert.rejects(bob.pay({ to: "ann", amount: "1 MOB" }), client.AccountError);
  await assert.rejects(
    alice.pay({ to: "ann", amount: "1 MOB" }),
    (error) => whole.readOutcome(error).outcome === "unpaid",
  );
}
await using reopened = await whole.openWallet({ network, account, store: files.fileStore("alice") });
assert.equal((await reopened.payments()).payments[0]?.id, "order");

const key = whole.AccountKey.random();
await using connection = connectNetwork(network);
for (const option of [{ account: key }, { network: connection }, { signer: files.threadSigner(key) }])
  await assert.rejects(
    client.openWallet(Object.assign({ network, account }, option)),
    /another copy of the MobileCoin SDK/,
  );

await assert.rejects(client.requestTestFunds("ann", { url }), { code: "InvalidPayment" });
await assert.rejects(client.requestTestFunds(bob.address, { url: new URL("/missing", url).href }), {
  code: "NodeUnavailable",
});
