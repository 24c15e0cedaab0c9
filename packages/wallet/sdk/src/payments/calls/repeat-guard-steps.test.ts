/** Runs the guard's steps in exact orders, on a real journal and store. No transaction is built. */
import { AccountKey } from "@mobilecoin-ts/account";
import { afterEach, beforeEach, describe, expect, test, vi } from "vitest";
import { memoryStore } from "../../store/memory-store.ts";
import { SealedStore } from "../../store/sealed-store.ts";
import { createAttempt } from "../../testing/attempts.ts";
import { Journal } from "../journal/journal.ts";
import type { Verdict } from "../journal/state.ts";
import { type KeylessCall, REPEAT_MS } from "../model/keyless.ts";
import { readEntries } from "./keyless-records.ts";
import { type GuardedCall, RepeatGuard } from "./repeat-guard.ts";

const account = AccountKey.random();
const terms = { purpose: "merge", tokenId: 0n, amount: 1n, recipients: [], detail: "" } as const;
const attempt = createAttempt("01");
const REQUEST = "request";
const KEYED = {};
const APPROVED = { isApproved: true };
const FAILURE = new Error("the call failed");
const OUTAGE = new Error("the store is unavailable");

let records: SealedStore;
/** The paid payments that are no longer recent. */
let old: Set<string>;
let wallet: Wallet;
let other: Wallet;

beforeEach(() => {
  records = new SealedStore({ store: memoryStore(), secret: new Uint8Array(32) });
  old = new Set();
  wallet = new Wallet();
  other = new Wallet();
  vi.useFakeTimers({ toFake: ["Date"] });
});
afterEach(() => vi.useRealTimers());

/** Lets ten minutes pass after a payment. */
function age(id: string): void {
  old.add(id);
  vi.setSystemTime(Date.now() + REPEAT_MS);
}

/** The parts of a wallet object that the guard uses. */
class Wallet {
  readonly journal = new Journal(account, records);
  readonly closing = new AbortController();
  readonly busy = new Set<string>();
  readonly sync = vi.fn(async () => {});
  readonly guard = new RepeatGuard({
    records,
    journal: this.journal,
    tracker: { closing: this.closing.signal, isBusy: (id) => this.busy.has(id) },
    isRecentlyPaid: async ({ id, state }) => state.kind === "paid" && !old.has(id),
    sync: this.sync,
  });

  /** Starts a call, which runs until the test ends it. `fail` returns the error that the caller receives. */
  start(id: string, options: Parameters<RepeatGuard["run"]>[1] = { keyless: {} }) {
    let steps: GuardedCall | undefined;
    const task = Promise.withResolvers<void>();
    const result = this.guard.run(id, options, (call) => {
      steps = call;
      return task.promise;
    });
    const finish = () => result.finally(() => this.guard.flush());
    return {
      admit: () => steps!.admit(REQUEST),
      claim: () => steps!.claim(),
      succeed() {
        task.resolve();
        return finish();
      },
      fail() {
        task.reject(FAILURE);
        return finish().catch((error: unknown) => error);
      },
    };
  }

  async startAdmitted(...args: Parameters<Wallet["start"]>) {
    const call = this.start(...args);
    await call.admit();
    return call;
  }

  /** Runs a whole keyless call. Its payment is paid in the block `blockIndex`, or else stays pending. */
  pay(id: string, blockIndex?: bigint, keyless: KeylessCall = {}): Promise<void> {
    const task = async ({ admit, claim }: GuardedCall) => {
      await admit(REQUEST);
      await claim();
      await this.store(id, blockIndex);
    };
    return this.guard.run(id, { keyless }, task).finally(() => this.guard.flush());
  }

  /** Runs a keyless call that fails after it has stored its payment. */
  async interrupt(id: string, blockIndex?: bigint): Promise<void> {
    const call = await this.startAdmitted(id);
    await this.store(id, blockIndex);
    await call.fail();
  }

  async store(id: string, blockIndex?: bigint): Promise<void> {
    await this.journal.apply({ id, terms }, { type: "adopted", attempt, isSent: true });
    if (blockIndex !== undefined)
      await this.observe(id, {
        failures: new Map(),
        paid: { blockIndex, outputs: [], attemptId: attempt.id },
      });
  }

  async observe(id: string, verdict: Verdict): Promise<void> {
    await this.journal.apply(id, { type: "observed", terms, verdict, canRebuild: false });
  }
}

const repeats = (earlierPaymentId: string) => ({ code: "RepeatedPayment", data: { earlierPaymentId } });
const isSuperseded = async (id: string) => (await wallet.journal.countDiscards(id)) > 0;

