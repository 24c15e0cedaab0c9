import { expect, test } from "vitest";
import { fieldAddress, fieldAt, isWithin } from "./field-place.ts";

test("a field's URL parses back to the same field", () => {
  for (const field of ["header.parentId", "outputs[1].maskedAmount.value", "keyImages[0]", "mints[2]"]) {
    const address = fieldAddress("12", field);
    expect(fieldAt(address.split("/").slice(3))).toBe(field);
  }
  expect(fieldAddress("12", "outputs[1].memo")).toBe("/blocks/12/outputs/1/memo");
  expect(fieldAddress("12")).toBe("/blocks/12");
  expect(fieldAt([])).toBeUndefined();
});

test("an output contains its own fields, but not those of an output whose index has the same prefix", () => {
  expect(isWithin("outputs[1].memo", "outputs[1]")).toBe(true);
  expect(isWithin("outputs[1]", "outputs[1]")).toBe(true);
  expect(isWithin("outputs[12]", "outputs[1]")).toBe(false);
  expect(isWithin("outputs[12]", "outputs")).toBe(true);
  expect(isWithin(undefined, "outputs")).toBe(false);
});
