import { SdkError } from "@mobilecoin-ts/sdk";
import { expect, test } from "vitest";
import { errorResponse } from "./error.ts";

test("an error's facts omit the fields that only the SDK can use", () => {
  const data = Object.assign({ merges: 2 }, Object({ goal: { amount: 5n, tokenId: 0n }, pays: "no" }));
  const { error } = errorResponse(new SdkError("WouldNeedDefragmentation", "merge first", { data }));
  expect(error).toHaveProperty("data.facts", { merges: "2" });
});
