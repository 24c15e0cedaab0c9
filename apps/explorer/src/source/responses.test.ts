import { responses } from "@mobilecoin-ts/explorer-api/schemas";
import { expect, test } from "vitest";
import { validate } from "zod/mini";
import { block, mintingBlock, search } from "../testing/sample-responses.ts";

test("a response is accepted only if every member matches its schema", () => {
  expect(validate(responses.block, block)).toBe(true);
  expect(validate(responses.block, mintingBlock)).toBe(true);
  expect(validate(responses.search, search)).toBe(true);
  expect(validate(responses.block, { ...block, later: "members may be added" })).toBe(true);
  for (const wrong of [undefined, {}, { ...block, keyImages: ["xyz"] }, { ...block, header: null }]) {
    expect(validate(responses.block, wrong)).toBe(false);
  }
  expect(validate(responses.block, { ...block, header: { ...block.header, index: 7 } })).toBe(false);
});
