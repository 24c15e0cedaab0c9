import { expect, test } from "vitest";
import { findChromium } from "../../../scripts/find-program.ts";
import { runWalk } from "./run-walk.ts";
import { ROUND } from "./walker.ts";

const chromiumPath = findChromium();

/** This is one long test, and a busy machine can be ten times slower than an idle one. */
const TIMEOUT_MS = 900_000;

test.skipIf(chromiumPath === undefined)(
  "everything that the web wallet shows during a random walk agrees with the ledger",
  async () => {
    const { failure, counts } = await runWalk(chromiumPath ?? "", 1, ROUND);
    expect(failure).toBeUndefined();
    expect(Object.keys(counts)).toEqual(
      expect.arrayContaining([
        "confirmed",
        "notSent",
        "sendNow",
        "cancel",
        "alarm",
        "claimGift",
        "takeOffer",
      ]),
    );
  },
  TIMEOUT_MS,
);
