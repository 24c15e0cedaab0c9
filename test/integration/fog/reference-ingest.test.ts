import { bytesToHex, cryptoBoxOpen, hexToBytes, KexRng } from "@mobilecoin-ts/crypto";
import { Point, Scalar } from "@mobilecoin-ts/curve";
import { recoverTxOutFromRecord, txOutRecordCodec } from "@mobilecoin-ts/transaction";
import { expect, test } from "vitest";
import stored from "./reference-ingest.json" with { type: "json" };

/**
 * The records that the reference's ingest enclave stored for ten payments of 10 to one account, in block 1 starting at
 * output 100.
 */
test("a wallet finds and decrypts records stored by the reference's ingest enclave", () => {
  const scalar = (hex: string): Scalar => Scalar.fromBytes(hexToBytes(hex));
  const subaddressKey = scalar(stored.subaddressViewPrivateKey);
  const payloads = new Map(stored.records.map(({ searchKey, payload }) => [searchKey, hexToBytes(payload)]));
  const searchKeys = KexRng.fromKeyExchange(subaddressKey, Point.decode(hexToBytes(stored.egressPublicKey)));
  for (let i = 0n; i < 10n; i++) {
    const payload = payloads.get(bytesToHex(searchKeys.next()));
    const record = txOutRecordCodec.decode(cryptoBoxOpen(subaddressKey, payload!));
    expect(record).toMatchObject({ globalIndex: 100n + i, blockIndex: 1n });
    const { amount } = recoverTxOutFromRecord(record, scalar(stored.viewPrivateKey));
    expect(amount).toMatchObject({ value: 10n, tokenId: 0n });
  }
  expect(payloads.has(bytesToHex(searchKeys.next()))).toBe(false);
});
