import { expect, test } from "vitest";
import { formatSummary } from "./summary.ts";

test("prints one line per skip reason, then the failures, and ends with the counts", () => {
  const summary = formatSummary({
    passed: 7,
    skipped: [
      { file: "test/conformance/sgx.test.ts", reason: "no vectors" },
      { file: "test/integration/send.test.ts", reason: "no browser" },
      { file: "test/conformance/sgx.test.ts", reason: "no vectors" },
      { file: "test/conformance/ias.test.ts", reason: "no vectors" },
    ],
    failures: [{ where: "a.test.ts > adds", reason: "expected 2\ngot 3" }],
  });
  expect(summary).toBe(`skipped 1, no browser: send
skipped 3, no vectors: ias, sgx

FAILED a.test.ts > adds
  expected 2
  got 3

7 passed, 1 failed, 4 skipped
`);
});
