import { shortAddressHash } from "@mobilecoin-ts/account";
import { Point, Scalar } from "@mobilecoin-ts/curve";
import { expect, test } from "vitest";
import { RthMemoBuilder } from "../memos/memo-builders/rth-memo-builder.ts";
import { decryptMemo } from "../memos/memo-encryption.ts";
import { createSenderMemo, validateSenderMemo } from "../memos/sender-memo.ts";
import { blockVersion } from "../tx-out/block-version.ts";
import { authenticateMemos, deviceMemoMac } from "./device-memo.ts";
import { reservedSubaddresses } from "./reserved-subaddresses.ts";
import { TestWorld } from "./testing-world.ts";
import { TransactionBuilder } from "./transaction-builder.ts";

test("a device authenticates memos for a wallet without the spend key", () => {
  const world = new TestWorld(blockVersion(3), "memo", 0);
  const account = world.account();
  const recipient = Point.multiplyBase(Scalar.random(world.random));
  const publicKey = Point.multiplyBase(Scalar.random(world.random)).encode();
  const payload = createSenderMemo(
    { kind: "authenticatedSenderWithPaymentIntentId", paymentIntentId: 77n },
    { addressHash: world.random(16), subaddressSpendPrivateKey: account.subaddressSpendPrivateKey(5n) },
    recipient,
    publicKey,
  );
  expect(
    deviceMemoMac(account, {
      senderSubaddress: 5n,
      txOutPublicKey: publicKey,
      recipientViewPublicKey: recipient.encode(),
      memoType: payload.slice(0, 2),
      memoData: payload.slice(2, 50),
    }),
  ).toEqual(payload.slice(50));
});

test("sender memos built without the sender's key validate after a device adds the MACs", async () => {
  const world = new TestWorld(blockVersion(3), "memos");
  const [sender, recipient] = [world.account(), world.account()];
  const memoBuilder = new RthMemoBuilder({
    senderCredential: {
      addressHash: shortAddressHash(sender.defaultSubaddress),
      subaddressSpendPrivateKey: undefined,
    },
    destinationMemo: true,
  });
  const fee = { value: 1n, tokenId: 0n };
  const builder = new TransactionBuilder({ blockVersion: blockVersion(3), fee, memoBuilder });
  builder.addInput(world.credentials(world.fund(sender, { value: 10n, tokenId: 0n })));
  const paid = builder.addOutput({ value: 4n, tokenId: 0n }, recipient.subaddress(3n));
  const change = builder.addChangeOutput({ value: 5n, tokenId: 0n }, reservedSubaddresses(sender));
  const unsigned = builder.buildUnsigned();
  const authentic = await authenticateMemos(unsigned, 0n, async (memo) => deviceMemoMac(sender, memo));
  const isProven = ({ txPrefix: { outputs } }: typeof unsigned) => {
    const output = outputs.find(({ publicKey }) => publicKey === paid.txOut.publicKey)!;
    return validateSenderMemo(
      decryptMemo(output.eMemo, paid.sharedSecret),
      sender.defaultSubaddress,
      recipient.subaddressViewPrivateKey(3n),
      output.publicKey,
    );
  };
  expect([isProven(unsigned), isProven(authentic)]).toEqual([false, true]);
  expect(authentic.txPrefix.outputs).toContainEqual(change.txOut);
  const unused = await authenticateMemos(unsigned, 0n, async () => undefined);
  const [memo] = unused.txPrefix.outputs
    .filter(({ publicKey }) => publicKey === paid.txOut.publicKey)
    .map(({ eMemo }) => decryptMemo(eMemo, paid.sharedSecret));
  expect(memo).toEqual(new Uint8Array(66));
  await expect(authenticateMemos(unsigned, 0n, async () => new Uint8Array(15))).rejects.toMatchObject({
    code: "BadLength",
  });
});