/** Returns the ids in the request's list. A marked one ends with `!`. */
async function readList(): Promise<string[]> {
  return (await readEntries(records, REQUEST)).map(({ id, isMarked }) => (isMarked ? `${id}!` : id));
}

/** Runs `action` before the next call of a store's method. */
function precede(method: "get" | "update", action: () => Promise<unknown>): void {
  const original = records[method].bind(records);
  vi.spyOn(records, method).mockImplementationOnce(async (...args: unknown[]) => {
    await action();
    return Reflect.apply(original, undefined, args);
  });
}

describe("a mark", () => {
  test("stays until the caller's layer acknowledges the result", async () => {
    const acknowledgesLater = vi.fn();
    const call = await wallet.startAdmitted("a", { keyless: {}, acknowledgesLater });
    expect(acknowledgesLater).toHaveBeenCalledExactlyOnceWith("a");
    await wallet.store("a", 1n);
    await call.succeed();
    expect(await readList()).toEqual(["a!"]);
    await wallet.guard.acknowledge("a");
    expect(await readList()).toEqual(["a"]);
  });

  test("is stored when a call resumes an unpaid payment, so that it survives a crash", async () => {
    await (await wallet.startAdmitted("a")).fail();
    expect(await readList()).toEqual([]);
    other.start("a", KEYED);
    await other.guard.flush();
    await other.store("a", 1n);
    old.add("a");
    await expect(wallet.pay("b")).rejects.toMatchObject(repeats("a"));
  });

  test("is cleared by another wallet object", async () => {
    await wallet.interrupt("a", 1n);
    await other.start("a", KEYED).succeed();
    await expect(wallet.pay("b")).rejects.toMatchObject(repeats("a"));
    age("a");
    await wallet.pay("c");
    expect(await readList()).toEqual(["c"]);
  });

  test("that could not be stored blocks keyless calls until it is stored", async () => {
    await wallet.pay("a", 1n);
    age("a");
    const update = vi.spyOn(records, "update").mockRejectedValue(OUTAGE);
    expect(await wallet.start("a", KEYED).fail()).toBe(FAILURE);
    await expect(wallet.guard.check("b", REQUEST, undefined)).rejects.toBe(OUTAGE);
    update.mockRestore();
    await expect(wallet.guard.check("b", REQUEST, undefined)).rejects.toMatchObject(repeats("a"));
  });

  test("is stored if a call starts while the previous result is being written", async () => {
    await wallet.interrupt("a", 1n);
    precede("update", async () => wallet.start("a", KEYED));
    await wallet.guard.acknowledge("a");
    await wallet.guard.flush();
    expect(await readList()).toEqual(["a!"]);
  });

  test("is written only once, so that it cannot overwrite a later one", async () => {
    await wallet.pay("a", 1n);
    age("a");
    await other.start("a", KEYED).fail();
    await expect(wallet.pay("b")).rejects.toMatchObject(repeats("a"));
  });

  test("is not written by a closed wallet", async () => {
    const call = await wallet.startAdmitted("a");
    wallet.closing.abort();
    const accesses = [vi.spyOn(records, "get"), vi.spyOn(records, "update")];
    expect(await call.fail()).toBe(FAILURE);
    for (const access of accesses) expect(access).not.toHaveBeenCalled();
  });

  test("costs a keyed payment one read, and no write", async () => {
    const get = vi.spyOn(records, "get");
    const update = vi.spyOn(records, "update");
    const call = await wallet.startAdmitted("keyed", KEYED);
    await call.claim();
    await call.succeed();
    expect(await wallet.start("keyed", KEYED).fail()).toBe(FAILURE);
    expect(get).toHaveBeenCalledOnce();
    expect(update).not.toHaveBeenCalled();
  });
});

