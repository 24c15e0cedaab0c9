import { AccountKey } from "@mobilecoin-ts/account";
import { bytesToHex } from "@mobilecoin-ts/crypto";
import { keyImagesOf } from "@mobilecoin-ts/transaction";
import { beforeEach, describe, expect, test, vi } from "vitest";
import { SdkError } from "../error.ts";
import type { LedgerAccess } from "../network/ledger-access.ts";
import { createIdempotencyKey } from "../payments/model/random-key.ts";
import { MemoryLedger } from "../testing/memory-ledger.ts";
import { listTransactions, readSigned } from "../testing/people.ts";
import { openWallet } from "./open-wallet.ts";
import type { OpenWallet } from "./opened-wallet.ts";

const MOB = 10n ** 12n;
const alice = AccountKey.random();
const bob = AccountKey.random();
const stranger = AccountKey.random().defaultSubaddress;
const payment = { to: bob.defaultSubaddress, amount: MOB };
const quickly = { pollInterval: 1, resubmitInterval: 5 };

let ledger: MemoryLedger;
let wallet: OpenWallet;

beforeEach(async () => {
  ledger = new MemoryLedger();
  ledger.fund(stranger, Array<bigint>(60).fill(1n));
  ledger.fund(alice.defaultSubaddress, [3n * MOB, 3n * MOB]);
  wallet = await openWallet({ account: alice, network: ledger });
  return () => wallet.close();
});

const inputsOf = (index: number) => keyImagesOf(ledger.proposed[index]!.signature).map(bytesToHex);

async function paidToBob(): Promise<bigint[]> {
  await using payee = await openWallet({ account: bob, network: ledger });
  await payee.sync();
  return payee.snapshot.outputs.map(({ amount }) => amount.value);
}

