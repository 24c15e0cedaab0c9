/** Follows the remedy of each shortfall that involves a swap or an offer. */
import { AccountKey } from "@mobilecoin-ts/account";
import { describe, expect, onTestFinished, test } from "vitest";
import { SdkError } from "../error.ts";
import { mainnet } from "../network/mainnet.ts";
import { SimulatedPhone } from "../react-native/testing/simulated-phone.ts";
import type { MemoryLedger } from "../testing/memory-ledger.ts";
import { FEE, ledgerOfStrangers, MOB, OTHER_FEE, QUICKLY, walletOf } from "../testing/people.ts";
import { openWallet } from "../wallet/open-wallet.ts";
import type { OpenWallet } from "../wallet/opened-wallet.ts";
import { openWallet as openInWorker } from "../worker/open-wallet.ts";
import { serveWallets } from "../worker/serve-wallets.ts";

const EUSD = 10n ** 6n;
const stranger = AccountKey.random().defaultSubaddress;

async function openFunded(
  ledger: MemoryLedger,
  values: readonly bigint[],
  tokenId = 0n,
): Promise<OpenWallet> {
  const account = AccountKey.random();
  ledger.fund(account.defaultSubaddress, values, tokenId);
  const wallet = await walletOf(account, ledger);
  onTestFinished(() => wallet.close());
  return wallet;
}

async function failureOf(call: Promise<unknown>): Promise<SdkError> {
  const error = await call.catch((thrown: unknown) => thrown);
  if (error instanceof SdkError) return error;
  throw new Error("expected an SdkError", { cause: error });
}

interface Merging {
  merge(...args: Parameters<OpenWallet["merge"]>): AsyncIterable<{ approve(): Promise<unknown> }>;
}

/** Expects a call to need merges, sends exactly the number that it has announced, and repeats the call. */
async function mergeAndRetry(wallet: Merging, call: () => Promise<unknown>): Promise<void> {
  const error = await failureOf(call());
  if (!error.is("WouldNeedDefragmentation")) throw error;
  let steps = 0;
  for await (const step of wallet.merge(error.data.goal, QUICKLY)) {
    await step.approve();
    steps++;
  }
  expect(steps).toBe(error.data.merges);
  await call();
}

describe("merging for an error's goal", () => {
  test.each([
    { name: "needs exactly 16 outputs", outputs: 40, price: 15n * EUSD + 1n, mixins: 300 },
    { name: "leaves only the merge's fee", outputs: 16, price: 16n * EUSD - OTHER_FEE, mixins: 300 },
    { name: "needs all rings of a small ledger", outputs: 12, price: 6n * EUSD, mixins: 60 },
  ])("prepares a swap whose price $name", async ({ outputs, price, mixins }) => {
    const ledger = ledgerOfStrangers(mixins);
    const maker = await openFunded(ledger, [5n * MOB]);
    const offer = await maker.swaps.offer(MOB, { value: price, tokenId: 1n });
    // The taker's outputs come later, so that the offer's ring cannot start with one of them (`ring-ties.ts`).
    const taker = await openFunded(ledger, Array<bigint>(outputs).fill(EUSD), 1n);
    await mergeAndRetry(taker, () => taker.swaps.accept(offer));
  });

  test("prepares a payment with a fee above the minimum", async () => {
    const wallet = await openFunded(ledgerOfStrangers(), Array<bigint>(12).fill(MOB));
    await mergeAndRetry(wallet, () =>
      wallet.pay({ to: stranger, amount: 6n * MOB - FEE }, { fee: 2n * FEE }),
    );
  });

  test("includes a payment's fee if `outputs` leaves no input for it", async () => {
    const wallet = await openFunded(ledgerOfStrangers(), Array<bigint>(12).fill(MOB));
    expect(await wallet.merge({ amount: 6n * MOB, outputs: 6 }).next()).toMatchObject({ done: false });
    expect(await wallet.merge({ amount: 5n * MOB, outputs: 5 }).next()).toMatchObject({ done: true });
  });

  const account = { rootEntropy: new Uint8Array(32).fill(1) };
  function openWorker(ledger: MemoryLedger) {
    const { port1, port2 } = new MessageChannel();
    serveWallets({ network: ledger }, port2);
    port2.start();
    onTestFinished(() => port1.close());
    return openInWorker({ account, network: mainnet, worker: port1 });
  }

  test.each([
    { kind: "direct", open: (network: MemoryLedger) => openWallet({ account, network }) },
    { kind: "worker", open: openWorker },
    { kind: "React Native", open: (ledger: MemoryLedger) => new SimulatedPhone(ledger).open({ account }) },
  ])("prepares a $kind wallet's offer of all that remains after the merge", async ({ open }) => {
    const ledger = ledgerOfStrangers();
    ledger.fund(AccountKey.fromRootEntropy(account.rootEntropy).defaultSubaddress, [MOB, MOB]);
    await using wallet = await open(ledger);
    await mergeAndRetry(wallet, () => wallet.swaps.offer(2n * MOB - FEE, "1 eUSD"));
  });
});

