import type { PageWallet } from "@mobilecoin-ts/sdk/worker";
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { memoryVault } from "../session/testing/memory-vault.ts";
import { MemoryWallet } from "../session/testing/memory-wallet.ts";
import { MeantPayments } from "./meant-payments.ts";
import { Merging } from "./merging.ts";
import { PayFlow, type PayFlowOptions } from "./pay-flow.ts";
import { BURN, type Payee, understand } from "./payee.ts";

const MOB = 10n ** 12n;

let account: MemoryWallet;
let wallet: PageWallet;
let vault: ReturnType<typeof memoryVault>;

beforeEach(async () => {
  account = new MemoryWallet([3n * MOB, 3n * MOB]);
  wallet = await account.open();
  vault = memoryVault();
});

afterEach(() => account[Symbol.asyncDispose]());

const meant = () => MeantPayments.open(vault, "test");
const flowOf = (options: Partial<PayFlowOptions> = {}) =>
  new PayFlow({ wallet, meant: meant(), onPaid: () => {}, ...options });

async function askedBy(asking: PageWallet): Promise<Payee> {
  const { uri } = await asking.paymentRequest({ amount: MOB, note: "Tea" });
  const understood = await understand(uri, asking, []);
  if (understood.kind !== "payee") throw new Error(`is ${understood.kind}`);
  return understood.payee;
}

/** Sets up a payment that is under review. */
async function looking(flow: PayFlow, payee?: Payee, amount = MOB): Promise<void> {
  flow.begin(payee ?? (await askedBy(wallet)));
  await flow.look(amount);
}

test("reviews a payment, sends it once and reports it as confirmed", async () => {
  const onPaid = vi.fn();
  const flow = flowOf({ onPaid });
  await looking(flow);
  expect(flow.check.value).toMatchObject({
    order: { note: "Tea" },
    state: { is: "ready", quote: { merges: 0 } },
  });
  expect((await meant()).all).toEqual([]);
  await flow.pay();
  expect(flow.result.value).toMatchObject({ order: { amount: MOB }, outcome: { state: "paid" } });
  expect(onPaid).toHaveBeenCalledOnce();
  await vi.waitFor(async () => expect((await meant()).all).toEqual([]));
  await flow.dismiss();
  expect(flow.result.value).toBeUndefined();
});

test("discards the prepared payment when the user goes back", async () => {
  const flow = flowOf();
  await looking(flow);
  flow.leaveCheck();
  expect(flow.check.value).toBeUndefined();
  await vi.waitFor(async () => {
    await wallet.sync();
    expect(wallet.openPayments).toEqual([]);
  });
  expect(wallet.snapshot.balance().total).toBe(6n * MOB);
});

test("resumes a confirmed payment after a reload and sends it only once", async () => {
  // The page closes before the wallet starts the payment.
  const dying = flowOf({ wallet: { ...wallet, pay: () => new Promise(() => {}) } });
  await looking(dying);
  void dying.pay();
  await vi.waitFor(async () => expect((await meant()).all).toHaveLength(1));
  const next = flowOf();
  await next.resume();
  await vi.waitFor(() => expect(next.result.value?.outcome.state).toBe("paid"));
  await wallet.sync();
  expect((await wallet.snapshot.activity()).filter(({ kind }) => kind === "sent")).toHaveLength(1);
});

test("asks the user before resuming an older payment", async () => {
  const dying = flowOf({ wallet: { ...wallet, pay: () => new Promise(() => {}) } });
  await looking(dying);
  void dying.pay();
  await vi.waitFor(async () => expect((await meant()).all).toHaveLength(1));
  const next = flowOf({ now: () => new Date(Date.now() + 60 * 60_000) });
  await next.resume();
  expect(next.result.value?.outcome).toEqual({ state: "notPaid", reason: "interrupted" });
  await next.again();
  expect(next.result.value?.outcome.state).toBe("paid");
});

test("does not treat a lost response as a failure", async () => {
  const flow = flowOf();
  await looking(flow);
  account.ledger.fates.push("answerLost");
  await flow.pay();
  expect(flow.result.value?.outcome.state).toBe("paid");
});

test("reports a rejected payment as not sent and allows a retry", async () => {
  const refusing = {
    ...wallet,
    pay: async () => {
      throw new TypeError("something unheard of");
    },
  };
  const flow = flowOf({ wallet: refusing });
  await looking(flow);
  await flow.pay();
  expect(flow.result.value?.outcome).toEqual({ state: "notPaid", reason: "unexpected" });
  expect((await meant()).all).toHaveLength(1);
});

test("rejects an unusual fee before building the payment", async () => {
  const quote = { tokenId: 0n, amount: MOB, fee: MOB, merges: 0, total: 2n * MOB };
  const prepare = vi.fn();
  const flow = flowOf({ wallet: { ...wallet, quote: async () => quote, prepare } });
  await looking(flow);
  expect(flow.check.value?.state).toEqual({ is: "failed", reason: "feeTooHigh" });
  await flow.pay();
  expect([flow.result.value, prepare.mock.calls]).toEqual([undefined, []]);
});

test("reports insufficient funds", async () => {
  const flow = flowOf();
  await looking(flow, undefined, 50n * MOB);
  expect(flow.check.value?.state).toEqual({ is: "failed", reason: "notEnough" });
});

test("does not reveal the sender in a burn", async () => {
  const pay = vi.fn(wallet.pay);
  const flow = flowOf({ wallet: { ...wallet, pay } });
  flow.begin(BURN);
  flow.change({ redemption: "for my dollars" });
  await flow.look(MOB);
  await flow.pay();
  expect(flow.result.value?.outcome.state).toBe("paid");
  const [, options] = pay.mock.calls[0]!;
  const memo = new TextEncoder().encode("for my dollars".padEnd(64, "\0"));
  expect(options?.memos).toEqual({ redemption: memo });
});

test("merges outputs step by step and can stop and resume", async () => {
  await using scattered = new MemoryWallet(Array<bigint>(12).fill(MOB));
  const pieces = await scattered.open();
  const flow = flowOf({ wallet: pieces });
  await looking(flow, await askedBy(pieces), 11n * MOB);
  const { state } = flow.check.value!;
  if (state.is !== "inPieces") throw new Error(`is ${state.is}`);
  const { merges, fee } = state.quote;
  expect(merges).toBeGreaterThan(0);

  const merging = new Merging(pieces);
  const goal = { amount: 11n * MOB, tokenId: 0n, maxFee: fee };
  const run = merging.run(goal);
  merging.stop();
  await run;
  expect(merging.state.value).toEqual({ is: "stopped", done: 0 });
  await merging.run({ ...goal, maxFee: fee - 1n });
  expect(merging.state.value).toEqual({ is: "failed", done: 0, reason: "feeTooHigh" });
  await merging.run(goal);
  expect(merging.state.value).toEqual({ is: "merged" });
  await flow.look(11n * MOB);
  expect(flow.check.value?.state.is).toBe("ready");
});