describe("a payment", () => {
  test("is confirmed by its own output, not by another payment that spent its input", async () => {
    await using other = await openWallet({ account: alice, network: ledger });
    const [first, second] = [
      await wallet.prepare(payment),
      await other.prepare({ ...payment, amount: 2n * MOB }),
    ];
    // Both are accepted, but only one can be included in a block.
    ledger.fates.push("forgotten");
    const submitted = await wallet.submit(first);
    expect(await (await other.submit(second)).confirmed()).toBe(2n);
    const lost = { code: "SpentByAnotherPayment", retryable: true };
    await expect(submitted.confirmed()).rejects.toMatchObject(lost);
    await expect(wallet.submit(first)).rejects.toMatchObject(lost);
    expect(await paidToBob()).toEqual([2n * MOB]);
  });

  test.each([
    ["the response is lost", "answerLost"],
    ["the request is lost", "neverHeard"],
  ] as const)("is made once if %s", async (_, outcome) => {
    const reasons: unknown[] = [];
    ledger.fates.push(outcome);
    const sent = await wallet.pay(payment, { ...quickly, onRetry: (reason) => reasons.push(reason) });
    expect(await sent.confirmed()).toBe(2n);
    expect(reasons).toEqual([expect.objectContaining({ message: "the connection was lost" })]);
    expect(listTransactions(ledger)).toHaveLength(1);
    expect(await paidToBob()).toEqual([MOB]);
  });

  test("is proposed again if its node drops it, and is made once if it is submitted twice", async () => {
    ledger.fates.push("forgotten", "neverHeard", "forgotten");
    const prepared = await wallet.prepare(payment);
    const [one, other] = await Promise.all([
      wallet.submit(prepared, quickly),
      wallet.submit(prepared, quickly),
    ]);
    expect(await Promise.all([one.confirmed(quickly), other.confirmed(quickly)])).toEqual([2n, 2n]);
    expect(await (await wallet.submit(prepared)).confirmed()).toBe(2n);
    expect(ledger.proposed).toHaveLength(4);
    // The same holds for another process that resumes the payment.
    await using restarted = await openWallet({ account: alice, network: ledger });
    const { tx } = await readSigned(wallet, prepared);
    const adopted = await restarted.adopt(prepared.id, tx, { isSent: false });
    expect(await (await restarted.submit(adopted)).confirmed()).toBe(2n);
  });

  test("fails immediately and can be retried if it reached no node", async () => {
    const unreachable = new SdkError("NodeUnavailable", "down", { retryable: true, data: { taken: "no" } });
    const down: LedgerAccess = {
      isDevnet: true,
      networkState: () => ledger.networkState(),
      blocks: (from, to) => ledger.blocks(from, to),
      provenTxOuts: (indices) => ledger.provenTxOuts(indices),
      propose: async () => {
        throw unreachable;
      },
    };
    await using offline = await openWallet({ account: alice, network: down });
    await expect(offline.pay({ ...payment, amount: 5n * MOB })).rejects.toMatchObject({
      code: "NodeUnavailable",
      retryable: true,
      data: { taken: "no", outcome: "unpaid" },
    });
    await expect(offline.prepare({ ...payment, amount: 5n * MOB })).resolves.toBeDefined();
    const stop = new AbortController();
    down.propose = async () => {
      stop.abort(new Error("enough"));
      throw unreachable;
    };
    await expect(offline.pay(payment, { signal: stop.signal })).rejects.toThrow("enough");
  });

  test("keeps its inputs reserved while its outcome is unknown", async () => {
    ledger.fate = "neverHeard";
    const stop = new AbortController();
    const onRetry = () => stop.abort(new Error("enough"));
    const options = { ...quickly, signal: stop.signal, onRetry };
    await expect(wallet.pay({ ...payment, amount: 4n * MOB }, options)).rejects.toThrow("enough");
    await expect(wallet.prepare(payment)).rejects.toMatchObject({ code: "InsufficientFunds" });
    for (let block = 0; block < 50; block++) ledger.append([]);
    await expect(wallet.prepare(payment)).resolves.toBeDefined();
  });

  test("is not reported as failed if the ledger is unreadable", async () => {
    ledger.fates.push("answerLost");
    const closed = new SdkError("NodeUnavailable", "closed");
    const { networkState } = ledger;
    ledger.networkState = async function () {
      if (this.proposed.length > 0) throw closed;
      return networkState.call(this);
    };
    const unknown = { code: "OutcomeUnknown", retryable: false, cause: closed };
    await expect(wallet.pay(payment, quickly)).rejects.toMatchObject(unknown);
  });

  test("is rebuilt from the same inputs with the network's new fee, and made once", async () => {
    const raised = new Map([[0n, 10n ** 9n]]);
    const prepared = await wallet.prepare(payment);
    const { propose } = ledger;
    ledger.propose = function (tx) {
      this.minimumFees = raised;
      return propose.call(this, tx);
    };
    await expect(wallet.submit(prepared)).rejects.toMatchObject({
      code: "Rejected",
      data: { result: "TxFeeError" },
    });
    ledger.minimumFees = new Map([[0n, 1n]]);
    const sent = await wallet.pay(payment, { idempotencyKey: createIdempotencyKey() });
    expect(sent.fee).toBe(10n ** 9n);
    expect(await sent.confirmed()).toBe(2n);
    expect(inputsOf(2)).toEqual(inputsOf(1));
    await expect(wallet.pay({ ...payment, amount: 1n }, { fee: 5n })).rejects.toMatchObject({
      data: { result: "TxFeeError" },
    });
  });

  test("is rebuilt after a lost response so that only one of its transactions can land", async () => {
    ledger.fates.push("neverHeard");
    const onRetry = () => {
      ledger.minimumFees = new Map([[0n, 10n ** 9n]]);
    };
    const sent = await wallet.pay(payment, { ...quickly, onRetry });
    expect(sent.fee).toBe(10n ** 9n);
    expect(inputsOf(2)).toEqual(inputsOf(0));
    expect(await sent.confirmed()).toBe(2n);
  });

  test("selects other inputs if another device spends them first, and reports the transaction that landed", async () => {
    await using other = await openWallet({ account: alice, network: ledger });
    ledger.fates.push("forgotten");
    const sent = await wallet.pay(payment, { idempotencyKey: createIdempotencyKey() });
    const forgotten = sent.txHash;
    await (await other.pay(payment)).confirmed();
    expect(await sent.confirmed(quickly)).toBe(3n);
    expect(sent.txHash).not.toEqual(forgotten);
    expect(await paidToBob()).toEqual([MOB, MOB]);
    await using payee = await openWallet({ account: bob, network: ledger });
    await payee.sync();
    const [paid] = await sent.outputs();
    expect(payee.snapshot.outputs[1]!.txOut.publicKey).toEqual(paid!.publicKey);
  });

  test("waits for the change of other payments, but only if that would cover it", async () => {
    const payments = [-1n, 0n, 1n].map((extra) =>
      wallet.pay({ ...payment, amount: 18n * 10n ** 11n + extra }, quickly),
    );
    await expect(wallet.pay({ ...payment, amount: 6n * MOB })).rejects.toMatchObject({
      code: "InsufficientFunds",
    });
    const blocks = await Promise.all(payments.map(async (sent) => (await sent).confirmed()));
    expect(new Set(blocks).size).toBe(3);
    expect(wallet.snapshot.balance().total).toBe(6n * MOB - 3n * (18n * 10n ** 11n + 400_000_000n));
  });
});

