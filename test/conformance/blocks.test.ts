import { archiveBlockPath } from "@mobilecoin-ts/ledger";
import { describe, expect, test } from "vitest";
import { referenceVectors } from "./vector-sets.ts";

interface PathRow {
  readonly name: string;
  readonly block_index: string;
  readonly path: string;
}

describe("blocks: archive paths", () => {
  test.each(referenceVectors.rows<PathRow>("blocks/archive_paths.jsonl"))("$name", (row) => {
    expect(archiveBlockPath(BigInt(row.block_index))).toBe(row.path);
  });
});
