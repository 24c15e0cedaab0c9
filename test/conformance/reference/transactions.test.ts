import { decodeAccountKey } from "@mobilecoin-ts/account";
import { bytesToHex, hexToBytes } from "@mobilecoin-ts/crypto";
import {
  confirmationNumber,
  decryptMemo,
  matchViewKey,
  SubaddressTable,
  scanTxOuts,
  txCodec,
  txOutCodec,
} from "@mobilecoin-ts/transaction";
import { describe, expect, test } from "vitest";
import { referenceVectors } from "../vector-sets.ts";
import { judge, judgeTx, type LedgerRow } from "./judged-tx.ts";
import { type DigestsRow, expectDigests } from "./tx-digests.ts";
import { expectVerdict, type VerdictRow } from "./verdict.ts";

/** Opens an output as its owner would. */
interface FoundRow {
  readonly tx_out: string;
  readonly account_key: string;
  readonly subaddress_index: string;
  readonly value: string;
  readonly token_id: string;
  readonly shared_secret: string;
  readonly confirmation_number: string;
  readonly memo_payload: string | null;
}

interface TransactionRow extends DigestsRow, LedgerRow {
  readonly name: string;
  readonly valid: boolean;
  readonly outputs: readonly FoundRow[];
}

function expectFound(row: FoundRow): void {
  const account = decodeAccountKey(hexToBytes(row.account_key));
  const txOut = txOutCodec.decode(hexToBytes(row.tx_out));
  const match = matchViewKey(txOut, account.viewPrivateKey);
  if (!match.matches) throw new Error("the output does not belong to the account");
  expect([match.amount.value, match.amount.tokenId]).toEqual([BigInt(row.value), BigInt(row.token_id)]);
  expect(bytesToHex(match.sharedSecret)).toBe(row.shared_secret);
  expect(bytesToHex(confirmationNumber(match.sharedSecret))).toBe(row.confirmation_number);
  expect(txOut.eMemo && bytesToHex(decryptMemo(txOut.eMemo, match.sharedSecret))).toBe(
    row.memo_payload ?? undefined,
  );
  const subaddressIndex = BigInt(row.subaddress_index);
  const table = SubaddressTable.ofAccount(account.viewAccountKey(), [subaddressIndex]);
  expect(scanTxOuts(account, [txOut], table)).toEqual([
    { kind: "owned", position: 0, subaddressIndex, amount: match.amount, sharedSecret: match.sharedSecret },
  ]);
}

describe("reference: transactions", () => {
  test.each(referenceVectors.rows<TransactionRow>("transactions/reference_transactions.jsonl"))(
    "$name",
    (row) => {
      const tx = expectDigests(row);
      expectVerdict({ errors: row.valid ? null : [] }, () => judge(tx, row));
      expect(row.outputs.map(({ tx_out }) => tx_out)).toEqual(
        tx.prefix.outputs.map((output) => bytesToHex(txOutCodec.encode(output))),
      );
      for (const output of row.outputs) expectFound(output);
    },
  );
});

interface RefusedRow extends LedgerRow, VerdictRow {
  readonly name: string;
  readonly tx: string;
  readonly decodes: boolean;
  readonly valid: boolean;
}

describe("reference: rejected transactions", () => {
  for (const path of ["transactions/refused_transactions.jsonl", "transactions/signed_but_refused.jsonl"]) {
    describe(path, () => {
      test.each(referenceVectors.rows<RefusedRow>(path))("$name", (row) => {
        if (!row.decodes) {
          expect(() => txCodec.decode(hexToBytes(row.tx))).toThrow();
          return;
        }
        expect(row.errors === null).toBe(row.valid);
        expectVerdict(row, () => judgeTx(row.tx, row));
      });
    });
  }
});
