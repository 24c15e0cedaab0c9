import { Code, ConnectError } from "@connectrpc/connect";
import { AccountKey, publicAddressToApi } from "@mobilecoin-ts/account";
import { openWallet, SdkError } from "@mobilecoin-ts/sdk";
import type { MemoryLedger } from "@mobilecoin-ts/sdk/testing";
import { type SubmitTxResponse, TxStatus } from "@mobilecoin-ts/wire/gen/mobilecoind_api_pb";
import { beforeEach, expect, onTestFinished, test, vi } from "vitest";
import type { Connection } from "../../../storage/database/program.ts";
import { memoryDatabase } from "../../../testing/test-database.ts";
import { ledgerOfStrangers, MOB, synced, testEngine } from "../../../testing/test-engine.ts";
import { accountKeyToApi } from "../../shared/proposals/api-messages.ts";
import { Mobilecoind } from "../mobilecoind.ts";

type Receipts = Pick<SubmitTxResponse, "senderTxReceipt" | "receiverTxReceiptList">;

const exchange = AccountKey.random();
const outlay = { value: 10n * MOB, receiver: publicAddressToApi(AccountKey.random().defaultSubaddress) };
const VERIFIED = [TxStatus.Verified, TxStatus.Verified];
const UNKNOWN = [TxStatus.Unknown, TxStatus.Unknown];

let network: MemoryLedger;

beforeEach(() => {
  network = ledgerOfStrangers();
  network.fund(exchange.defaultSubaddress, [100n * MOB, 100n * MOB]);
});

async function openService(database: Connection = memoryDatabase()) {
  const engine = await testEngine({ network, database });
  onTestFinished(() => engine.close());
  const { client } = new Mobilecoind({ engine, chainId: "local" });
  const { monitorId } = await client.addMonitor({
    accountKey: accountKeyToApi(exchange),
    numSubaddresses: 2n,
  });
  await synced(engine, network);
  /** Returns the statuses that the sender and the receiver see. */
  const statuses = async ({ senderTxReceipt, receiverTxReceiptList }: Receipts) => [
    (await client.getTxStatusAsSender({ senderTxReceipt: senderTxReceipt!, receiverTxReceiptList })).status,
    (await client.getTxStatusAsReceiver({ receipt: receiverTxReceiptList[0]! })).status,
  ];
  return {
    engine,
    client,
    statuses,
    order: { senderMonitorId: monitorId, outlayList: [outlay] },
    utxos: async () => (await client.getAllUnspentTxOut({ monitorId })).outputList,
    reaches: (receipts: Receipts, expected: readonly TxStatus[]) =>
      expect.poll(() => statuses(receipts)).toEqual(expected),
  };
}

/** Spends an output from another wallet of the account, while the node loses the service's transactions. */
async function spendElsewhere(publicKey: Uint8Array): Promise<void> {
  await using wallet = await openWallet({ network, account: exchange });
  const payment = await wallet.prepare({ to: exchange.subaddress(1n), amount: MOB }, { inputs: [publicKey] });
  const built = await wallet.transaction(payment.id);
  network.fates.push("appended");
  if (built && "tx" in built) await network.propose(built.tx);
}

test("the receipt of a replaced transaction has the status of its payment, without a ledger lookup", async () => {
  const { engine, client, order, statuses, reaches } = await openService();
  network.fate = "forgotten";
  const sent = await client.sendPayment({ ...order, tombstone: 5n });
  const [first] = network.proposed;
  await spendElsewhere(sent.txProposal!.inputList[0]!.txOut!.publicKey!.data);
  const findRebuilt = () => network.proposed.slice(network.proposed.findIndex((tx) => tx !== first) + 1);
  await expect.poll(() => findRebuilt().at(-1)?.prefix.inputs).toBeDefined();
  const lookups = [vi.spyOn(engine.ledger, "blockOfTxOut"), vi.spyOn(engine.ledger, "spentIn")];
  expect(await statuses(sent)).toEqual(UNKNOWN);
  network.fates.push("appended");
  await network.propose(findRebuilt().at(-1)!);
  for (let block = 0; block < 3; block++) network.append([]);
  await synced(engine, network);
  await reaches(sent, VERIFIED);
  for (const lookup of lookups) expect(lookup).not.toHaveBeenCalled();

  await client.removeMonitor({ monitorId: order.senderMonitorId });
  expect(await statuses(sent)).toEqual(VERIFIED);
  await client.addMonitor({ accountKey: accountKeyToApi(exchange), numSubaddresses: 2n });
  await synced(engine, network);
  expect(await statuses(sent)).toEqual(VERIFIED);
});

