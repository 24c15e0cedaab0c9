import { AccountKey, shortAddressHash } from "@mobilecoin-ts/account";
import { compareBytes } from "@mobilecoin-ts/crypto";
import { Point } from "@mobilecoin-ts/curve";
import * as fc from "fast-check";
import { beforeEach, describe, expect, test } from "vitest";
import { MAX_TOMBSTONE_BLOCK } from "../builder/fog-resolver.ts";
import { reservedSubaddresses } from "../builder/reserved-subaddresses.ts";
import { rejections, thrown } from "../builder/testing-rejection.ts";
import { TransactionBuilder } from "../builder/transaction-builder.ts";
import { parseMemo } from "../memos/memo.ts";
import { GiftCodeSenderMemoBuilder } from "../memos/memo-builders/gift-code-sender-memo-builder.ts";
import { RthMemoBuilder } from "../memos/memo-builders/rth-memo-builder.ts";
import { decryptMemo } from "../memos/memo-encryption.ts";
import { keyImageOf } from "../proofs/key-image.ts";
import { revealAmount } from "../tx/input-rules.ts";
import { LocalRingSigner } from "../tx/ring-signer.ts";
import { type BlockVersion, blockVersion } from "../tx-out/block-version.ts";
import { recoverAmountWithAmountSharedSecret } from "../tx-out/masked-amount.ts";
import { recoverOnetimePrivateKey } from "../tx-out/onetime-keys.ts";
import { matchViewKey } from "../tx-out/view-key-match.ts";
import { sciBalance } from "./sci-balance.ts";
import { SignedContingentInputBuilder } from "./sci-builder.ts";
import { signedContingentInputCodec } from "./sci-codec.ts";
import { sciKeyImage, validateSignedContingentInput } from "./signed-contingent-input.ts";
import { code, FEE, Market, MOB, mob, USD, usd, V3, withRules } from "./testing/market.ts";

let market: Market;
beforeEach(() => {
  market = new Market();
});

const OFFER_VERSIONS = [V3, blockVersion(4)];

describe("an all-or-nothing offer", () => {
  test.each(OFFER_VERSIONS)("produces a valid transaction at block version %i", (version) => {
    market = new Market(version);
    const received = signedContingentInputCodec.decode(
      signedContingentInputCodec.encode(market.wholeOffer()),
    );
    validateSignedContingentInput(received);
    expect(received.txIn.proofs).toEqual([]);
    expect(sciBalance(received)).toEqual([
      { tokenId: MOB, value: 5_000n },
      { tokenId: USD, value: -1_000n },
    ]);
    const { tx } = market.fill(5_000n, (builder) => {
      builder.addPresignedInput(market.withProofs(received));
      builder.addOutput(usd(1_000n), market.bob.defaultSubaddress);
    });
    market.world.validate(tx);
    const toAlice = tx.prefix.outputs.map((txOut) => matchViewKey(txOut, market.alice.viewPrivateKey));
    expect(toAlice.filter(({ matches }) => matches)).toMatchObject([{ amount: mob(5_000n) }]);
    const spendKey = market.alice.subaddressSpendPrivateKey(0n);
    const onetimeKey = recoverOnetimePrivateKey(market.dollars.sharedSecret, spendKey);
    expect(sciKeyImage(received)).toEqual(keyImageOf(onetimeKey));
  });

  test("encodes its block version even if it is 0", () => {
    const bytes = signedContingentInputCodec.encode({ ...market.wholeOffer(), blockVersion: 0 });
    expect(bytes.slice(0, 2)).toEqual(Uint8Array.of(1 << 3, 0));
    expect(signedContingentInputCodec.decode(bytes).blockVersion).toBe(0);
  });

  test("sorts its outputs and lists amounts and global indices in ring order", () => {
    const builder = market.offer();
    for (let i = 1n; i <= 5n; i++) builder.addRequiredOutput(mob(i), market.alice.defaultSubaddress);
    const sci = market.sign(builder);
    const keys = sci.txIn.inputRules!.requiredOutputs.map(({ publicKey }) => publicKey);
    expect(keys).toEqual(keys.toSorted(compareBytes));
    validateSignedContingentInput(sci);
    for (const [index, globalIndex] of sci.txOutGlobalIndices.entries()) {
      expect(market.world.ledger.txOuts[Number(globalIndex)]).toEqual(sci.txIn.ring[index]);
    }
  });

  test("limits the tombstone block of the filling transaction, and has no limit by default", () => {
    expect(market.wholeOffer().txIn.inputRules!.maxTombstoneBlock).toBe(0n);
    const builder = market.offer();
    expect(builder.tombstoneBlock).toBe(MAX_TOMBSTONE_BLOCK);
    expect(builder.setTombstoneBlock(120n)).toBe(120n);
    const sci = market.sign(builder);
    expect(sci.txIn.inputRules!.maxTombstoneBlock).toBe(120n);
    const { tx, builder: filled } = market.fill(0n, (filler) => {
      filler.setTombstoneBlock(200n);
      filler.addPresignedInput(market.withProofs(sci));
      filler.addOutput(usd(1_000n), market.bob.defaultSubaddress);
    });
    expect(filled.setTombstoneBlock(200n)).toBe(120n);
    market.world.validate(tx);
  });

  test("is limited by the expiry of a Fog key, and writes memos with a zero fee", () => {
    const carol = AccountKey.random(market.world.random, {
      reportUrl: "fog://fog.example",
      reportId: "",
      authoritySpki: new Uint8Array([1]),
    });
    const builder = new SignedContingentInputBuilder({
      blockVersion: V3,
      credentials: market.world.credentials(market.dollars),
      memoBuilder: new RthMemoBuilder({ destinationMemo: true }),
      fogResolver: { resolve: () => ({ ingressPublicKey: Point.BASE, expiry: 140n }) },
    });
    builder.addRequiredOutput(mob(6n), carol.defaultSubaddress);
    const change = builder.addRequiredChangeOutput(mob(7n), reservedSubaddresses(market.alice));
    expect(parseMemo(decryptMemo(change.txOut.eMemo, change.sharedSecret))).toMatchObject({
      kind: "destination",
      fee: 0n,
      totalOutlay: 6n,
      recipientHash: shortAddressHash(carol.defaultSubaddress),
    });
    const sci = market.sign(builder);
    expect(sci.txIn.inputRules!.maxTombstoneBlock).toBe(140n);
    validateSignedContingentInput(sci);
  });

  test("shares an output with another offer that requires the same one", () => {
    const first = market.wholeOffer();
    const euros = market.world.fund(market.alice, { value: 70n, tokenId: 2n });
    const second = market.sign(
      new SignedContingentInputBuilder({
        blockVersion: V3,
        credentials: market.world.credentials(euros),
        random: market.world.random,
      }),
    );
    const same = withRules(second, { requiredOutputs: first.txIn.inputRules!.requiredOutputs });
    const builder = new TransactionBuilder({ blockVersion: V3, fee: FEE, random: market.world.random });
    builder.addPresignedInput(market.withProofs(first));
    builder.addPresignedInput(
      market.withProofs({ ...same, requiredOutputAmounts: first.requiredOutputAmounts }),
    );
    expect(builder.buildUnsigned().txPrefix.outputs.length).toBe(1);
  });

  test("is not checked and adds no outputs when passed to addPresignedInputRaw", () => {
    const { tx } = market.fill(0n, (builder) => {
      builder.addPresignedInputRaw(market.withProofs(market.wholeOffer()));
      builder.addOutput(usd(1_000n), market.bob.defaultSubaddress);
    });
    expect(rejections(() => market.world.validate(tx))).toEqual([
      "validation: InputRule",
      "inputRule: MissingRequiredOutput",
    ]);
  });

  test("cannot be the only input, because at least one input must sign the transaction", () => {
    const builder = new TransactionBuilder({ blockVersion: V3, fee: FEE });
    builder.addPresignedInput(market.withProofs(market.wholeOffer()));
    expect(rejections(() => builder.build())).toEqual([
      "builder: RingSignatureFailed",
      "ringCt: AllRingsPresigned",
    ]);
  });
});

