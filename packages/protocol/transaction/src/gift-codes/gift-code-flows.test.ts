import { GIFT_CODE_SUBADDRESS } from "@mobilecoin-ts/account";
import { describe, expect, test } from "vitest";
import type { BuiltOutput } from "../builder/built-output.ts";
import { inputCredentials } from "../builder/input-credentials.ts";
import { reservedSubaddresses } from "../builder/reserved-subaddresses.ts";
import { rejections } from "../builder/testing-rejection.ts";
import { TestWorld } from "../builder/testing-world.ts";
import { TransactionBuilder } from "../builder/transaction-builder.ts";
import { parseMemo } from "../memos/memo.ts";
import { GiftCodeFundingMemoBuilder } from "../memos/memo-builders/gift-code-funding-memo-builder.ts";
import { decryptMemo } from "../memos/memo-encryption.ts";
import { LocalRingSigner } from "../tx/ring-signer.ts";
import { type BlockVersion, blockVersion } from "../tx-out/block-version.ts";
import { DEFAULT_MINIMUM_FEE } from "../tx-out/constants.ts";
import { giftCodeShortHash, txOutGiftCodeCodec } from "./gift-code.ts";
import {
  giftCodeCredentials,
  prepareGiftCodeCancellation,
  prepareGiftCodeRedemption,
} from "./gift-code-flows.ts";
import { recoverOwnKey } from "./gift-key.ts";

const FEE = DEFAULT_MINIMUM_FEE;
const mob = (value: bigint) => ({ value, tokenId: 0n });
const memoOf = ({ txOut, sharedSecret }: BuiltOutput) => parseMemo(decryptMemo(txOut.eMemo, sharedSecret));

/** Funds a gift of 5·10^9 units in the ledger, as the reference does. The change output carries the funding memo. */
function funded(version: BlockVersion) {
  const world = new TestWorld(version, "gift");
  const [funder, redeemer] = [world.account(), world.account()];
  const reserved = reservedSubaddresses(funder);
  const builder = new TransactionBuilder({
    blockVersion: version,
    fee: mob(FEE),
    memoBuilder: new GiftCodeFundingMemoBuilder("for Dora"),
    random: world.random,
  });
  builder.addInput(world.credentials(world.fund(funder, mob(6_000_000_000n))));
  const gift = builder.addOwnOutput(mob(5_000_000_000n), reserved.giftCodeSubaddress, reserved);
  const change = builder.addChangeOutput(mob(1_000_000_000n - FEE), reserved);
  builder.setTombstoneBlock(150n);
  world.validate(builder.build(new LocalRingSigner(funder)));

  const giftIndex = world.ledger.append(gift.txOut);
  const { txOut, sharedSecret } = gift;
  const onetimePrivateKey = recoverOwnKey(funder, txOut, sharedSecret, GIFT_CODE_SUBADDRESS);
  const code = { globalIndex: BigInt(giftIndex), onetimePrivateKey, sharedSecret };
  return { world, funder, redeemer, gift, change, giftIndex, code };
}

describe("gift codes", () => {
  test.each([1, 2, 3, 4].map(blockVersion))("are funded and redeemed at block version %i", (version) => {
    const { world, redeemer, gift, change, code: issued } = funded(version);
    expect(memoOf(gift).kind).toBe("unused");
    expect(memoOf(change)).toEqual({
      kind: "giftCodeFunding",
      giftCodeHash: giftCodeShortHash(gift.txOut.publicKey),
      fee: FEE,
      note: "for Dora",
    });

    const code = txOutGiftCodeCodec.decode(txOutGiftCodeCodec.encode(issued));
    const found = world.ring(Number(code.globalIndex));
    const redemption = prepareGiftCodeRedemption({
      blockVersion: version,
      fee: FEE,
      credentials: giftCodeCredentials(code, found.ring, found.proofs, found.realIndex),
      reserved: reservedSubaddresses(redeemer),
      note: "thanks",
      random: world.random,
    });
    redemption.builder.setTombstoneBlock(150n);
    // The gift code contains the one-time key, so no account is needed to sign.
    world.validate(redemption.builder.build());
    expect(memoOf(redemption.change)).toEqual({ kind: "giftCodeSender", fee: FEE, note: "thanks" });
  });

  test("can be cancelled by the funder, which spends the same key image", () => {
    const { world, funder, code, giftIndex } = funded(blockVersion(3));
    const cancel = (credentials: ReturnType<typeof inputCredentials>) => {
      const { builder, change } = prepareGiftCodeCancellation({
        blockVersion: world.blockVersion,
        fee: FEE,
        credentials,
        reserved: reservedSubaddresses(funder),
        globalIndex: BigInt(giftIndex),
        random: world.random,
      });
      builder.setTombstoneBlock(150n);
      const tx = builder.build(new LocalRingSigner(funder));
      world.validate(tx);
      expect(memoOf(change)).toEqual({
        kind: "giftCodeCancellation",
        globalIndex: BigInt(giftIndex),
        fee: FEE,
      });
      return tx.signature.ringSignatures[0]!.keyImage;
    };
    const byKeys = inputCredentials({
      ...world.ring(giftIndex),
      onetimeKeyDeriveData: { kind: "subaddressIndex", index: GIFT_CODE_SUBADDRESS },
      opening: { viewPrivateKey: funder.viewPrivateKey },
    });
    const { ring, proofs, realIndex } = world.ring(giftIndex);
    expect(cancel(byKeys)).toEqual(cancel(giftCodeCredentials(code, ring, proofs, realIndex)));
  });

  test("throw BadAmount if a different output is at the index", () => {
    const { world, code, giftIndex } = funded(blockVersion(3));
    const { ring, proofs } = world.ring(giftIndex, 3);
    expect(rejections(() => giftCodeCredentials(code, ring, proofs, 4))[0]).toBe("builder: BadAmount");
  });

  test("throw InsufficientFunds for small inputs and BadInputs for long notes", () => {
    const { world, funder, redeemer } = funded(blockVersion(3));
    const small = world.credentials(world.fund(funder, mob(FEE - 1n)));
    const redeem = (fee: bigint, note: string) =>
      prepareGiftCodeRedemption({
        blockVersion: world.blockVersion,
        fee,
        note,
        credentials: small,
        reserved: reservedSubaddresses(redeemer),
      });
    expect(rejections(() => redeem(FEE, ""))).toEqual(["giftCode: InsufficientFunds"]);
    expect(rejections(() => redeem(1n, "x".repeat(58)))[0]).toBe("memoBuilder: BadInputs");
    expect(redeem(FEE - 1n, "x".repeat(57)).builder.fee.value).toBe(FEE - 1n);
  });
});
