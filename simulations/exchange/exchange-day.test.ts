import { expect, test } from "vitest";
import { exchangeDay, SAMPLE } from "./exchange-day.ts";

test("an exchange's books agree with the ledger, and no key exceeds its limits, despite crashes and restores", async () => {
  const { violations, counts, faults } = await exchangeDay({ seed: 1, ...SAMPLE });
  expect(violations).toEqual([]);
  // A run without these events would prove nothing.
  expect(Object.keys({ ...counts, ...faults })).toEqual(
    expect.arrayContaining([
      ...["v1Requests", "v2Requests", "grpcRequests", "gatewayRequests", "batchPayments", "transferPayments"],
      ...[
        "giftsClaimed",
        "merges",
        "restores",
        "failovers",
        "reimports",
        "restrictedAccepted",
        "restrictedRejected",
      ],
      ...["answerLost", "apiResponseLost"],
    ]),
  );
});
