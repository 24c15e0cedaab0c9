import { CodedError } from "@mobilecoin-ts/runtime";
import { expect, test } from "vitest";
import { AccountError } from "./error.ts";

class OtherCopyError extends CodedError<string> {}
class Subclass extends AccountError {}

test("instanceof accepts the AccountError of another copy of the package, and no other error", () => {
  const errors = [
    new OtherCopyError("AccountError", "B58", "invalid"),
    new OtherCopyError("SdkError", "B58", "invalid"),
    Object.assign(new Error("from another library"), { name: "AccountError" }),
    undefined,
  ];
  expect(errors.map((error) => error instanceof AccountError)).toEqual([true, false, false, false]);
});

test("instanceof a subclass of AccountError accepts only that subclass", () => {
  const errors = [new Subclass("B58", "invalid"), new AccountError("B58", "invalid")];
  expect(errors.map((error) => error instanceof Subclass)).toEqual([true, false]);
});