describe("a partially fillable offer", () => {
  test.each(
    OFFER_VERSIONS.flatMap((version) => [
      [version, "the full amount", 0n, 1_000n, 5_000n] as const,
      [version, "a third", 667n, 333n, 1_665n] as const,
      [version, "nothing", 1_000n, 0n, 0n] as const,
    ]),
  )("produces a valid transaction at block version %i with %s", (version, _name, returned, taken, price) => {
    market = new Market(version);
    const received = signedContingentInputCodec.decode(
      signedContingentInputCodec.encode(market.partialOffer()),
    );
    validateSignedContingentInput(received);
    expect(sciBalance(received, taken)).toEqual([
      { tokenId: MOB, value: price },
      { tokenId: USD, value: -taken },
    ]);
    const { tx } = market.fill(price, (builder) => {
      const paid = builder.addPresignedPartialFillInput(market.withProofs(received), usd(returned));
      expect(paid).toEqual([mob(price)]);
      builder.addOutput(usd(taken), market.bob.defaultSubaddress);
    });
    market.world.validate(tx);
    const toAlice = tx.prefix.outputs.flatMap((txOut) => {
      const match = matchViewKey(txOut, market.alice.viewPrivateKey);
      return match.matches ? [{ value: match.amount.value, tokenId: match.amount.tokenId }] : [];
    });
    expect(toAlice.toSorted((a, b) => Number(a.tokenId - b.tokenId))).toEqual([mob(price), usd(returned)]);
  });

  test("re-masks fractional outputs with the same amount shared secret and blinding", () => {
    const sci = market.partialOffer();
    const rules = sci.txIn.inputRules!;
    const builder = new TransactionBuilder({ blockVersion: V3, fee: FEE, random: market.world.random });
    builder.addPresignedPartialFillInput(market.withProofs(sci), usd(700n));
    const { txPrefix, txOutUnblindingData } = builder.buildUnsigned();
    for (const original of [...rules.partialFillOutputs, rules.partialFillChange!]) {
      const index = txPrefix.outputs.findIndex(
        ({ publicKey }) => compareBytes(publicKey, original.txOut.publicKey) === 0,
      );
      const { maskedAmount, ...rest } = txPrefix.outputs[index]!;
      const { maskedAmount: _whole, ...originalRest } = original.txOut;
      expect(rest).toEqual(originalRest);
      expect(maskedAmount).toMatchObject({ version: 2 });
      const amount = recoverAmountWithAmountSharedSecret(maskedAmount!, original.amountSharedSecret);
      expect(amount.blinding.equals(revealAmount(original).blinding)).toBe(true);
      expect(txOutUnblindingData[index]).toEqual({
        unmaskedAmount: amount,
        address: undefined,
        txPrivateKey: undefined,
      });
    }
  });

  test("enforces the minimum fill on both sides of the boundary", () => {
    const sci = market.withProofs(market.partialOffer(300n));
    const { tx } = market.fill(1_500n, (builder) => {
      builder.addPresignedPartialFillInput(sci, usd(700n));
      builder.addOutput(usd(300n), market.bob.defaultSubaddress);
    });
    market.world.validate(tx);
    const builder = new TransactionBuilder({ blockVersion: V3, fee: FEE });
    expect(rejections(() => builder.addPresignedPartialFillInput(sci, usd(701n)))).toEqual(
      code("ChangeLimitExceeded"),
    );
  });

  test("never gives the signer a worse rate than offered, for any fill", async () => {
    const price = 4_999n;
    const sci = market.partialOffer(0n, price);
    await fc.assert(
      fc.property(fc.bigInt({ min: 0n, max: 1_000n }), (taken) => {
        const [inMob, inUsd] = sciBalance(sci, taken);
        expect(inUsd).toEqual({ tokenId: USD, value: -taken });
        const cost = inMob!.value * 1_000n - price * taken;
        expect(cost >= 0n && cost < 1_000n).toBe(true);
        const builder = new TransactionBuilder({ blockVersion: V3, fee: FEE, random: market.world.random });
        const paid = builder.addPresignedPartialFillInput(market.withProofs(sci), usd(1_000n - taken));
        expect(paid).toEqual([mob(inMob!.value)]);
      }),
      { numRuns: 20 },
    );
  });
});

