import { expect, it } from "vitest";
import { patchKernel } from "../testing.ts";
import { listClaims } from "./claims.ts";
import { CurveKernel } from "./kernel.ts";

it("rejects an endless loop of replaced calls before it exhausts memory", () => {
  // The loop around the squaring advances by 0.
  const binary = patchKernel(
    "integer",
    "scalar/invert",
    ({ constant }, i, code) => constant === 1n && code[i - 2]?.name === "call" && code[i - 3]?.name === "if",
    [0],
    1,
  );
  const claim = listClaims("integer").find(({ subject }) => subject === "invert");
  expect(() => claim?.prove(new CurveKernel("integer", binary))).toThrow("too many calls");
});
