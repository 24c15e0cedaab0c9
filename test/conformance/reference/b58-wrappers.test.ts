import { decodePrintable, encodePrintable, type Printable, publicAddressCodec } from "@mobilecoin-ts/account";
import { bytesToHex, hexToBytes } from "@mobilecoin-ts/crypto";
import { Scalar } from "@mobilecoin-ts/curve";
import { confirmationNumber, txOutGiftCodeCodec } from "@mobilecoin-ts/transaction";
import { describe, expect, test } from "vitest";
import { decodeBase58Check, encodeBase58Check } from "../../../packages/protocol/account/src/base58-check.ts";
import { referenceVectors } from "../vector-sets.ts";

interface CodeRow {
  readonly name: string;
  readonly kind: string;
  readonly b58: string;
  readonly wrapper: string;
  readonly public_address: string | null;
  readonly value: string | null;
  readonly token_id: string | null;
  readonly payment_id: string | null;
  readonly memo: string | null;
  readonly entropy: string | null;
  readonly entropy_is_bip39: boolean | null;
  readonly tx_out_public_key: string | null;
}

/** Describes a printable code's content in the format that the rows use. */
function contentRow(content: Printable): Omit<CodeRow, "name" | "b58" | "wrapper"> {
  const nothing = {
    public_address: null,
    value: null,
    token_id: null,
    payment_id: null,
    memo: null,
    entropy: null,
    entropy_is_bip39: null,
    tx_out_public_key: null,
  };
  const addressRow = (address: Parameters<typeof publicAddressCodec.encode>[0]) =>
    bytesToHex(publicAddressCodec.encode(address));
  switch (content.kind) {
    case "publicAddress":
      return { ...nothing, kind: "public_address", public_address: addressRow(content.address) };
    case "paymentRequest": {
      const { address, value, tokenId, paymentId, memo } = content.request;
      return {
        ...nothing,
        kind: "payment_request",
        public_address: addressRow(address),
        value: `${value}`,
        token_id: `${tokenId}`,
        payment_id: `${paymentId}`,
        memo,
      };
    }
    case "transferPayload": {
      const { entropy, txOutPublicKey, memo } = content.payload;
      return {
        ...nothing,
        kind: "transfer_payload",
        memo,
        entropy: bytesToHex(entropy.bytes),
        entropy_is_bip39: entropy.kind === "bip39Entropy",
        tx_out_public_key: bytesToHex(txOutPublicKey),
      };
    }
    case "txOutGiftCode":
      return { ...nothing, kind: "tx_out_gift_code" };
    case "unknown":
      throw new Error("the content was not recognised");
  }
}

interface GiftCodeRow {
  readonly name: string;
  readonly global_index: string;
  readonly onetime_private_key: string;
  readonly shared_secret: string;
  readonly gift_code: string;
  readonly b58: string;
  readonly confirmation_shared_secret: string;
  readonly confirmation_number: string;
}

describe("reference: printable codes", () => {
  describe("every kind", () => {
    test.each(referenceVectors.rows<CodeRow>("b58_wrappers/reference_codes.jsonl"))("$name", (row) => {
      expect(bytesToHex(decodeBase58Check(row.b58))).toBe(row.wrapper);
      expect(encodeBase58Check(hexToBytes(row.wrapper))).toBe(row.b58);
      const content = decodePrintable(row.b58);
      expect(row).toMatchObject(contentRow(content));
      if (content.kind !== "unknown") expect(encodePrintable(content)).toBe(row.b58);
    });
  });

  describe("gift codes", () => {
    test.each(referenceVectors.rows<GiftCodeRow>("b58_wrappers/gift_codes.jsonl"))("$name", (row) => {
      const giftCode = {
        globalIndex: BigInt(row.global_index),
        onetimePrivateKey: Scalar.fromBytes(hexToBytes(row.onetime_private_key)),
        sharedSecret: hexToBytes(row.shared_secret),
      };
      expect(bytesToHex(txOutGiftCodeCodec.encode(giftCode))).toBe(row.gift_code);
      expect(txOutGiftCodeCodec.decode(hexToBytes(row.gift_code))).toEqual(giftCode);
      expect(encodePrintable({ kind: "txOutGiftCode", giftCode })).toBe(row.b58);
      expect(decodePrintable(row.b58)).toEqual({ kind: "txOutGiftCode", giftCode });
      expect(bytesToHex(confirmationNumber(hexToBytes(row.confirmation_shared_secret)))).toBe(
        row.confirmation_number,
      );
    });
  });
});