describe("SCI builder errors", () => {
  test("throws MissingProofs in the constructor", () => {
    const credentials = market.world.credentials(market.dollars);
    const wrong = { ...credentials, proofs: credentials.proofs.slice(1) };
    expect(
      thrown(() => new SignedContingentInputBuilder({ blockVersion: V3, credentials: wrong })),
    ).toMatchObject({ area: "sci", code: "MissingProofs", data: { ringSize: 11, proofs: 10 } });
  });

  test("throws Memo if the memo builder has already written its fee", () => {
    const memoBuilder = new GiftCodeSenderMemoBuilder("");
    memoBuilder.memoForChange(mob(1n));
    const credentials = market.world.credentials(market.dollars);
    expect(
      rejections(() => new SignedContingentInputBuilder({ blockVersion: V3, credentials, memoBuilder })),
    ).toEqual(["sci: Memo", "memoBuilder: FeeAfterChange"]);
  });

  test("rejects destination memos in a token other than MOB", () => {
    const builder = new SignedContingentInputBuilder({
      blockVersion: V3,
      credentials: market.world.credentials(market.dollars),
      memoBuilder: new RthMemoBuilder({ destinationMemo: true }),
    });
    const change = () => builder.addRequiredChangeOutput(usd(7n), reservedSubaddresses(market.alice));
    expect(rejections(change)).toEqual(["builder: NewTx", "txOut: Memo", "memoBuilder: MixedTokenIds"]);
  });

  test("throws BlockVersionTooOld and BlockVersionTooNew from build", () => {
    for (const [version, expected] of [
      [2, "BlockVersionTooOld"],
      [5, "BlockVersionTooNew"],
    ] as const) {
      const builder = market.offer(version as BlockVersion);
      expect(rejections(() => market.sign(builder))).toEqual(code(expected));
    }
  });

  test("throws FeatureNotSupportedAtBlockVersion for partial fills before block version 3", () => {
    const builder = market.offer(blockVersion(2));
    const address = market.alice.defaultSubaddress;
    for (const add of [
      () => builder.addPartialFillOutput(mob(1n), address),
      () => builder.addPartialFillChange(mob(1n), reservedSubaddresses(market.alice)),
    ]) {
      expect(thrown(add)).toMatchObject({
        area: "sci",
        code: "FeatureNotSupportedAtBlockVersion",
        data: { version: 2, feature: "partial fills" },
      });
    }
  });

  test("AlreadyHavePartialFillChange", () => {
    const builder = market.offer();
    const add = () => builder.addPartialFillChange(mob(1n), reservedSubaddresses(market.alice));
    add();
    expect(rejections(add)).toEqual(code("AlreadyHavePartialFillChange"));
  });

  test("throws Signer if the signer does not have the keys", () => {
    expect(rejections(() => market.offer().build(new LocalRingSigner()))).toEqual([
      "builder: Signer",
      "ringSigner: NoPathToSpendKey",
    ]);
  });
});
