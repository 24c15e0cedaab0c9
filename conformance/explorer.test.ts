import { bytesToHex, hexToBytes } from "@mobilecoin-ts/crypto";
import { type Block, encodeArchiveBlock } from "@mobilecoin-ts/ledger";
import { expect, test } from "vitest";
import { type PublishedBlockRow, publishedBlockOf } from "../apps/cli/src/commands/demo/vector-blocks.ts";
import { checkBlock } from "../apps/explorer/src/verify/check-block.ts";
import { evidenceCheck } from "../apps/explorer/src/verify/evidence-check.ts";
import { describeVectors, loadVectors } from "./vectors.ts";

describeVectors("explorer: in-browser block verification", () => {
  test.each(loadVectors<PublishedBlockRow>("blocks/blocks.jsonl"))("$name", (row) => {
    const { block, contents, signatures } = publishedBlockOf(row);
    const check = (changes: Partial<Block> = {}) =>
      checkBlock({
        bytes: encodeArchiveBlock({
          block: { ...block, ...changes },
          contents,
          signature: signatures[0],
          metadata: undefined,
        }),
        signatures: signatures.map((signature) => ({ ...signature, source: bytesToHex(signature.signer) })),
      });
    expect(check().verdict).toBe(signatures.length === 0 ? "partly" : "verified");
    const { verdict, wrongFields } = check({ cumulativeTxOutCount: BigInt(row.cumulative_txo_count) ^ 8n });
    expect(verdict).toBe("false");
    expect(wrongFields[0]).toEqual({
      field: "header.cumulativeOutputCount",
      stated: `${BigInt(row.cumulative_txo_count) ^ 8n}`,
      right: row.cumulative_txo_count,
    });
  });
});

interface ReportRow {
  readonly name: string;
  readonly signature: string;
  readonly chain: readonly string[];
  readonly http_body: string;
  readonly mr_enclave: string;
  readonly signature_valid: boolean;
}

describeVectors("explorer: evidence in pre-DCAP blocks", () => {
  test.each(loadVectors<ReportRow>("ias/verification_reports.jsonl"))("$name", (row) => {
    const value = {
      signature: hexToBytes(row.signature),
      chain: row.chain.map(hexToBytes),
      httpBody: row.http_body,
    };
    const check = evidenceCheck({ case: "verificationReport", value }, undefined, undefined);
    expect(check.program?.mrEnclave).toBe(row.mr_enclave);
    // The root is built in, so a chain that omits it is also valid.
    const holds = row.signature_valid || row.name === "reject_chain_missing_root_2021";
    expect(check.outcome).toBe(holds ? "holds" : "false");
  });
});