describe("a shortfall", () => {
  test("names the offer that holds the funds, in every call, until the offer is cancelled", async () => {
    const ledger = ledgerOfStrangers();
    const wallet = await openFunded(ledger, [100n * MOB]);
    const other = await openFunded(ledger, [50n * EUSD], 1n);
    const offer = await wallet.swaps.offer("1 MOB", "3 eUSD");
    const counter = await other.swaps.offer("1 eUSD", "2 MOB");
    const payee = { to: stranger, amount: "2 MOB" };
    for (const call of [
      () => wallet.pay(payee),
      () => wallet.pay(payee, { idempotencyKey: "order" }),
      () => wallet.quote(payee),
      () => wallet.prepare(payee),
      () => wallet.prepareUnsigned(payee),
      () => wallet.sweep(stranger),
      () => wallet.merge({ amount: "2 MOB" }).next(),
      () => wallet.gifts.create("2 MOB"),
      () => wallet.swaps.offer("2 MOB", "3 eUSD"),
      () => wallet.swaps.accept(counter),
    ]) {
      expect(await failureOf(call())).toMatchObject({
        code: "InsufficientFunds",
        message: expect.stringMatching(
          /open offer of 1 MOB for 3 eUSD has reserved 100 MOB; cancel it.*at block \d+$/,
        ),
        data: { available: 0n, reserved: 100n * MOB, offered: 100n * MOB },
      });
    }
    await (await wallet.swaps.cancel(offer)).confirmed(QUICKLY);
    await wallet.pay(payee);
  });

  test("does not name an offer whose funds would not be enough", async () => {
    const wallet = await openFunded(ledgerOfStrangers(), [5n * MOB, 10n * MOB]);
    await wallet.swaps.offer("1 MOB", "3 eUSD");
    const readReserved = async (call: Promise<unknown>) => (await failureOf(call)).data.reserved;
    expect(await readReserved(wallet.quote({ to: stranger, amount: 15n * MOB - FEE }))).toBe(5n * MOB);
    expect(await readReserved(wallet.quote({ to: stranger, amount: 15n * MOB - FEE + 1n }))).toBeUndefined();
    expect(await readReserved(wallet.sweep(stranger, { reserve: 12n * MOB }))).toBe(5n * MOB);
    expect(await readReserved(wallet.sweep(stranger, { reserve: 16n * MOB }))).toBeUndefined();
  });

  test("names the largest offer, and only if pending payments hold too little", async () => {
    const ledger = ledgerOfStrangers();
    const wallet = await openFunded(ledger, [2n * MOB, 5n * MOB, 10n * MOB]);
    await wallet.swaps.offer("2 MOB", "1 eUSD");
    await wallet.swaps.offer("4 MOB", "3 eUSD");
    ledger.fate = "forgotten";
    await wallet.pay({ to: stranger, amount: MOB });
    const quote = (amount: bigint) => failureOf(wallet.quote({ to: stranger, amount }));
    const { data } = await quote(10n * MOB - FEE);
    expect([data.reserved, data.offered]).toEqual([10n * MOB, undefined]);
    expect(await quote(16n * MOB)).toMatchObject({
      message: expect.stringContaining(
        "4 MOB for 3 eUSD has reserved 5 MOB, and other offers have reserved 2 MOB",
      ),
      data: { reserved: 17n * MOB, offered: 7n * MOB },
    });
  });

  test("does not advise cancelling an offer whose cancellation is pending", async () => {
    const ledger = ledgerOfStrangers();
    const wallet = await openFunded(ledger, [5n * MOB]);
    const offer = await wallet.swaps.offer("1 MOB", "3 eUSD");
    ledger.fate = "forgotten";
    await wallet.swaps.cancel(offer);
    const { data } = await failureOf(wallet.quote({ to: stranger, amount: MOB }));
    expect([data.reserved, data.offered]).toEqual([5n * MOB, undefined]);
  });

  test("does not blame an offer if a swap's proceeds are less than its fee", async () => {
    const ledger = ledgerOfStrangers();
    const wallet = await openFunded(ledger, [5n * MOB, 10n * MOB]);
    const other = await openFunded(ledger, [EUSD], 1n);
    await wallet.swaps.offer("1 MOB", "3 eUSD");
    const tiny = await other.swaps.offer({ value: 1n, tokenId: 1n }, "1 MOB");
    const { code, data } = await failureOf(wallet.swaps.accept(tiny));
    expect([code, data.offered]).toEqual(["InsufficientFunds", undefined]);
  });
});
