import { ViewAccountKey } from "@mobilecoin-ts/account";
import { bytesToHex, hexToBytes } from "@mobilecoin-ts/crypto";
import { Point, Scalar } from "@mobilecoin-ts/curve";
import {
  matchViewKey,
  recoverSubaddressSpendKey,
  type TransactionBalance,
  type TxSummary,
  txSummaryCodec,
  txSummaryUnblindingDataCodec,
  USUAL_SUBADDRESSES,
  verifyTxSummary,
} from "@mobilecoin-ts/transaction";
import { describe, expect, test } from "vitest";
import { referenceVectors } from "../vector-sets.ts";
import { expectVerdict, type VerdictRow } from "./verdict.ts";

interface ReportRow extends VerdictRow {
  readonly name: string;
  readonly block_version: number;
  readonly extended_message_digest: string;
  readonly tx_summary: string;
  readonly unblinding_data: string;
  readonly view_private_key: string;
  readonly signing_digest: string | null;
  readonly fee: string | null;
  readonly fee_token_id: string | null;
  readonly tombstone_block: string | null;
  readonly balance_changes: readonly {
    /** `ourself`, `swap`, or a short address hash. */
    readonly entity: string;
    readonly token_id: string;
    readonly value: string;
  }[];
}

const balanceRow = ({ entity, tokenId, value }: TransactionBalance) => ({
  entity: entity.kind === "address" ? bytesToHex(entity.addressHash) : entity.kind,
  token_id: `${tokenId}`,
  value: `${value}`,
});

/**
 * Returns the signing account of a vector. The vectors have only the view key, so this derives the spend public key under which every
 * output that opens with the view key pays the default, change or gift code subaddress.
 */
function accountOf({ outputs }: TxSummary, viewPrivateKey: Scalar): ViewAccountKey {
  const offsets = new ViewAccountKey(viewPrivateKey, Point.IDENTITY);
  const candidates = outputs.flatMap((output) => {
    const match = matchViewKey(output, viewPrivateKey);
    if (!match.matches) return [];
    const spendKey = recoverSubaddressSpendKey(match.sharedSecret, Point.decode(output.targetKey));
    return [USUAL_SUBADDRESSES.map((index) => spendKey.subtract(offsets.subaddressSpendPublicKey(index)))];
  });
  const common = candidates
    .flat()
    .find((key) => candidates.every((keys) => keys.some((other) => other.equals(key))));
  return new ViewAccountKey(viewPrivateKey, common ?? Point.IDENTITY);
}

describe("reference: signing device reports", () => {
  test.each(referenceVectors.rows<ReportRow>("tx_summaries/reports.jsonl"))("$name", (row) => {
    const summary = txSummaryCodec.decode(hexToBytes(row.tx_summary));
    const data = txSummaryUnblindingDataCodec.decode(hexToBytes(row.unblinding_data));
    expect(bytesToHex(txSummaryCodec.encode(summary))).toBe(row.tx_summary);
    expect(bytesToHex(txSummaryUnblindingDataCodec.encode(data))).toBe(row.unblinding_data);
    expect(data.blockVersion).toBe(row.block_version);
    const verified = expectVerdict(row, () =>
      verifyTxSummary(
        hexToBytes(row.extended_message_digest),
        summary,
        data,
        accountOf(summary, Scalar.fromBytes(hexToBytes(row.view_private_key))),
      ),
    );
    const { report, signingDigest } = verified ?? {};
    expect({
      signing_digest: signingDigest === undefined ? null : bytesToHex(signingDigest),
      fee: report === undefined ? null : `${report.fee.value}`,
      fee_token_id: report === undefined ? null : `${report.fee.tokenId}`,
      tombstone_block: report === undefined ? null : `${report.tombstoneBlock}`,
      balance_changes: report === undefined ? null : report.balances.map(balanceRow),
    }).toEqual({
      signing_digest: row.signing_digest,
      fee: row.fee,
      fee_token_id: row.fee_token_id,
      tombstone_block: row.tombstone_block,
      balance_changes: row.balance_changes,
    });
  });
});
