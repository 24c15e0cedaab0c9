/** A program for an app that has installed the combined package. It throws if the entry points do not work together. */
/// <reference types="node" />
import assert from "node:assert/strict";
import { createRequire } from "node:module";
import * as root from "mobilecoin-ts";
import * as sdk from "mobilecoin-ts/sdk";
import { threadSigner } from "mobilecoin-ts/sdk/files";
import { MemoryLedger } from "mobilecoin-ts/sdk/test-ledger";

const { exports } = createRequire(import.meta.url)("mobilecoin-ts/package.json");
// React is an optional peer, which the app has not installed.
const subpaths = Object.keys(exports).filter((path) => !["./package.json", "./client/react"].includes(path));

// `SdkError` accepts the errors of another copy, so `instanceof` would not reveal one.
const classes = new Map<string, unknown>();
for (const subpath of subpaths) {
  for (const [name, value] of Object.entries(await import(`mobilecoin-ts${subpath.slice(1)}`))) {
    if (typeof value !== "function" || !String(value).startsWith("class")) continue;
    assert.equal(value, classes.get(name) ?? value, `${subpath} has another copy of ${name}`);
    classes.set(name, value);
  }
}
assert.equal(classes.get("SdkError"), root.SdkError);

// The signer falls back to the calling thread if its script fails.
let threadReplies = 0;
process.on("worker", (worker) => worker.on("message", () => threadReplies++));

const network = new MemoryLedger();
const account = root.AccountKey.random();
await using wallet = await root.openWallet({ network, account, signer: threadSigner(account) });
await using payee = await sdk.openWallet({ network, account: root.generateMnemonic() });
network.fund(payee.address, Array<bigint>(20).fill(1n));
network.fund(wallet.address, [root.parseAmount("2 MOB").value]);
await wallet.pay({ to: payee.address, amount: "1 MOB" }, { idempotencyKey: "order" });
assert.equal(threadReplies, 1);

const chat = root.openChat(payee, { domain: "example.org", user: "bob", send: () => {} });
assert.equal(root.readUnverifiedMessage(await chat.addressMessage())?.kind, "address");
await chat.close();
