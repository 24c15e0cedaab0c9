import { SdkError } from "@mobilecoin-ts/sdk";
import { beforeEach, describe, expect, test, vi } from "vitest";
import { approvalSource } from "../api/rest/feeds/approval-source.ts";
import type { TransactionStatus } from "../model/engine.ts";
import { WalletServiceError } from "../model/error.ts";
import { BLANK_LOG, BLANK_NETWORK } from "../testing/engine-values.ts";
import type { ApiKey } from "./api-key.ts";
import { OPERATOR } from "./api-keys.ts";
import { AuditLog } from "./audit-log.ts";
import { DAY_MS } from "./limit-usage.ts";
import { type PayoutRequest, payoutOf } from "./payout.ts";
import { PayoutGuard } from "./payout-guard.ts";

const NOON = Date.UTC(2026, 0, 5, 12);
const clock = { time: 0, now: () => clock.time, sleep: async () => {} };
const statuses = new Map<string, TransactionStatus>();
const findPaymentLog = vi.fn(async (accountId: string, id: string) =>
  accountId === "hot" && statuses.has(id) ? { ...BLANK_LOG, status: statuses.get(id)! } : undefined,
);
const count = vi.fn(async () => {});
let entries: string[];
let key: ApiKey;
let log: AuditLog;
let guard: PayoutGuard;

async function restart(): Promise<void> {
  const audit = {
    get length() {
      return entries.length;
    },
    append: async (entry: string) => entries.push(entry) - 1,
    read: async (from: number, limit: number) => entries.slice(from, from + limit),
  };
  const networkState = async () => ({ ...BLANK_NETWORK, minimumFees: new Map([[0n, 2n]]) });
  const engine = { reads: { findPaymentLog }, networkState, accounts: [] };
  log = await AuditLog.open(audit, clock);
  guard = new PayoutGuard({ engine, log, offlineSpending: { count }, clock });
}

beforeEach(async () => {
  clock.time = NOON;
  entries = [];
  statuses.clear();
  findPaymentLog.mockReset();
  count.mockReset();
  await restart();
});

const mob = (value: bigint) => new Map([[0n, value]]);
const outflow = (value: bigint, fee = 0n, tokenId = 0n) => ({
  payees: [{ to: undefined, amount: { value, tokenId } }],
  fee: { value: fee, tokenId },
});

interface Options extends Partial<PayoutRequest> {
  readonly fee?: bigint;
  readonly tokenId?: bigint;
  readonly by?: string;
  readonly currentKey?: () => ApiKey;
  /** Replaces the storing of the transaction. */
  readonly store?: () => Promise<void>;
}

function setStatus(idempotencyKey: string, status: TransactionStatus): void {
  statuses.set(idempotencyKey, status);
  log.usage.observe({ accountId: "hot", idempotencyKey }, status);
}

/** Makes a payment that is stored under `id`, and returns `ok` or the error code. */
function pay(id: string, value: bigint, options: Options = {}): Promise<string> {
  const { by = key.id, store = async () => setStatus(id, "pending") } = options;
  const current = { ...key, id: by };
  const payer = { id: by, currentKey: options.currentKey ?? (() => current) };
  return guard
    .run(payer, { accountId: "hot", ...options }, id, async (authorize) => {
      await authorize(outflow(value, options.fee, options.tokenId));
      await store();
    })
    .then(
      () => "ok",
      (error: { code: string }) => error.code,
    );
}

const failWith = (code: "NodeUnavailable" | "OutcomeUnknown") => async () => {
  throw new SdkError(code, "the node did not respond", {
    data: { outcome: code === "OutcomeUnknown" ? "unknown" : "unpaid" },
  });
};
const findOutflow = (value: bigint, accountId = "hot") =>
  log.add({ by: "ledger", action: "outflow_found", payout: payoutOf({ accountId }, outflow(value)) });
const waitOneDay = () => (clock.time += DAY_MS);
const after = <T>(earlier: unknown, next: () => Promise<T>) => Promise.resolve(earlier).then(next);
const listActions = async () => (await log.read(0, 100)).map(({ value }) => value.action);