describe("a payment without a key", () => {
  test("is confirmed if a node rejects it long after it has landed", async () => {
    const sent = await wallet.pay(payment, { resubmitInterval: 0 });
    for (let block = 0; block < 50; block++) ledger.append([]);
    expect(await sent.confirmed(quickly)).toBe(2n);
    await using other = await openWallet({ account: alice, network: ledger });
    const adopted = await other.adopt(sent.id, (await readSigned(wallet, sent)).tx, { isSent: false });
    expect(await (await other.submit(adopted)).confirmed()).toBe(2n);
  });

  test("does not invite a retry if a node forwards it and reports a transient error", async () => {
    const { propose } = ledger;
    ledger.propose = async (tx) => {
      ledger.propose = propose;
      await ledger.propose(tx);
      return { accepted: false, result: "LedgerTxOutIndexOutOfBounds", message: "behind" };
    };
    ledger.fates.push("forgotten");
    expect(await (await wallet.pay(payment, quickly)).confirmed()).toBe(2n);
    expect(await paidToBob()).toEqual([MOB]);
  });
});

describe("a rejected payment without a key", () => {
  const unreachable = new SdkError("NodeUnavailable", "down", { retryable: true, data: { taken: "no" } });
  const raisedFees = new Map([[0n, 10n ** 9n]]);

  test("does not invite a retry if the node forwards it and then becomes unreachable", async () => {
    vi.spyOn(ledger, "propose").mockImplementationOnce(async (tx) => {
      await ledger.propose(tx);
      vi.spyOn(ledger, "networkState").mockRejectedValueOnce(unreachable).mockRejectedValueOnce(unreachable);
      return { accepted: false, result: "TxFeeError", message: "too low" };
    });
    expect(await (await wallet.pay(payment, quickly)).confirmed(quickly)).toBe(2n);
    expect(await paidToBob()).toEqual([MOB]);
  });

  test("does not invite a retry if its replacement reaches no node", async () => {
    vi.spyOn(ledger, "propose")
      .mockImplementationOnce(async () => {
        ledger.minimumFees = raisedFees;
        return { accepted: false, result: "TxFeeError", message: "too low" };
      })
      .mockRejectedValueOnce(unreachable);
    expect(await (await wallet.pay(payment, quickly)).confirmed(quickly)).toBe(2n);
  });

  test("fails and releases its inputs if it cannot afford a new fee", async () => {
    const mismatch = { accepted: false, result: "FeeMapDigestMismatch", message: "new fees" } as const;
    vi.spyOn(ledger, "propose").mockImplementationOnce(async () => {
      ledger.minimumFees = raisedFees;
      return mismatch;
    });
    const everything = { ...payment, amount: 6n * MOB - 400_000_000n };
    await expect(wallet.pay(everything, quickly)).rejects.toMatchObject({
      code: "OutcomeUnknown",
      cause: { code: "InsufficientFunds" },
    });
    expect(await (await wallet.pay(payment, quickly)).confirmed(quickly)).toBe(2n);
  });

  test("is rebuilt after a long outage", async () => {
    ledger.fates.push("forgotten");
    const sent = await wallet.pay(payment, quickly);
    ledger.minimumFees = raisedFees;
    const rings = vi.spyOn(ledger, "provenTxOuts");
    for (let failure = 0; failure < 12; failure++) rings.mockRejectedValueOnce(unreachable);
    expect(await sent.confirmed(quickly)).toBe(2n);
  });
});

test("submitting the result of pay finds the transaction that replaced it", async () => {
  ledger.fates.push("forgotten");
  const sent = await wallet.pay(payment, quickly);
  const original = (await wallet.payment(sent.id))!;
  ledger.minimumFees = new Map([[0n, 10n ** 9n]]);
  await sent.confirmed(quickly);
  expect(await (await wallet.submit(original, quickly)).confirmed(quickly)).toBe(2n);
  expect(await paidToBob()).toEqual([MOB]);
});
