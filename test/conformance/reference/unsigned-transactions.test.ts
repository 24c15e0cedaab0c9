import { decodeAccountKey } from "@mobilecoin-ts/account";
import { bytesToHex, hexToBytes } from "@mobilecoin-ts/crypto";
import {
  decodeUnsignedTx,
  encodeUnsignedTx,
  LocalRingSigner,
  signUnsignedTx,
  txPrefixHash,
} from "@mobilecoin-ts/transaction";
import { describe, expect, test } from "vitest";
import { referenceVectors } from "../vector-sets.ts";
import { judge, type LedgerRow } from "./judged-tx.ts";

interface UnsignedRow extends LedgerRow {
  readonly name: string;
  readonly unsigned_tx: string;
  readonly account_key: string;
  readonly prefix_hash: string;
}

describe("reference: unsigned transactions", () => {
  test.each(referenceVectors.rows<UnsignedRow>("transactions/unsigned_transactions.jsonl"))(
    "$name",
    (row) => {
      const unsigned = decodeUnsignedTx(hexToBytes(row.unsigned_tx));
      expect(unsigned.blockVersion).toBe(row.block_version);
      expect(bytesToHex(encodeUnsignedTx(unsigned))).toBe(row.unsigned_tx);
      expect(bytesToHex(txPrefixHash(unsigned.txPrefix))).toBe(row.prefix_hash);
      const account = decodeAccountKey(hexToBytes(row.account_key));
      judge(signUnsignedTx(unsigned, { signer: new LocalRingSigner(account) }), row);
    },
  );
});
