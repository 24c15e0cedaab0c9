import { describeBlock } from "@mobilecoin-ts/explorer-api/block";
import type { Block } from "@mobilecoin-ts/explorer-api/types";
import type { BlockData } from "@mobilecoin-ts/ledger";
import { type BlockToCheck, checksOf, reportOf } from "./check-block.ts";
import type { BlockReport } from "./report.ts";

/** A verification report and the block to display. */
export interface VerifiedBlock {
  readonly report: BlockReport;
  /** The block in the explorer API's format, or undefined if the file cannot be decoded. */
  readonly block: Block | undefined;
}

export function verifyBlock(block: BlockToCheck): VerifiedBlock {
  const checks = checksOf(block);
  return { report: reportOf(checks), block: checks.data && shownFromFile(checks.data) };
}

/** Converts a block from a file to the API format. Data from other sources is left empty. */
function shownFromFile(data: BlockData): Block {
  return {
    ...describeBlock(data),
    time: data.signature === undefined ? null : `${data.signature.signedAt}`,
    fees: null,
    signatures: [],
    metadata: [],
    violations: [],
    isComplete: true,
  };
}
