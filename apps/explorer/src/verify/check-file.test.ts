import {
  type BlockData,
  encodeArchiveBlock,
  encodeArchiveBlocks,
  makeBlock,
  signBlock,
} from "@mobilecoin-ts/ledger";
import { expect, test } from "vitest";
import { sampleChain } from "../testing/sample-chain.ts";
import { ArchiveFile } from "./check-file.ts";

const blocks = sampleChain().slice(0, 3);

function verdicts(bytes: Uint8Array): string[] {
  return [...new ArchiveFile(bytes).rows()].map(({ index, verdict }) => `${index} ${verdict}`);
}

test("checks parents, output counts and Merkle roots across a merged file", () => {
  const file = new ArchiveFile(encodeArchiveBlocks(blocks));
  expect([...file.rows()].map(({ verdict }) => verdict)).toEqual(["partly", "verified", "verified"]);
  const outcomes = file.block(2).report.checks.map(({ outcome }) => outcome);
  expect(outcomes).toEqual(Array(outcomes.length).fill("holds"));
});

test("rejects a block with the wrong parent or the wrong Merkle root", () => {
  const [origin, first, second] = blocks as [BlockData, BlockData, BlockData];
  const file = new ArchiveFile(encodeArchiveBlocks([origin, second]));
  expect([...file.rows()].map(({ verdict }) => verdict)).toEqual(["partly", "false"]);
  expect(file.block(1).report.wrongFields.map(({ field }) => field)).toContain("header.parentId");

  const rootElement = { ...first.block.rootElement, hash: new Uint8Array(32).fill(1) };
  const other = makeBlock({ ...first.block, rootElement }, first.contents);
  const forged = { ...first, block: other, signature: signBlock(other, new Uint8Array(32), 1n) };
  const forgedFile = new ArchiveFile(encodeArchiveBlocks([origin, forged]));
  expect([...forgedFile.rows()].map(({ verdict }) => verdict)).toEqual(["partly", "false"]);
  expect(forgedFile.block(1).report.wrongFields).toMatchObject([{ field: "header.rootElement.hash" }]);
});

test("rejects a block that repeats an earlier key image or output", () => {
  const [origin, first, second] = blocks as [BlockData, BlockData, BlockData];
  const [keyImage] = first.contents.keyImages;
  const [output] = first.contents.outputs;
  const contents = {
    ...second.contents,
    keyImages: [keyImage!, ...second.contents.keyImages],
    outputs: [...second.contents.outputs, output!],
  };
  const rest = { ...second.block, cumulativeTxOutCount: second.block.cumulativeTxOutCount + 1n };
  const block = makeBlock(rest, contents);
  const forged = {
    block,
    contents,
    signature: signBlock(block, new Uint8Array(32), 1n),
    metadata: undefined,
  };
  const file = new ArchiveFile(encodeArchiveBlocks([origin, first, forged]));
  expect([...file.rows()].map(({ verdict }) => verdict)).toEqual(["partly", "verified", "false"]);
  expect(file.block(2).report.wrongFields).toEqual([
    { field: "keyImages[0]" },
    { field: `outputs[${contents.outputs.length - 1}].publicKey` },
  ]);
  // The block may be valid when checked on its own.
  expect(verdicts(encodeArchiveBlock(forged))).toEqual(["2 verified"]);
});

test("handles a single-block file and a file that is not an archive", () => {
  expect(verdicts(encodeArchiveBlock(blocks[1]!))).toEqual(["1 verified"]);
  expect(verdicts(new TextEncoder().encode("<!doctype html><title>Not found</title>"))).toEqual([
    "undefined false",
  ]);
  expect(verdicts(new Uint8Array(0))).toEqual(["undefined false"]);
});
