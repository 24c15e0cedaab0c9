import { addressOfPrintable, BURN_VIEW_PRIVATE_KEY, burnAddress } from "@mobilecoin-ts/account";
import { bytesToHex, equalBytes } from "@mobilecoin-ts/crypto";
import { Point } from "@mobilecoin-ts/curve";
import {
  archiveBlockPath,
  type Block,
  blockCodec,
  blockContentsCodec,
  blockContentsHash,
  blockIdOf,
  decodeArchiveBlock,
  encodeArchiveBlock,
  isBlockIdValid,
  isBlockSignatureValid,
} from "@mobilecoin-ts/ledger";
import {
  blockVersion,
  decryptMemo,
  type MintTx,
  matchViewKey,
  mintConfigTxCodec,
  mintTxCodec,
  parseMemo,
  recoverSharedSecret,
  recoverSubaddressSpendKey,
  txOutCodec,
  validateMintTx,
} from "@mobilecoin-ts/transaction";
import { describe, expect, test } from "vitest";
import { checkBlock } from "../../../apps/explorer/src/verify/check-block.ts";
import { findAcceptedFlips, flipBit } from "./bit-flips.ts";
import { readBlocks, readBurn, readMint, readMintConfigTx } from "./explorer-payloads.ts";

const blocks = readBlocks();

describe("Main network blocks 1 and 1276883 have the hashes and ids that we compute, and their 17 signatures verify", () => {
  test("the file has both blocks, with 17 distinct signers", () => {
    expect(blocks.map(({ block, copies }) => [block.index, block.version, copies.length])).toEqual([
      [1n, 0, 7],
      [1276883n, 2, 10],
    ]);
    const signers = blocks.flatMap(({ copies }) => copies.map(({ blockSignature }) => blockSignature.signer));
    expect(new Set(signers.map(bytesToHex)).size).toBe(17);
  });

  describe.each(blocks)("block $block.index", ({ block, contents, copies }) => {
    const signature = copies[0]!.blockSignature;

    test("has the published contents hash and id", () => {
      expect(blockContentsHash(contents)).toEqual(block.contentsHash);
      expect(blockIdOf(block)).toEqual(block.id);
    });

    test.each(copies)("has a valid signature and the expected path in $srcUrl", (copy) => {
      expect(isBlockSignatureValid(block, copy.blockSignature)).toBe(true);
      expect(archiveBlockPath(block.index)).toBe(copy.archiveFilename);
      const data = { block, contents, signature: copy.blockSignature, metadata: undefined };
      expect(decodeArchiveBlock(encodeArchiveBlock(data))).toEqual(data);
    });

    test("a flipped bit in any byte of the contents is rejected, unless it decodes to the same contents", () => {
      const matches = (bytes: Uint8Array) =>
        equalBytes(blockContentsHash(blockContentsCodec.decode(bytes)), block.contentsHash);
      const encoded = blockContentsCodec.encode(contents);
      // The fee output's Fog hint is all zeros, which is also the default if its tag becomes unknown.
      const altered = findAcceptedFlips(encoded, matches).filter(
        (offset) =>
          !equalBytes(
            blockContentsCodec.encode(blockContentsCodec.decode(flipBit(encoded, offset))),
            encoded,
          ),
      );
      expect(altered).toEqual([]);
    });

    test("a flipped bit in any byte of the header invalidates both the id and the signature", () => {
      const passesEither = (bytes: Uint8Array) => {
        const header = blockCodec.decode(bytes);
        return isBlockIdValid(header) || isBlockSignatureValid(header, signature);
      };
      expect(findAcceptedFlips(blockCodec.encode(block), passesEither)).toEqual([]);
    });

    test.each(["signature", "signer"] as const)(
      "a flipped bit in any byte of the %s is rejected",
      (field) => {
        const verifies = (bytes: Uint8Array) =>
          isBlockSignatureValid(block, { ...signature, [field]: bytes });
        expect(findAcceptedFlips(signature[field], verifies)).toEqual([]);
      },
    );
  });
});

describe("The explorer's in-browser verifier accepts both main network blocks, and rejects altered copies", () => {
  describe.each(blocks)("block $block.index", ({ block, contents, copies }) => {
    const published = copies.map(({ srcUrl, blockSignature }) => ({ ...blockSignature, source: srcUrl }));
    const check = (header: Block, signatures = published) =>
      checkBlock({
        bytes: encodeArchiveBlock({ block: header, contents, signature: signatures[0], metadata: undefined }),
        signatures,
      });

    test("is verified with its signatures, and only partly verified without them", () => {
      expect(check(block).verdict).toBe("verified");
      expect(check(block, []).verdict).toBe("partly");
    });

    test("an altered output count is located and corrected", () => {
      const stated = block.cumulativeTxOutCount ^ 8n;
      const { verdict, wrongFields } = check({ ...block, cumulativeTxOutCount: stated });
      expect(verdict).toBe("false");
      expect(wrongFields[0]).toEqual({
        field: "header.cumulativeOutputCount",
        stated: `${stated}`,
        right: `${block.cumulativeTxOutCount}`,
      });
    });

    test("an altered signature is rejected", () => {
      const altered = published.map((one, i) =>
        i === 0 ? { ...one, signature: flipBit(one.signature) } : one,
      );
      expect(check(block, altered).verdict).toBe("false");
    });
  });
});