test("a pending payment has no outcome while its account is removed, because an import resumes it", async () => {
  const { engine, client, order, statuses } = await openService();
  network.fate = "forgotten";
  const sent = await client.sendPayment(order);
  await engine.removeAccount(engine.accounts[0]!.id);
  await spendElsewhere(sent.txProposal!.inputList[0]!.txOut!.publicKey!.data);
  expect(await statuses(sent)).toEqual(UNKNOWN);
});

test("a transaction is sent although its tx_private_key has paid another amount", async () => {
  const { engine, client, order, utxos, statuses, reaches } = await openService();
  const txPrivateKey = new Uint8Array(32).fill(5);
  const [ten, twenty] = await Promise.all(
    (await utxos()).map(async (input, i) => {
      const outlayList = [{ ...outlay, value: BigInt(i + 1) * outlay.value, txPrivateKey }];
      return {
        txProposal: (await client.generateTx({ ...order, outlayList, inputList: [input] })).txProposal!,
      };
    }),
  );
  const paid = await client.submitTx(ten!);
  await reaches(paid, VERIFIED);
  await expect(client.submitTx(twenty!)).rejects.toThrow("do not pay it again");
  expect(network.proposed.at(-1)).not.toEqual(network.proposed[0]);
  expect(await Array.fromAsync(engine.reads.transactionLogs())).toHaveLength(2);
  expect(await statuses(paid)).toEqual(VERIFIED);
});

test("a failed payment has no outcome during a call with its tx_private_key", async () => {
  const { client, order, statuses, reaches } = await openService();
  const keyed = { ...order, outlayList: [{ ...outlay, txPrivateKey: new Uint8Array(32).fill(5) }] };
  network.fate = "forgotten";
  const sent = await client.sendPayment({ ...keyed, tombstone: 3n });
  network.append([]);
  const expired = [TxStatus.TombstoneBlockExceeded, TxStatus.TombstoneBlockExceeded];
  await reaches(sent, expired);
  const rings = Promise.withResolvers<never>();
  const query = vi.spyOn(network, "provenTxOuts").mockReturnValue(rings.promise);
  const retry = client.sendPayment(keyed);
  await expect.poll(() => query).toHaveBeenCalled();
  expect(await statuses(sent)).toEqual(UNKNOWN);
  rings.reject(new Error("the node is down"));
  await expect(retry).rejects.toThrow();
  expect(await statuses(sent)).toEqual(expired);
});

test("a transaction that lost its input fails, unless another one creates its output", async () => {
  const { client, order, utxos, statuses, reaches } = await openService();
  const [first, second] = await utxos();
  const outlayList = [{ ...outlay, txPrivateKey: new Uint8Array(32).fill(5) }];
  const submit = async (input: typeof first) => {
    const { txProposal } = await client.generateTx({ ...order, outlayList, inputList: [input!] });
    return client.submitTx({ txProposal: txProposal! });
  };
  network.fate = "forgotten";
  const sent = await submit(first);
  await spendElsewhere(first!.txOut!.publicKey!.data);
  await reaches(sent, [TxStatus.TransactionFailureKeyImageAlreadySpent, TxStatus.Unknown]);
  await submit(second);
  expect(await statuses(sent)).toEqual(UNKNOWN);
  network.fates.push("appended");
  await network.propose(network.proposed.at(-1)!);
  await reaches(sent, VERIFIED);
});

