import { expect, test } from "vitest";
import { findChromium } from "../../../scripts/find-program.ts";
import { runWalk } from "./run-walk.ts";

const chromiumPath = findChromium();

/** A busy machine can be ten times slower than an idle one. */
const TIMEOUT_MS = 900_000;

test.skipIf(chromiumPath === undefined)(
  "the web wallet agrees with the ledger after a reload, an equal spend from an unselected account and a fee change",
  async () => {
    const { failure, counts } = await runWalk(chromiumPath ?? "", 1, "script");
    expect(failure).toBeUndefined();
    expect(Object.keys(counts)).toEqual(
      expect.arrayContaining(["interrupted", "notSent", "confirmed", "alarm"]),
    );
  },
  TIMEOUT_MS,
);
