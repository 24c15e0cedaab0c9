import { AccountKey } from "@mobilecoin-ts/account";
import { systemRandom } from "@mobilecoin-ts/curve";
import { SdkError } from "@mobilecoin-ts/sdk";
import type { MemoryLedger } from "@mobilecoin-ts/sdk/testing";
import type { Tx } from "@mobilecoin-ts/transaction";
import { LocalRingSigner, signUnsignedTx } from "@mobilecoin-ts/transaction/offline";
import { beforeEach, describe, expect, onTestFinished, test, vi } from "vitest";
import type { ServiceOrder } from "../../model/engine.ts";
import {
  createLocalBareSigner,
  FEE,
  ledgerOfStrangers,
  MOB,
  synced,
  testEngine,
} from "../../testing/test-engine.ts";
import { ManagedAccount } from "../accounts/managed-account.ts";
import { submitTransaction } from "./submit-transaction.ts";

const accountKey = AccountKey.random();
const mob = (value: bigint) => ({ value, tokenId: 0n });
const payees = [{ to: AccountKey.random().defaultSubaddress, amount: mob(MOB) }];
const withdrawal = { payees, idempotencyKey: "withdrawal 7" };
const otherMemo = { memo: { kind: "history", paymentRequestId: 42n } } as const;

let network: MemoryLedger;

beforeEach(() => {
  network = ledgerOfStrangers();
  network.fund(accountKey.defaultSubaddress, [100n * MOB]);
});

async function openService() {
  const engine = await testEngine({ network, signerFor: createLocalBareSigner });
  onTestFinished(() => engine.close());
  const account = await engine.importAccount({ accountKey });
  await synced(engine, network);
  return {
    engine,
    account,
    async build(options: Partial<ServiceOrder> = {}) {
      const { tx, outputs, log } = await account.build({ ...withdrawal, ...options });
      return { tx: tx!, payees: outputs, id: log.id };
    },
    paid: (id: string) =>
      expect.poll(async () => (await engine.reads.transactionLog(id)).status).toBe("succeeded"),
  };
}

describe("a submitted transaction", () => {
  test.each([
    ["as it was built", (tx: Tx) => tx],
    ["without its fee map digest", (tx: Tx) => ({ ...tx, feeMapDigest: new Uint8Array(0) })],
  ])("is sent %s, even if the payment was rebuilt with a lower fee", async (_, convert) => {
    const { engine, build, paid } = await openService();
    const reviewed = await build({ fee: mob(2n * FEE) });
    await build({ fee: mob(FEE) });
    const submission = { ...reviewed, tx: convert(reviewed.tx) };
    expect(await submitTransaction(engine, submission)).toMatchObject({ idempotencyKey: "withdrawal 7" });
    await paid(reviewed.id);
    expect(await submitTransaction(engine, submission)).toMatchObject({ status: "succeeded" });
    expect(network.proposed).toEqual([reviewed.tx]);
  });

  test("is not replaced by a stored build if the journal lacks it", async () => {
    const [original, restored] = [await openService(), await openService()];
    await restored.build();
    const lost = await original.build({ fee: mob(2n * FEE) });
    await submitTransaction(restored.engine, { ...lost, idempotencyKey: "withdrawal 7" });
    await restored.paid(lost.id);
    expect(network.proposed).toEqual([lost.tx]);
  });

  test("is accepted only with its own key if the journal lacks its payment", async () => {
    const [original, restored] = [await openService(), await openService()];
    const lost = await original.build();
    await submitTransaction(original.engine, lost);
    await synced(restored.engine, network);
    const submit = (idempotencyKey: string) =>
      submitTransaction(restored.engine, { ...lost, idempotencyKey });
    await expect(submit("withdrawal 8")).rejects.toThrow("not built with this idempotency_key");
    expect(await submit("withdrawal 7")).toMatchObject({ status: "succeeded" });
  });

  test("gets no log of its own if it is a lost build, with other memos, of a paid payment", async () => {
    const [original, restored] = [await openService(), await openService()];
    const lost = await original.build(otherMemo);
    await restored.paid((await restored.account.pay(withdrawal)).id);
    await expect(submitTransaction(restored.engine, lost)).rejects.toThrow("an unknown build");
    expect(await restored.engine.reads.findTransactionLog(lost.id)).toBeUndefined();
  });

  test("is rejected while another build of its payment is pending", async () => {
    const { engine, build } = await openService();
    const [older, newer] = [await build(), await build(otherMemo)];
    network.fate = "forgotten";
    await submitTransaction(engine, newer);
    await expect(submitTransaction(engine, older)).rejects.toMatchObject({ data: { outcome: "unknown" } });
    expect(network.proposed).not.toContainEqual(older.tx);
  });

  test.each(["the same", "a restored"])(
    "is rejected if it has expired, and %s service has its retry",
    async (kind) => {
      const original = await openService();
      const { engine, paid } = kind === "the same" ? original : await openService();
      network.fate = "forgotten";
      const expired = await original.build({ tombstoneBlock: engine.heights.network + 1n });
      await submitTransaction(engine, expired);
      network.append([]);
      for (const each of [engine, original.engine]) await synced(each, network);
      const retry = await original.build();
      await submitTransaction(engine, retry);
      const rejection = { code: "TransactionSuperseded", data: { outcome: "unknown" } };
      await expect(submitTransaction(engine, expired)).rejects.toMatchObject(rejection);
      network.fate = "appended";
      await network.propose(retry.tx);
      await paid(retry.id);
      await expect(submitTransaction(engine, expired)).rejects.toMatchObject(rejection);
      expect(await submitTransaction(engine, retry)).toMatchObject({ status: "succeeded" });
    },
  );

  test("is authorized with its own fee", async () => {
    const { account, build } = await openService();
    const { id, tx } = await build({ fee: mob(40n * MOB) });
    await build({ fee: mob(FEE) });
    const authorize = vi.fn().mockRejectedValue(new Error("over the limit"));
    await expect(account.submit(id, { tx, authorize })).rejects.toThrow("over the limit");
    expect(authorize).toHaveBeenCalledWith({ payees, fee: mob(40n * MOB) });
    expect(network.proposed).toEqual([]);
  });

  test("may be the signed form of an earlier signing request", async () => {
    network.fund(accountKey.defaultSubaddress, [50n * MOB]);
    const { engine, account, paid } = await openService();
    const [first, second] = await Array.fromAsync(engine.reads.txos(account.id));
    const { unsigned, log } = await account.build({ ...withdrawal, isUnsigned: true, inputs: [first!.id] });
    await account.build({ ...withdrawal, isUnsigned: true, inputs: [second!.id] });
    const tx = signUnsignedTx(unsigned!, { signer: new LocalRingSigner(accountKey), random: systemRandom });
    await submitTransaction(engine, { tx, payees: [] });
    await paid(log.id);
    expect(network.proposed.map(({ prefix }) => prefix)).toEqual([tx.prefix]);
  });

  test("can be submitted again if its log was stored but its payment was not", async () => {
    const [builder, { engine, account, paid }] = [await openService(), await openService()];
    const built = await builder.build();
    if (!(account instanceof ManagedAccount)) throw new TypeError("expected the engine's own account");
    vi.spyOn(account.opened.wallet, "adopt").mockRejectedValueOnce(new Error("killed"));
    await expect(submitTransaction(engine, built)).rejects.toThrow("killed");
    await submitTransaction(engine, built);
    await paid(built.id);
  });

  test("can be built again after the network's fee has risen", async () => {
    const { engine, build, paid } = await openService();
    network.fates.push("forgotten");
    await submitTransaction(engine, await build());
    network.minimumFees = new Map([[0n, 2n * FEE]]);
    const rebuilt = await build();
    expect(rebuilt.tx.prefix.fee).toBe(2n * FEE);
    await submitTransaction(engine, rebuilt);
    await paid(rebuilt.id);
  });
});