test("an expired payment fails, but not before a restored service has caught up", async () => {
  const database = memoryDatabase();
  const { engine, client, order, reaches } = await openService(database);
  network.fate = "forgotten";
  const sent = await client.sendPayment({ ...order, tombstone: 3n });
  network.append([]);
  const expired = [TxStatus.TombstoneBlockExceeded, TxStatus.TombstoneBlockExceeded];
  await reaches(sent, expired);
  await engine.close();

  network.append([]);
  const blocks = vi.spyOn(network, "blocks").mockImplementation(() => {
    throw new Error("the ledger is unreachable");
  });
  await using restored = await testEngine({ network, database });
  const request = {
    senderTxReceipt: sent.senderTxReceipt!,
    receiverTxReceiptList: sent.receiverTxReceiptList,
  };
  const daemon = new Mobilecoind({ engine: restored, chainId: "local" });
  const status = async () => (await daemon.client.getTxStatusAsSender(request)).status;
  expect(await status()).toBe(TxStatus.Unknown);
  blocks.mockRestore();
  await expect.poll(() => status()).toBe(TxStatus.TombstoneBlockExceeded);
});

test("any other receipt has the reference's status", async () => {
  const [payer, other] = [await openService(), await openService()];
  const sent = await payer.client.sendPayment(payer.order);
  await payer.reaches(sent, VERIFIED);
  await other.reaches(sent, VERIFIED);
  const { senderTxReceipt, receiverTxReceiptList } = sent;
  const [keyImage] = senderTxReceipt!.keyImageList;
  const altered = {
    senderTxReceipt: {
      ...senderTxReceipt!,
      keyImageList: [keyImage!, { ...keyImage!, data: new Uint8Array(32) }],
    },
    receiverTxReceiptList: [{ ...receiverTxReceiptList[0]!, txOutHash: new Uint8Array(32) }],
  };
  expect(await payer.statuses(altered)).toEqual([
    TxStatus.TransactionFailureKeyImageBlockMismatch,
    TxStatus.Unknown,
  ]);
});

test("a payment's error arrives before its deadline, and reports whether it was sent", async () => {
  const { client, order } = await openService();
  const large = { ...order, outlayList: [{ ...outlay, value: 150n * MOB }] };
  network.fate = "neverHeard";
  await expect(client.sendPayment(large, { timeoutMs: 5000 })).rejects.toMatchObject({
    code: Code.DeadlineExceeded,
    message: expect.stringContaining("do not send a new payment"),
  });
  // This payment waits for the change of the first.
  await expect(client.sendPayment(order, { timeoutMs: 2000 })).rejects.toMatchObject({
    code: Code.DeadlineExceeded,
    rawMessage: "no node accepted the payment before the deadline",
  });
});

test.each([0, 32])(
  "a payment with a %i-byte tx_private_key that reaches no node is unpaid",
  async (length) => {
    const { client, order } = await openService();
    const outlayList = [{ ...outlay, txPrivateKey: new Uint8Array(length).fill(7) }];
    const send = () =>
      client.sendPayment({ ...order, outlayList }).then(() => expect.unreachable(), ConnectError.from);
    const unreached = new SdkError("NodeUnavailable", "no node", { data: { taken: "no" } });
    const failing = vi.spyOn(network, "propose").mockRejectedValue(unreached);
    const unsent = await send();
    expect([unsent.rawMessage, unsent.metadata.get("payment-outcome")]).toEqual([
      "NodeUnavailable: no node",
      "unpaid",
    ]);
    failing.mockRestore();
    network.fate = "rejected";
    const { metadata } = await send();
    expect(metadata.get("payment-outcome")).toBe("unknown");
    expect(metadata.has("payment-idempotency-key")).toBe(length === 0);
  },
);
