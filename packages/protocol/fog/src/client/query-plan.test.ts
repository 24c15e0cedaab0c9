import { KEX_RNG_VERSION } from "@mobilecoin-ts/crypto";
import { Point, Scalar } from "@mobilecoin-ts/curve";
import { expect, test } from "vitest";
import { QueryPlan, type Share } from "./query-plan.ts";
import { UserRng } from "./user-rng.ts";

const viewPrivateKey = Scalar.random();
const egressKey = { publicKey: Point.multiplyBase(Scalar.random()).encode(), version: KEX_RNG_VERSION };
const record = { invocationId: 1n, egressKey, startBlock: 0n };
const USERS = Array.from(
  { length: 300 },
  (_, i) => new UserRng(record, { subaddressIndex: BigInt(i), viewPrivateKey }),
);

type Limit = number | undefined;

const countKeys = (shares: readonly Share[]) => shares.reduce((sum, { count }) => sum + count, 0);

/** Plans one query, and returns its contents for each attempt. Each limit belongs to the server of one attempt. */
function attempt(plan: QueryPlan, users: readonly UserRng[], limits: readonly Limit[]) {
  const { shares, resize } = plan.next(users);
  return limits.map((limit) => resize?.(limit) ?? shares);
}

/** Returns a function that plans one user's next query and returns its sizes, after the queries of up to 500 keys. */
function startLongSearch() {
  const plan = new QueryPlan(0n, 10n, 0, 0);
  const next = (...limits: Limit[]) => attempt(plan, USERS.slice(0, 1), limits).map(countKeys);
  expect(Array.from({ length: 5 }, () => next(60_000)).flat()).toEqual([32, 64, 128, 256, 500]);
  return next;
}

test.each([
  { limit: undefined, sizes: [500, 500, 500, 500] },
  { limit: 1, sizes: [500, 500, 500, 500] },
  { limit: 499, sizes: [500, 500, 500, 500] },
  { limit: 501, sizes: [501, 501, 501, 501] },
  { limit: 1500, sizes: [1000, 1500, 1500, 1500] },
  { limit: 60_000, sizes: [1000, 2000, 4000, 4000] },
])("a long search sends $sizes keys if the stated limit is $limit", ({ limit, sizes }) => {
  const next = startLongSearch();
  expect(sizes.flatMap(() => next(limit))).toEqual(sizes);
});

test("a retry fits the limit of the server that it reaches", () => {
  const next = startLongSearch();
  expect(next(undefined, 4096)).toEqual([500, 1000]);
  expect(next(4096, 700)).toEqual([2000, 700]);
  expect(next(4096, undefined)).toEqual([1000, 500]);
});

test("a failed attempt halves the size for the rest of the search, down to 500 keys", () => {
  const next = startLongSearch();
  expect([next(4096), next(4096), next(4096, 4096), next(4096)]).toEqual([
    [1000],
    [2000],
    [4000, 2000],
    [2000],
  ]);
  expect([next(4096, 4096, 4096, 4096), next(4096)]).toEqual([[2000, 1000, 500, 500], [500]]);
});

test.each([1, 7, 300])("the sizes do not show that %i of 300 users have more records", (count) => {
  const plan = new QueryPlan(10n, 11n, 0, 0);
  const next = (users: readonly UserRng[]) => attempt(plan, users, [1501]).map(countKeys);
  expect([next(USERS), next(USERS)].flat()).toEqual([500, 100]);
  const paid = USERS.slice(0, count);
  expect([next(paid), next(paid), next(paid)].flat()).toEqual([500, 1000, 1501]);
});

test.each([undefined, 1, 60_000])("each followed block adds one key per user if the limit is %s", (limit) => {
  const plan = new QueryPlan(10n, 74n, 0, 64);
  const users = USERS.slice(0, 14);
  const counts = users.slice(0, 7).map(() => 2 + 64);
  for (let i = 0; i < 2; i++) {
    const shares = attempt(plan, users, [limit]).flat();
    expect(shares.map(({ count }) => count)).toEqual(counts);
  }
});

test("a follow-up query has at least two keys per user, and leaves the other users for the next one", () => {
  const plan = new QueryPlan(10n, 11n, 0, 0);
  plan.next(USERS);
  plan.next(USERS);
  expect(plan.next(USERS).shares.map(({ count }) => count)).toEqual(Array(250).fill(2));
});