describe("a daily limit of 100", () => {
  beforeEach(() => {
    key = { ...OPERATOR, id: "teller", dailyLimits: mob(100n).set(1n, 100n) };
  });

  /** Returns how much the key has left, according to a rejection. */
  async function readRemaining(tokenId = 0n): Promise<bigint> {
    const payer = { id: key.id, currentKey: () => key };
    const error: unknown = await guard
      .run(payer, { accountId: "hot" }, "probe", (authorize) => authorize(outflow(101n, 0n, tokenId)))
      .catch((error: unknown) => error);
    if (error instanceof WalletServiceError && typeof error.data.spent === "bigint")
      return 100n - error.data.spent;
    throw new Error("the limit did not apply");
  }

  test.each<[string, bigint, () => Promise<unknown> | unknown]>([
    ["is pending", 38n, () => {}],
    ["has succeeded", 38n, () => setStatus("a", "succeeded")],
    ["has succeeded unobserved", 38n, () => statuses.set("a", "succeeded")],
    ["has lost its log", 38n, () => statuses.clear()],
    ["has failed", 100n, () => setStatus("a", "failed")],
    ["is rebuilt with a higher fee", 35n, () => pay("a", 60n, { fee: 5n })],
    ["is rebuilt with a lower fee", 38n, () => pay("a", 60n, { fee: 1n })],
    ["is rebuilt with a fee above the cap", 38n, () => pay("a", 60n, { fee: 21n })],
    ["is submitted", 38n, () => pay("a", 60n, { fee: 2n, isStored: true })],
    ["is submitted with a higher fee", 35n, () => pay("a", 60n, { fee: 5n, isStored: true })],
    ["is followed by another", 0n, () => pay("b", 38n)],
    ["is followed by one that is too large", 38n, () => pay("b", 39n)],
    ["is followed by one in another token", 38n, () => pay("b", 10n, { tokenId: 1n })],
    ["is followed by one of another key", 38n, () => pay("b", 10n, { by: "other" })],
    ["has the id of another account's payment", 28n, () => pay("a", 10n, { accountId: "cold" })],
    [
      "is followed by one that gets no transaction",
      38n,
      () => pay("b", 9n, { store: failWith("NodeUnavailable") }),
    ],
    [
      "is followed by one with an unknown outcome",
      29n,
      () => pay("b", 9n, { store: failWith("OutcomeUnknown") }),
    ],
    ["is followed by unlogged spending", 23n, () => findOutflow(7n).then(() => findOutflow(8n, "cold"))],
    ["is followed by recounted unlogged spending", 33n, () => findOutflow(7n).then(() => findOutflow(5n))],
    ["was made yesterday", 100n, () => (clock.time += DAY_MS / 2)],
    [
      "is followed by one that is stored and then rejected",
      29n,
      () => pay("b", 9n, { store: () => after(setStatus("b", "signed"), failWith("NodeUnavailable")) }),
    ],
    [
      "has lost its log, and a retry gets no transaction",
      38n,
      () => after(statuses.clear(), () => pay("a", 60n, { fee: 2n, store: failWith("NodeUnavailable") })),
    ],
    [
      "was built yesterday and is submitted today",
      38n,
      () => after(waitOneDay(), () => pay("a", 60n, { fee: 2n, isStored: true })),
    ],
  ])("after a payment of 62 that %s has %i left, also after a restart", async (_, remaining, act) => {
    expect(await pay("a", 60n, { fee: 2n })).toBe("ok");
    await act();
    expect(await readRemaining()).toBe(remaining);
    await restart();
    expect(await readRemaining()).toBe(remaining);
  });

  test.each(["pending", "succeeded"] as const)(
    "counts a failed payment again once it is %s",
    async (status) => {
      await pay("a", 60n);
      setStatus("a", "failed");
      expect(await pay("b", 70n)).toBe("ok");
      expect(await pay("a", 60n)).toBe("LimitExceeded");
      setStatus("a", status);
      setStatus("a", status);
      expect(await readRemaining()).toBe(-30n);
    },
  );

  test("releases a payment whose log reads as failed only once its account has synced", async () => {
    await pay("a", 60n);
    await restart();
    expect(await readRemaining()).toBe(40n);
    statuses.set("a", "failed");
    expect(await readRemaining()).toBe(100n);
  });

  test("counts a retry of a failed payment before its log changes", async () => {
    await pay("a", 60n);
    setStatus("a", "failed");
    let concurrent = "";
    const store = async () => {
      await pay("a", 60n, { store: failWith("NodeUnavailable") });
      concurrent = await pay("b", 41n);
    };
    await pay("a", 60n, { store });
    expect(concurrent).toBe("LimitExceeded");
  });

  test("ignores a failed status that was outdated by the time it was read", async () => {
    await pay("a", 60n);
    findPaymentLog.mockImplementationOnce(() =>
      after(setStatus("a", "pending"), async () => ({ ...BLANK_LOG, status: "failed" })),
    );
    expect(await pay("b", 41n)).toBe("LimitExceeded");
  });

  test("exempts only the same token of an earlier transaction of the payment", async () => {
    await pay("a", 60n, { tokenId: 1n });
    await pay("b", 60n);
    expect(await pay("a", 60n)).toBe("LimitExceeded");
  });

  test("reads no log below the limit, and none of a finished payment twice", async () => {
    for (let i = 0; i < 20; i++) await pay(`p${i}`, 5n);
    expect(findPaymentLog).not.toHaveBeenCalled();
    for (let i = 1; i < 20; i++) statuses.set(`p${i}`, i % 2 ? "succeeded" : "failed");
    setStatus("p1", "succeeded");
    expect(await readRemaining()).toBe(45n);
    await readRemaining();
    expect(findPaymentLog).toHaveBeenCalledTimes(19 + 1);
  });

  test("finds today's payments among many audit entries, and after the clock is set back", async () => {
    const addCalls = async () => {
      for (let i = 0; i < 450; i++) await log.add({ by: "other", action: "called" });
    };
    clock.time = NOON - 3 * DAY_MS;
    await addCalls();
    clock.time = NOON;
    await pay("a", 60n);
    await addCalls();
    clock.time = NOON + DAY_MS / 2;
    await restart();
    expect(await readRemaining()).toBe(100n);
    clock.time -= 1000;
    expect(await readRemaining()).toBe(40n);
  });

  test("is not checked until offline spending has been counted", async () => {
    count.mockRejectedValueOnce(new WalletServiceError("NotSynced", "behind"));
    expect(await pay("a", 1n)).toBe("NotSynced");
  });

  test("applies if it was set while the payment was being checked", async () => {
    const currentKey = vi.fn(() => key).mockReturnValueOnce({ ...key, dailyLimits: undefined });
    expect(await pay("a", 101n, { currentKey })).toBe("LimitExceeded");
    expect(await listActions()).toEqual(["payout_allowed", "payout_refused", "payout_void"]);
  });

  test("is accompanied by the other rules", async () => {
    expect(await pay("a", 1n, { fee: 21n })).toBe("LimitExceeded");
    expect(await pay("b", 1n, { fee: 20n })).toBe("ok");
    key = { ...key, maxFees: mob(2n) };
    expect([await pay("a", 1n, { fee: 3n }), await pay("a", 1n, { fee: 2n })]).toEqual([
      "LimitExceeded",
      "ok",
    ]);
    key = { ...key, allowedAddresses: [] };
    expect(await pay("a", 1n)).toBe("PayeeNotAllowed");
  });

  test("has every signature in the audit log, but no repeated read", async () => {
    for (const isStored of [false, false, true]) await pay("a", 1n, { isStored });
    expect(await listActions()).toEqual(["payout_allowed", "payout_allowed"]);
  });
});