describe("A main network mint of 4,499 eUSD verifies with its four signatures against the published mint configuration", () => {
  const { mintTx: record, mintConfig } = readMint();
  const { mintConfigTx: configRecord, mintConfigs } = readMintConfigTx();
  const mint = mintTxCodec.decode(record.protobuf);
  const validate = (tx: MintTx, config = mintConfig) =>
    validateMintTx(tx, config, { blockVersion: blockVersion(2), blockIndex: record.blockIndex });
  const invalidSignature = expect.objectContaining({ area: "mint", code: "InvalidSignature" });

  test("the mint decodes to the published values, and encodes to the same bytes", () => {
    const { viewPublicKey, spendPublicKey } = addressOfPrintable(record.recipientB58Addr)!;
    expect(mint.prefix).toEqual({
      tokenId: record.tokenId,
      amount: record.amount,
      viewPublicKey,
      spendPublicKey,
      nonce: record.nonceHex,
      tombstoneBlock: record.tombstoneBlock,
      eFogHint: undefined,
    });
    expect([record.tokenId, record.amount]).toEqual([1n, 4_499_000_000n]);
    expect(mint.signature).toHaveLength(4);
    expect(mintTxCodec.encode(mint)).toEqual(record.protobuf);
  });

  // The governors' keys are unpublished, so the configuration's own signatures cannot be verified.
  test("the configuration transaction decodes to the published values, and encodes to the same bytes", () => {
    const tx = mintConfigTxCodec.decode(configRecord.protobuf);
    expect(tx.prefix).toEqual({
      tokenId: configRecord.tokenId,
      configs: mintConfigs,
      nonce: configRecord.nonceHex,
      tombstoneBlock: configRecord.tombstoneBlock,
      totalMintLimit: configRecord.totalMintLimit,
    });
    expect(mintConfigTxCodec.encode(tx)).toEqual(configRecord.protobuf);
  });

  test("the mint satisfies the second of the two configurations, and not the first", () => {
    expect(mintConfigs).toHaveLength(2);
    expect(mintConfigs[1]).toEqual(mintConfig);
    expect(() => validate(mint)).not.toThrow();
    expect(() => validate(mint, mintConfigs[0]!)).toThrow(invalidSignature);
  });

  test.each([0, 1, 2, 3])(
    "the mint is rejected if signature %i is missing or replaced with a duplicate",
    (i) => {
      const rest = mint.signature.toSpliced(i, 1);
      expect(() => validate({ ...mint, signature: rest })).toThrow(invalidSignature);
      expect(() => validate({ ...mint, signature: [...rest, rest[0]!] })).toThrow(invalidSignature);
    },
  );

  test("a flipped bit in every fifth byte of the mint is rejected", () => {
    const isValid = (bytes: Uint8Array) => {
      validate(mintTxCodec.decode(bytes));
      return true;
    };
    expect(findAcceptedFlips(record.protobuf, isValid, 5)).toEqual([]);
  });
});

describe("A main network burn of 1 eUSD pays our burn address, and decrypts to the published amount and memo", () => {
  const { burn, decodedBurnMemoBytes } = readBurn();
  const txOut = txOutCodec.decode(burn.protobuf);

  test("the output has the published key, and encodes to the same bytes", () => {
    expect(txOut.publicKey).toEqual(burn.publicKeyHex);
    expect(txOutCodec.encode(txOut)).toEqual(burn.protobuf);
  });

  test("the output belongs to the burn address", () => {
    const sharedSecret = recoverSharedSecret(BURN_VIEW_PRIVATE_KEY, Point.decode(txOut.publicKey));
    const spendKey = recoverSubaddressSpendKey(sharedSecret, Point.decode(txOut.targetKey));
    expect(spendKey.encode()).toEqual(burnAddress().spendPublicKey);
  });

  test("the burn view key decrypts the amount and the memo", () => {
    const match = matchViewKey(txOut, BURN_VIEW_PRIVATE_KEY);
    if (!match.matches) throw new Error("the burn view key does not match the output");
    expect(match.amount).toMatchObject({ value: burn.amount, tokenId: burn.tokenId });
    expect([burn.tokenId, burn.amount]).toEqual([1n, 1_000_000n]);
    expect(parseMemo(decryptMemo(txOut.eMemo!, match.sharedSecret))).toEqual({
      kind: "burnRedemption",
      data: decodedBurnMemoBytes,
    });
  });

  test("an altered value or token id does not decrypt", () => {
    const masked = txOut.maskedAmount!;
    for (const maskedAmount of [
      { ...masked, maskedValue: masked.maskedValue ^ 1n },
      { ...masked, maskedTokenId: flipBit(masked.maskedTokenId) },
    ]) {
      expect(matchViewKey({ ...txOut, maskedAmount }, BURN_VIEW_PRIVATE_KEY).matches).toBe(false);
    }
  });
});
