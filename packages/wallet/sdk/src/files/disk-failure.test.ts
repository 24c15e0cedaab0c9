import { expect, test } from "vitest";
import { diskFailure } from "./disk-failure.ts";

test("recognizes a full disk that another error wraps", () => {
  const cause = Object.assign(new Error("write failed"), { code: "ENOSPC" });
  expect(diskFailure("wallet", new Error("cannot write to the database", { cause }))).toMatchObject({
    code: "StoreFull",
    retryable: true,
  });
});
