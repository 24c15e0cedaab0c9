import { expect, test } from "vitest";
import { checkSignedCapacity } from "./signed-capacity.ts";

test("a signed capacity is a ceiling, and fixes whether there is an output map", () => {
  checkSignedCapacity(0, 0);
  checkSignedCapacity(1, 10);
  checkSignedCapacity(10, 10);
  expect(() => checkSignedCapacity(11, 10)).toThrow("expected 1 to 10, got 11");
  expect(() => checkSignedCapacity(0, 10)).toThrow("expected 1 to 10, got off");
  expect(() => checkSignedCapacity(1, 0)).toThrow("expected off, got 1");
});
