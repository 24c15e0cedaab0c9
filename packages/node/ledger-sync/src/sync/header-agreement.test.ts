import { makeBlock } from "@mobilecoin-ts/ledger";
import { expect, test } from "vitest";
import { sampleChain } from "../testing/sample-chain.ts";
import { findHeaderError } from "./header-agreement.ts";

const chain = sampleChain(3);
const headers = chain.map(({ block }) => block);

test("accepts a chain that starts after the newest block or with an origin block", () => {
  expect(findHeaderError(headers[0], headers.slice(1))).toBeUndefined();
  expect(findHeaderError(undefined, headers)).toBeUndefined();
  expect(findHeaderError(headers[0], [])).toBeUndefined();
});

test("rejects a chain that starts with any other block", () => {
  expect(findHeaderError(undefined, headers.slice(1))).toMatch(/expected block 0, got block 1/);
  expect(findHeaderError(headers[0], headers)).toMatch(/expected block 1, got block 0/);
  const { contents, block } = chain[0]!;
  const { contentsHash: _, ...fields } = block;
  const adopted = makeBlock({ ...fields, parentId: headers[2]!.id }, contents);
  expect(findHeaderError(undefined, [adopted])).toMatch(/not a child/);
  const renamed = { ...headers[1]!, id: headers[2]!.id };
  expect(findHeaderError(headers[0], [renamed])).toMatch(/not the hash/);
});
