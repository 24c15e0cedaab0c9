import { AccountKey, CHANGE_SUBADDRESS } from "@mobilecoin-ts/account";
import { bytesToHex, concat, equalBytes, hexToBytes, hkdfSha512, u64le, utf8 } from "@mobilecoin-ts/crypto";
import { Scalar } from "@mobilecoin-ts/curve";
import { RandomnessAudit } from "@mobilecoin-ts/curve/internal";
import {
  RING_SIZE,
  type RingMLSAG,
  signedContingentInputCodec,
  type TxOut,
} from "@mobilecoin-ts/transaction";
import { describe, expect, test } from "vitest";
import { ledgerOfStrangers, listTransactions, MOB, QUICKLY, walletOf } from "../testing/people.ts";
import { deriveSeriesLock, PaymentKeys } from "./model/lock.ts";
import { createIdempotencyKey } from "./model/random-key.ts";
import { canonicalLeg, type Leg, UNKNOWN_TERMS } from "./model/terms.ts";

const [alice, bob] = [AccountKey.random(), AccountKey.random()];
const to = bob.defaultSubaddress;

function fundAlice() {
  const ledger = ledgerOfStrangers();
  ledger.fund(alice.defaultSubaddress, [5n * MOB, 5n * MOB]);
  return ledger;
}

/** Checks that the builder and the signer used the platform's generator. Their own tests cover every other value. */
function claimParts(audit: RandomnessAudit, rings: readonly RingMLSAG[], outputs: readonly TxOut[]): void {
  for (const { eFogHint } of outputs) audit.claimPrivateKey("a hint's ephemeral key", eFogHint.slice(34, 66));
  for (const { responses } of rings) {
    const fresh = responses.filter((response) =>
      audit.tryClaim(64, (bytes) => equalBytes(Scalar.fromBytesWide(bytes).toBytes(), response)),
    );
    expect(fresh).toHaveLength(2 * (RING_SIZE - 1));
  }
}

test("payments and gifts have fresh hints and signatures, even if their keys are derived", async () => {
  const ledger = fundAlice();
  await using wallet = await walletOf(alice, ledger);
  using audit = new RandomnessAudit();
  await (await wallet.pay({ to, amount: MOB }, { idempotencyKey: "order 1" })).confirmed(QUICKLY);
  await wallet.gifts.create(MOB, QUICKLY);
  await wallet.pay({ to, amount: MOB + 1n });
  const txs = listTransactions(ledger);
  expect(txs).toHaveLength(3);
  for (const { prefix, signature } of txs) claimParts(audit, signature.ringSignatures, prefix.outputs);
});

test("offers and proofs of reserve have fresh blindings", async () => {
  await using wallet = await walletOf(alice, fundAlice());
  const { outputs } = await wallet.sync();
  using audit = new RandomnessAudit();
  const proof = signedContingentInputCodec.decode(await wallet.proveReserve(outputs[0]!.txOut.publicKey));
  const { bytes } = await wallet.swaps.offer({ value: MOB, tokenId: 0n }, { value: 9_000_000n, tokenId: 1n });
  const offer = signedContingentInputCodec.decode(bytes);
  for (const { pseudoOutputAmount } of [proof, offer])
    audit.claimScalar("the blinding", pseudoOutputAmount.blinding);
  claimParts(audit, [offer.mlsag], offer.txIn.inputRules!.requiredOutputs);
});

test("generated idempotency keys and payment request ids are fresh", async () => {
  await using wallet = await walletOf(alice, fundAlice());
  using audit = new RandomnessAudit();
  const payment = await wallet.pay({ to, amount: MOB });
  for (const key of [payment.id, createIdempotencyKey(), createIdempotencyKey()])
    audit.claim("the idempotency key", 16, hexToBytes(key.slice(-32)));
  for (let i = 0; i < 2; i++) audit.claim("the request id", 8, u64le(wallet.paymentRequest({}).id));
});

describe("derived transaction keys", () => {
  const leg: Leg = { role: "payee", recipient: to, amount: { value: 1n, tokenId: 0n } };

  function deriveAll(account: AccountKey, id: string): string[] {
    const keys = new PaymentKeys(account, { id, terms: UNKNOWN_TERMS });
    const otherTerms = new PaymentKeys(account, { id, terms: { ...UNKNOWN_TERMS, amount: 1n } });
    const lists = [
      Array<Leg>(15).fill(leg),
      [{ ...leg, amount: { value: 2n, tokenId: 0n } }],
      [{ ...leg, amount: { value: 1n, tokenId: 1n } }],
      [{ ...leg, recipient: bob.subaddress(CHANGE_SUBADDRESS) }],
    ];
    return [
      ...[0, 1, 2, 256, 257].flatMap((i) => [keys.lockKey(i), deriveSeriesLock(account, id, i).privateKey]),
      ...lists.flatMap((legs) => [
        ...keys.legKeys(legs, keys.variantOf("a memo")),
        ...keys.legKeys(legs, keys.variantOf("another memo")),
        ...otherTerms.legKeys(legs, keys.variantOf("a memo")),
        ...legs.map((one, i) => keys.legacyLegKey(one, i)),
      ]),
    ].map((key) => bytesToHex(key.toBytes()));
  }

  test("differ for every account, idempotency key, payee, amount, token, memo and position", () => {
    const prefix = "k".repeat(200);
    const keys = [
      deriveAll(alice, `${prefix}1`),
      deriveAll(alice, `${prefix}2`),
      deriveAll(bob, `${prefix}1`),
    ].flat();
    expect(new Set(keys).size).toBe(keys.length);
  });

  test("reduce 64 bytes that cannot be derived without the view private key", () => {
    const derive = (salt: string, info: Uint8Array) =>
      Scalar.fromBytesWide(
        hkdfSha512({ salt, key: alice.viewPrivateKey.toBytes(), info, length: 64 }),
      ).toBytes();
    const fromParts = (...parts: (string | number)[]) =>
      derive("mobilecoin-ts payment lock", utf8(JSON.stringify(parts)));
    const keys = new PaymentKeys(alice, { id: "id", terms: UNKNOWN_TERMS });
    const variant = keys.variantOf("a memo");
    const termsAndVariant = bytesToHex(keys.lockMemo(variant, 0n).subarray(42, 58));
    expect(keys.lockKey(1).toBytes()).toEqual(fromParts("lock", 1, "id"));
    expect(deriveSeriesLock(alice, "id", 1).privateKey.toBytes()).toEqual(fromParts("series", 1, "id"));
    expect(keys.legKeys([leg], variant)[0]!.toBytes()).toEqual(
      fromParts("leg", termsAndVariant, canonicalLeg(leg), 0, "id"),
    );
    const legacySalt = "mobilecoin-ts payment made once";
    const legacyInfo = concat(utf8("output"), to.viewPublicKey, to.spendPublicKey, utf8(" 0 1 0 id"));
    expect(keys.lockKey(0).toBytes()).toEqual(derive(legacySalt, utf8("change id")));
    expect(keys.legacyLegKey(leg, 0).toBytes()).toEqual(derive(legacySalt, legacyInfo));
  });
});