describe("a check", () => {
  test("stores nothing, and syncs only if it would reject the call", async () => {
    await wallet.guard.check("a", REQUEST, undefined);
    expect(await readList()).toEqual([]);
    expect(wallet.sync).not.toHaveBeenCalled();
  });

  test("passes if its sync shows that the earlier payment has expired", async () => {
    await wallet.interrupt("a");
    wallet.sync.mockImplementation(() =>
      wallet.observe("a", { failures: new Map([[attempt.id, "expired"]]) }),
    );
    await wallet.pay("b");
    expect(await readList()).toEqual(["b"]);
  });

  test("names the latest payment, even if its sync fails", async () => {
    await wallet.pay("a");
    await wallet.pay("b", undefined, APPROVED);
    other.sync.mockRejectedValue(new Error("offline"));
    await expect(other.pay("c")).rejects.toMatchObject(repeats("b"));
  });

  test("throws the signal's reason if it is aborted during its sync", async () => {
    await wallet.interrupt("a");
    const stop = new AbortController();
    wallet.sync.mockImplementation(async () => {
      stop.abort(FAILURE);
      throw new Error("the request was cancelled");
    });
    await expect(wallet.guard.check("b", REQUEST, stop.signal)).rejects.toBe(FAILURE);
  });

  test("passes a repeated call that is already listed", async () => {
    await wallet.startAdmitted("a");
    await other.interrupt("b");
    await new Wallet().startAdmitted("a");
    expect(await readList()).toEqual(["a!", "b!"]);
  });

  test("rejects a repeated call that was superseded in the meantime", async () => {
    await wallet.startAdmitted("a");
    await other.pay("b");
    await expect(new Wallet().start("a").admit()).rejects.toMatchObject(repeats("b"));
  });

  test("rejects another wallet object's pending payment, even while this one waits for it", async () => {
    await other.pay("a");
    wallet.start("a", KEYED);
    await expect(wallet.guard.check("b", REQUEST, undefined)).rejects.toMatchObject(repeats("a"));
  });
});

describe("an admission", () => {
  test("rejects a listed call once an earlier one has a payment", async () => {
    await wallet.startAdmitted("a");
    await other.startAdmitted("b");
    await wallet.store("a");
    await expect(new Wallet().startAdmitted("b")).rejects.toMatchObject(repeats("a"));
  });

  test("lists nothing for an aborted call", async () => {
    const call = wallet.start("a", { keyless: APPROVED, signal: AbortSignal.abort(FAILURE) });
    await expect(call.admit()).rejects.toBe(FAILURE);
    await wallet.guard.flush();
    expect(await readList()).toEqual([]);
  });

  test("does not wait for the store once the wallet closes", async () => {
    precede("update", () => new Promise(() => wallet.closing.abort(FAILURE)));
    const call = wallet.start("a", { keyless: {}, signal: new AbortController().signal });
    await expect(call.admit()).rejects.toBe(FAILURE);
  });

  test("happens once, so that a superseded call cannot supersede the winner", async () => {
    const loser = await wallet.startAdmitted("a");
    await (await other.startAdmitted("b")).claim();
    await loser.admit();
    await loser.claim();
    expect([await isSuperseded("a"), await isSuperseded("b")]).toEqual([true, false]);
  });
});

describe("a claim", () => {
  test("requires an admission", async () => {
    await expect(wallet.start("a").claim()).rejects.toThrow("must be admitted");
  });

  test("affects neither its own call nor a later one", async () => {
    await wallet.startAdmitted("a");
    await other.startAdmitted("b");
    await other.startAdmitted("c");
    await (await new Wallet().startAdmitted("a")).claim();
    expect([await isSuperseded("a"), await isSuperseded("b")]).toEqual([false, false]);
  });

  test("is not repeated when the call rebuilds its transaction", async () => {
    await other.startAdmitted("a");
    const call = await wallet.startAdmitted("b");
    await call.claim();
    await other.store("a");
    await expect(call.claim()).resolves.toBeUndefined();
  });

  test("rejects the call if the earlier one stores its payment just before it is superseded", async () => {
    await other.startAdmitted("a");
    const call = await wallet.startAdmitted("b");
    precede("update", () => other.store("a"));
    await expect(call.claim()).rejects.toMatchObject(repeats("a"));
    await expect(call.claim()).rejects.toMatchObject(repeats("a"));
  });

  test("rejects the call for another wallet object's payment, even while this one waits for it", async () => {
    await other.startAdmitted("a");
    const call = await wallet.startAdmitted("b");
    await other.store("a");
    wallet.start("a", KEYED);
    await expect(call.claim()).rejects.toMatchObject(repeats("a"));
  });

  test("supersedes a call from before a restart", async () => {
    await wallet.startAdmitted("a");
    await new Wallet().pay("b", 1n);
    expect(await isSuperseded("a")).toBe(true);
  });
});

describe("a running call without a payment", () => {
  test("rejects its wallet object's later calls, unless they are approved", async () => {
    wallet.busy.add("a").add("b");
    await wallet.startAdmitted("a");
    await expect(wallet.startAdmitted("b")).rejects.toMatchObject(repeats("a"));
    await expect(wallet.startAdmitted("c")).rejects.toMatchObject(repeats("a"));
    await wallet.startAdmitted("d", { keyless: APPROVED });
  });
});