test.each(["pay", "build"] as const)(
  "a payment does not fail while a call to %s may retry it",
  async (call) => {
    const { engine, account, build } = await openService();
    const { id } = await build({ tombstoneBlock: engine.heights.network + 1n });
    const events: string[] = [];
    engine.watch((event) => event.type === "transactionLog" && events.push(event.log.status));
    const gate = Promise.withResolvers<void>();
    const authorize = vi.fn(() => gate.promise);
    const retry = account[call]({ ...withdrawal, ...otherMemo, authorize });
    await expect.poll(() => authorize).toHaveBeenCalled();
    network.append([]);
    await expect.poll(() => events).not.toEqual([]);
    expect(events).not.toContain("failed");
    expect((await engine.reads.transactionLog(id)).status).toBe("pending");
    expect(await Array.fromAsync(engine.reads.transactionLogs({ status: "failed" }))).toEqual([]);
    gate.reject(new Error("over the limit"));
    await expect(retry).rejects.toThrow("over the limit");
    expect((await engine.reads.transactionLog(id)).status).toBe("failed");
    await expect.poll(() => events.at(-1)).toBe("failed");
  },
);

describe("an error warns that the outcome is unknown", () => {
  const warning = {
    message: expect.stringContaining("do not send a new payment"),
    data: { outcome: "unknown" },
  };

  test("after a node's rejection, and names the key of a request that had none", async () => {
    const { engine, account } = await openService();
    network.fate = "rejected";
    const error = await account.pay({ payees }).catch((reason: unknown) => reason);
    const [log] = await Array.fromAsync(engine.reads.transactionLogs());
    expect(log?.status).toBe("signed");
    expect(error).toMatchObject({ ...warning, code: "Rejected", retryable: false });
    expect(error).toMatchObject({ data: { transactionLogId: log?.id, idempotencyKey: log?.idempotencyKey } });
    await expect(account.submit(log!.id)).rejects.toMatchObject(warning);
  });

  test("after a timeout", async () => {
    const { account } = await openService();
    const controller = new AbortController();
    vi.spyOn(network, "propose").mockImplementation(async () => {
      controller.abort();
      throw new Error("the connection was lost");
    });
    const paying = account.pay(withdrawal, { signal: controller.signal });
    await expect(paying).rejects.toMatchObject({ ...warning, code: "OutcomeUnknown" });
  });

  test("for a relayed transaction, unless no node was reached", async () => {
    const built = await (await openService()).build();
    await using relay = await testEngine({ network, signerFor: createLocalBareSigner });
    network.fates.push("rejected");
    await expect(submitTransaction(relay, built)).rejects.toMatchObject({ ...warning, code: "Rejected" });

    const unreached = new SdkError("NodeUnavailable", "no node", { data: { taken: "no" }, retryable: true });
    const propose = vi.spyOn(network, "propose").mockRejectedValue(unreached);
    await expect(submitTransaction(relay, built)).rejects.toBe(unreached);
    propose.mockRejectedValueOnce(new Error("the connection was lost"));
    await expect(submitTransaction(relay, built)).rejects.toMatchObject({
      data: { outcome: "unknown", taken: "unknown" },
    });
  });

  test("only if something was sent", async () => {
    const { account } = await openService();
    const paying = account.pay({ payees: [{ ...payees[0]!, amount: mob(200n * MOB) }] });
    await expect(paying).rejects.toMatchObject({ code: "InsufficientFunds", data: { outcome: "unpaid" } });
  });
});
