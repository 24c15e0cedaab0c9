import { expect, test } from "vitest";
import { exchangeDay } from "./exchange-day.ts";
import { POSTGRES_SERVER, type Setup } from "./setup.ts";

/** About half of the sample workload, because there are three runs. */
const WORKLOAD = { customers: 6, deposits: 30, withdrawals: 10, kills: 3 };

/** A run without these events would prove nothing. */
const REQUIRED_EVENTS = [
  ...["v1Requests", "v2Requests", "grpcRequests", "gatewayRequests", "batchPayments", "transferPayments"],
  ...["giftsClaimed", "merges", "restores", "failovers", "reimports", "rebuilds", "conflicts", "drills"],
  ...["restrictedAccepted", "restrictedRejected", "answerLost", "apiResponseLost", "lostRetries", "invoices"],
  ...["cancels", "lateCancels", "cancelsOfFailures", "refunds", "sweeps", "recoveries", "failuresInBackup"],
  ...["programPayments", "programCancels", "malformedRequests", "lateRequests", "invoiceMoves"],
  ...["heldMoves", "abandonedRequests", "rejectedRepeats", "copyRestores", "phraseRestores", "statedIndices"],
];

async function expectCorrectBooks(seed: number, setup: Setup, ...events: readonly string[]): Promise<void> {
  const { violations, counts, faults } = await exchangeDay({ seed, setup, ...WORKLOAD });
  expect(violations).toEqual([]);
  expect(Object.keys({ ...counts, ...faults })).toEqual(
    expect.arrayContaining([...REQUIRED_EVENTS, ...events]),
  );
}

test("an exchange's books agree with the ledger over Fog, on SQLite", () =>
  expectCorrectBooks(1, { network: "fog", database: "sqlite" }, "fogViewLags", "fogLedgerLags"));

test("an exchange's books agree with the ledger over verified blocks, although Fog lies", () =>
  expectCorrectBooks(
    1,
    { network: "verified", database: "sqlite" },
    "fogInvents",
    "fogAlters",
    "fogWithholds",
  ));

test("an exchange's books agree with the ledger over an archive, on PostgreSQL", ({ skip }) => {
  skip(POSTGRES_SERVER === undefined, "MOBILECOIN_TEST_POSTGRES is not set");
  return expectCorrectBooks(2, { network: "archive", database: "postgres" }, "archiveLags");
});

// This test replaces the previous one if there is no server.
if (POSTGRES_SERVER === undefined) {
  test("an exchange's books agree with the ledger over an archive, on SQLite", () =>
    expectCorrectBooks(2, { network: "archive", database: "sqlite" }, "archiveLags"));
}