describe("an approval threshold of 10", () => {
  const NEEDED = "ApprovalNeeded";
  const decideLast = (isApproved = true) => guard.decide(OPERATOR, log.approvals.at(-1)!.id, isApproved);
  const readFeed = async (after?: string) => approvalSource(log).read(after, 100);

  beforeEach(() => {
    key = { ...OPERATOR, id: "teller", approvalAbove: mob(10n) };
  });

  type Case = [string, string, () => Promise<string>];

  test.each<Case>([
    ["the payment", "ok", () => pay("a", 50n)],
    ["another amount", NEEDED, () => pay("a", 49n)],
    ["a higher fee", NEEDED, () => pay("a", 50n, { fee: 1n })],
    ["another API key", NEEDED, () => pay("a", 50n, { by: "other" })],
    ["the payment after a restart", "ok", () => after(restart(), () => pay("a", 50n))],
    ["the payment after 24 hours", NEEDED, () => after(waitOneDay(), () => pay("a", 50n))],
    ["the payment after unlogged spending", NEEDED, () => after(findOutflow(1n), () => pay("a", 50n))],
    ["the payment after another account's", "ok", () => after(findOutflow(1n, "cold"), () => pay("a", 50n))],
    [
      "a second payment if the first got no transaction",
      "ok",
      () => after(pay("a", 50n, { store: failWith("NodeUnavailable") }), () => pay("b", 50n)),
    ],
  ])("once granted, answers %s with %s", async (_, outcome, act) => {
    expect([await pay("x", 50n), await pay("y", 50n)]).toEqual([NEEDED, NEEDED]);
    expect(await listActions()).toEqual(["approval_asked"]);
    await decideLast();
    expect(await act()).toBe(outcome);
  });

  const fail = () => setStatus("a", "failed");
  const payB = () => pay("b", 50n);
  test.each<Case>([
    ["a second payment", NEEDED, payB],
    ["a second payment after a restart", NEEDED, () => after(restart(), payB)],
    ["a second payment if the log is lost", NEEDED, () => after(statuses.clear(), payB)],
    ["a rebuild", "ok", () => pay("a", 50n)],
    ["a rebuild with a higher fee", NEEDED, () => pay("a", 50n, { fee: 1n })],
    ["a rebuild after 24 hours", NEEDED, () => after(waitOneDay(), () => pay("a", 50n))],
    [
      "a rebuild with a redemption memo",
      NEEDED,
      () => pay("a", 50n, { memo: { kind: "burn", redemptionMemo: Uint8Array.of(1) } }),
    ],
    ["a submission", "ok", () => pay("a", 50n, { isStored: true, idempotencyKey: "a" })],
    ["a submission after 24 hours", "ok", () => after(waitOneDay(), () => pay("a", 50n, { isStored: true }))],
    ["a submission of another payment", NEEDED, () => pay("b", 50n, { isStored: true })],
    ["a second payment if the first failed", "ok", () => after(fail(), payB)],
    ["a second payment 24 hours after a failure", NEEDED, () => after([fail(), waitOneDay()], payB)],
    [
      "a second payment after a failure and unlogged spending",
      NEEDED,
      () => after(Promise.all([fail(), findOutflow(1n)]), payB),
    ],
    [
      "a retry after a second payment replaced it",
      NEEDED,
      () => after(after(fail(), payB), () => pay("a", 50n)),
    ],
    [
      "a third payment after a second replaced it",
      NEEDED,
      () => after(after(fail(), payB), () => pay("c", 50n)),
    ],
    [
      "a second payment after a retry on the next day got no transaction",
      NEEDED,
      async () => {
        clock.time += DAY_MS / 2;
        statuses.clear();
        await pay("a", 50n, { store: failWith("NodeUnavailable") });
        return payB();
      },
    ],
  ])("once used, answers %s with %s", async (_, outcome, act) => {
    await pay("x", 50n);
    await decideLast();
    expect(await pay("a", 50n)).toBe("ok");
    expect(await act()).toBe(outcome);
  });

  test("uses up an approval for a transaction that was built before the threshold was set", async () => {
    const earlier = { ...key, approvalAbove: undefined };
    await pay("a", 50n, { currentKey: () => earlier });
    expect(await pay("a", 50n, { isStored: true })).toBe(NEEDED);
    await decideLast();
    expect([await pay("a", 50n, { isStored: true }), await payB()]).toEqual(["ok", NEEDED]);
  });

  test("does not let an approved burn be rebuilt without its redemption memo", async () => {
    const memo = { kind: "burn", redemptionMemo: Uint8Array.of(1) } as const;
    await pay("a", 50n, { memo });
    await decideLast();
    await pay("a", 50n, { memo });
    expect([await pay("a", 50n, { isStored: true }), await pay("a", 50n)]).toEqual(["ok", NEEDED]);
  });

  test("leaves a new request pending, whatever happens to other payments", async () => {
    await pay("a", 50n);
    await decideLast();
    await pay("a", 50n);
    statuses.set("", "failed");
    expect([await payB(), await payB()]).toEqual([NEEDED, NEEDED]);
    await findOutflow(1n);
    expect(log.approvals).toMatchObject([{ status: "used" }, { status: "pending" }]);
  });

  test("retains an approval with an idempotency key after unlogged spending", async () => {
    await pay("a", 50n, { idempotencyKey: "a" });
    await decideLast();
    await findOutflow(1n);
    expect(await pay("a", 50n, { idempotencyKey: "a" })).toBe("ok");
  });

  test("is decided once, by another key, within 24 hours", async () => {
    await pay("a", 50n);
    const { id } = log.approvals[0]!;
    await expect(guard.decide(key, id, true)).rejects.toMatchObject({ code: "Forbidden" });
    await expect(guard.decide(OPERATOR, 0, true)).rejects.toMatchObject({ code: "ApprovalNotFound" });
    await decideLast(false);
    await expect(decideLast()).rejects.toMatchObject({ code: "InvalidArgument" });
    clock.time += DAY_MS + 1;
    await restart();
    await pay("b", 60n);
    expect(await pay("a", 50n)).toBe("ApprovalRefused");
    waitOneDay();
    await expect(decideLast()).rejects.toMatchObject({ code: "InvalidArgument" });
    await log.add({ by: "other", action: "called" });
    expect(log.approvals).toMatchObject([{ status: "expired" }]);
    expect(await readFeed()).toHaveLength(1);
  });

  test("repeats no id after a restore, even if the clock repeats, and the feed skips nothing", async () => {
    await pay("a", 50n);
    const [lost, [event]] = [log.approvals[0]!, await readFeed()];
    entries = [];
    await restart();
    await pay("b", 900n);
    await expect(guard.decide(OPERATOR, lost.id, true)).rejects.toMatchObject({ code: "ApprovalNotFound" });
    const [next, ...others] = await readFeed(event!.cursor);
    expect([JSON.parse(next!.json).id, others]).toEqual([log.approvals[0]!.id, []]);
    expect(Number.isSafeInteger(log.approvals[0]!.id)).toBe(true);
    expect(next!.id).not.toBe(event!.id);
    await restart();
    expect(await readFeed(next!.cursor)).toEqual([]);
  });

  test("accepts the ids and cursors of released versions, and reports each change once", async () => {
    await log.add({ by: "teller", action: "called" });
    await log.add({
      by: "teller",
      action: "approval_asked",
      payout: payoutOf({ accountId: "hot" }, outflow(50n)),
    });
    await restart();
    expect(await readFeed()).toMatchObject([{ id: "approval_1", cursor: "1" }]);
    const woken = approvalSource(log).next("1", AbortSignal.timeout(1000));
    await guard.decide(OPERATOR, 1, true);
    await woken;
    expect([await pay("a", 50n), await pay("a", 50n)]).toEqual(["ok", "ok"]);
    expect((await readFeed("1")).map(({ json }) => JSON.parse(json).status)).toEqual(["approved", "used"]);
  });
});