describe("a paid payment", () => {
  test("rejects calls for ten minutes after its wallet saw it paid, however old it is otherwise", async () => {
    await wallet.pay("a");
    age("a");
    await wallet.store("a", 1n);
    await wallet.start("a", KEYED).succeed();
    vi.setSystemTime(Date.now() + REPEAT_MS - 1);
    await expect(other.pay("b")).rejects.toMatchObject(repeats("a"));
    vi.setSystemTime(Date.now() + 1);
    await other.pay("b");
  });

  test("rejects its wallet object's calls even if that time could not be stored", async () => {
    await wallet.pay("a");
    age("a");
    const update = records.update.bind(records);
    vi.spyOn(records, "update").mockImplementation((kind, ...rest) =>
      kind === "keyless request" ? Promise.reject(OUTAGE) : update(kind, ...rest),
    );
    await wallet.store("a", 1n);
    await expect(wallet.guard.check("b", REQUEST, undefined)).rejects.toMatchObject(repeats("a"));
  });

  test("rejects calls while it is recent, even if its own wallet never saw it paid", async () => {
    await wallet.pay("a");
    await other.store("a", 1n);
    await expect(other.pay("b")).rejects.toMatchObject(repeats("a"));
  });

  test("does not become recent because a later run finds it in the ledger", async () => {
    await wallet.pay("a");
    age("a");
    await other.store("a", 1n);
    await other.pay("b");
  });
});

describe("a list", () => {
  test("retains a failed call only while the wallet may still send its payment", async () => {
    await wallet.pay("paid", 1n);
    wallet.busy.add("busy");
    for (const id of ["a", "busy", "b"]) await (await wallet.startAdmitted(id, { keyless: APPROVED })).fail();
    expect(await readList()).toEqual(["paid", "busy!"]);
  });

  test("retains pending, recent and marked payments", async () => {
    await wallet.interrupt("marked", 1n);
    age("marked");
    await wallet.pay("pending", undefined, APPROVED);
    await wallet.pay("recent", 2n, APPROVED);
    await other.pay("next", 3n, APPROVED);
    expect(await readList()).toEqual(["marked!", "pending", "recent", "next"]);
  });

  test("drops the payments that are no longer recent", async () => {
    for (const id of ["a", "b", "c"]) {
      await new Wallet().pay(id, 1n);
      age(id);
    }
    expect(await readList()).toEqual(["c"]);
  });

  test("retains an old payment that was marked again after the admission", async () => {
    await other.pay("a", 1n);
    age("a");
    const call = await wallet.startAdmitted("b");
    await other.start("a", KEYED).fail();
    await call.claim();
    expect(await readList()).toEqual(["a!", "b!"]);
  });
});

describe("a failed call", () => {
  test("names the payment that has overtaken it", async () => {
    const call = await wallet.startAdmitted("a");
    await other.pay("b", 1n);
    await other.startAdmitted("c", { keyless: APPROVED });
    expect(await call.fail()).toMatchObject(repeats("b"));
  });

  test("names the call that has superseded it, even before that one has a payment", async () => {
    const call = await wallet.startAdmitted("a");
    await other.startAdmitted("b");
    await other.startAdmitted("c");
    await (await other.startAdmitted("d")).claim();
    expect(await call.fail()).toMatchObject(repeats("d"));
  });

  test("throws its own error if the other payments are unsent or old", async () => {
    await other.pay("old", 1n);
    age("old");
    const call = await wallet.startAdmitted("a");
    await other.startAdmitted("unsent", { keyless: APPROVED });
    expect(await call.fail()).toBe(FAILURE);
  });

  test("throws its own error if it was cancelled, and only earlier calls are listed", async () => {
    await wallet.pay("old", 1n);
    age("old");
    const call = await wallet.startAdmitted("a");
    await wallet.journal.apply({ id: "a", terms }, { type: "cancelRequested", isFinal: false });
    expect(await call.fail()).toBe(FAILURE);
  });

  test("throws its own error if it has a payment", async () => {
    const call = await wallet.startAdmitted("a");
    await wallet.store("a");
    await other.pay("b", 1n, APPROVED);
    expect(await call.fail()).toBe(FAILURE);
  });

  test("throws its own error if it was approved, aborted or never admitted", async () => {
    const stop = new AbortController();
    const calls = [
      await wallet.startAdmitted("approved", { keyless: APPROVED }),
      await wallet.startAdmitted("aborted", { keyless: {}, signal: stop.signal }),
      wallet.start("invalid"),
    ];
    await other.pay("b", 1n);
    stop.abort();
    for (const call of calls) expect(await call.fail()).toBe(FAILURE);
  });

  test("throws its own error if the store is unreadable", async () => {
    const call = await wallet.startAdmitted("a");
    await other.pay("b", 1n);
    vi.spyOn(records, "get").mockRejectedValue(OUTAGE);
    expect(await call.fail()).toBe(FAILURE);
  });
});
