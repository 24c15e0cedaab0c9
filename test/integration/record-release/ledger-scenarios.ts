/**
 * The operations whose on-chain bytes each release pins. They use only public interfaces, so they do not depend on how
 * payments are implemented. Recorded vectors refer to a scenario by name: add scenarios, but never change their inputs.
 */
import { mkdtempDisposableSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { AccountKey, burnAddress, encodePrintable, type PublicAddress } from "@mobilecoin-ts/account";
import { bytesToHex, hexToBytes } from "@mobilecoin-ts/crypto";
import { devnetAccount } from "@mobilecoin-ts/devnet/access";
import {
  memoryStore,
  type OpenWallet,
  openWallet,
  type Payee,
  type Payment,
  type PayOptions,
  SdkError,
  type TransactionSigner,
} from "@mobilecoin-ts/sdk";
import type { MemoryLedger } from "@mobilecoin-ts/sdk/testing";
import { blockVersion, createTxOut, fakeFogHint } from "@mobilecoin-ts/transaction";
import {
  deviceMemoMac,
  LocalRingSigner,
  signerAccountId,
  signUnsignedTx,
  syncTxos,
} from "@mobilecoin-ts/transaction/offline";
import { startWalletService } from "@mobilecoin-ts/wallet-service";
import { z } from "zod";
import { LATEST_EXPIRY, readUntil, runCommand, ServiceClient } from "./clients.ts";
import { loseFirstTransaction } from "./lossy-ledger.ts";

export interface Scenario {
  readonly blockVersion?: number;
  /** Adds the blocks that `run` needs, and returns its input. Only the recorder calls it. */
  readonly prepare?: (ledger: MemoryLedger) => Promise<string>;
  /** Performs an idempotent operation without any stored state, and returns its result. */
  readonly run: (ledger: MemoryLedger, input: string) => Promise<string>;
}

const createAccount = (seed: number) => AccountKey.fromRootEntropy(new Uint8Array(32).fill(seed));

/** The payer is the CLI's account `devnet-0`. */
export const ACCOUNTS = { payer: devnetAccount(0), ann: createAccount(1), ben: createAccount(2) } as const;

export const MOB = 10n ** 12n;

const { payer, ann, ben } = ACCOUNTS;
const QUICKLY = { pollInterval: 1 };
const TO_ANN = { to: ann.defaultSubaddress, amount: 3n * MOB };
const TO_BEN = { to: ben.subaddress(4n), amount: MOB };
const NAMED = { idempotencyKey: "order-1042 für Ann" };
const RANDOM = { idempotencyKey: "random_000102030405060708090a0b0c0d0e0f" };

/** A subaddress that no search reaches. Its eight bytes differ, so that any change of the layout is visible. */
const FAR = 0x0102_0304_0506_0708n;

const formatAddress = (address: PublicAddress) => encodePrintable({ kind: "publicAddress", address });
const [ANN, BEN] = [formatAddress(TO_ANN.to), formatAddress(TO_BEN.to)];

async function useWallet<T>(
  account: AccountKey,
  network: MemoryLedger,
  use: (wallet: OpenWallet) => Promise<T>,
) {
  await using wallet = await openWallet({ account, network });
  await wallet.sync();
  return await use(wallet);
}

async function confirm(pending: Promise<Payment>): Promise<string> {
  const payment = await pending;
  return `${payment.id}: block ${await payment.confirmed(QUICKLY)}`;
}

function pay(payees: Payee | readonly Payee[], options: PayOptions) {
  return (ledger: MemoryLedger) =>
    useWallet(payer, ledger, (wallet) => confirm(wallet.pay(payees, { ...options, ...QUICKLY })));
}

function payViewOnly(canAuthenticateMemos: boolean) {
  return async (network: MemoryLedger) => {
    const signer: TransactionSigner = {
      sign: async (unsigned) => signUnsignedTx(unsigned, { signer: new LocalRingSigner(payer) }),
      keyImages: async (txos) =>
        syncTxos(payer, { accountId: signerAccountId(payer.defaultSubaddress), txos }).txos.map(
          ({ keyImage }) => keyImage,
        ),
      ...(canAuthenticateMemos && { memoMac: async (memo) => deviceMemoMac(payer, memo) }),
    };
    await using wallet = await openWallet({ account: payer.viewAccountKey(), network, signer });
    return await confirm(wallet.pay(TO_ANN, { ...NAMED, ...QUICKLY }));
  };
}

/** Appends a third party's output with the public key of the payment's first lock. */
function takeFirstLock(ledger: MemoryLedger): Promise<string> {
  return useWallet(payer, ledger, async (wallet) => {
    await wallet.prepare(TO_ANN, NAMED);
    const payment = await wallet.payment(NAMED.idempotencyKey);
    const lock = payment?.transactionOutputs.find(({ role }) => role === "lock");
    if (lock === undefined) throw new Error("the prepared payment has no lock");
    const { txOut } = createTxOut({
      blockVersion: blockVersion(4),
      amount: { value: 1n, tokenId: 0n },
      recipient: AccountKey.random().defaultSubaddress,
      eFogHint: fakeFogHint(),
    });
    ledger.append([{ ...txOut, publicKey: lock.publicKey }]);
    return "";
  });
}

/** Cancels a payment unless the ledger already has its cancellation, and returns the result of retrying it elsewhere. */
function cancelPayment(options: PayOptions) {
  const describeRejection = (error: unknown) => {
    if (!(error instanceof SdkError && error.is("IdempotencyKeyReused"))) throw error;
    return `${error.code}: ${error.data.outcome}`;
  };
  return async (ledger: MemoryLedger) => {
    await using wallet = await openWallet({
      account: payer,
      network: loseFirstTransaction(ledger),
      store: memoryStore(),
    });
    const payment = await wallet.pay(TO_ANN, { ...options, ...QUICKLY }).catch(describeRejection);
    if (typeof payment === "string") return payment;
    await wallet.cancel(payment, QUICKLY);
    return await pay(TO_ANN, options)(ledger).catch(describeRejection);
  };
}

function createGift(options: { readonly idempotencyKey: string }) {
  return (ledger: MemoryLedger) =>
    useWallet(payer, ledger, async ({ gifts }) => {
      return (await gifts.create(2n * MOB, { ...options, ...QUICKLY, note: "Birthday" })).code;
    });
}

/** Offers 10 MOB for 5,000 units of token 1. Ann is funded afterwards, because releases up to 0.9 cannot spend a member of the offer's ring. */
function createOffer(ledger: MemoryLedger): Promise<string> {
  return useWallet(payer, ledger, async ({ swaps }) => {
    const want = { value: 5000n, tokenId: 1n };
    const { bytes } = await swaps.offer(10n * MOB, want, { partial: { minFill: MOB } });
    ledger.fund(ann.defaultSubaddress, [9000n], 1n);
    return bytesToHex(bytes);
  });
}

/** Runs `mobilecoin payout`, and returns the idempotency key and the status of each row. */
export async function payOut(ledger: MemoryLedger, lines: readonly string[]): Promise<string> {
  using directory = mkdtempDisposableSync(join(tmpdir(), "payout-"));
  const file = join(directory.path, "wages.csv");
  writeFileSync(file, lines.join("\n"));
  const words = ["payout", file, "--from", "devnet-0", "--run", "Wages-2027.03", "--token", "MOB", "--json"];
  const { rows } = z
    .object({ rows: z.array(z.object({ idempotencyKey: z.string(), status: z.string() })) })
    .parse(JSON.parse(await runCommand(words, { dataDir: directory.path, ledger })));
  return rows.map(({ idempotencyKey, status }) => `${idempotencyKey}: ${status}`).join(", ");
}

export const PAYOUT_LIST = ["id,address,amount", `W-07,${ANN},1.5`, `007,${BEN},2`] as const;

async function useService(
  accountKey: AccountKey,
  network: MemoryLedger,
  use: (client: ServiceClient, accountId: string) => Promise<string>,
): Promise<string> {
  using directory = mkdtempDisposableSync(join(tmpdir(), "service-"));
  const options = {
    folder: directory.path,
    passphrase: "released",
    scryptCostLog2: 4,
    port: 0,
    noApiKey: true,
  };
  // A move would append a block that is not part of the scenario.
  await using service = await startWalletService({ ...options, network, invoiceMoves: false });
  const { id } = await service.engine.importAccount({ accountKey });
  await readUntil(async () => service.engine.syncStatus.isSynced, Boolean);
  return await use(new ServiceClient(service.url), id);
}

export const SCENARIOS: Readonly<Record<string, Scenario>> = {
  "a payment with a named key": { run: pay(TO_ANN, NAMED) },
  "a payment with a random key": { run: pay(TO_ANN, RANDOM) },
  "a payment with a generated key": {
    run: pay(TO_ANN, { idempotencyKey: "generated-000102030405060708090a0b0c0d0e0f" }),
  },
  "a requested payment from another sender": {
    run: pay({ ...TO_ANN, paymentRequestId: 7n }, { ...NAMED, memos: { sender: 2n } }),
  },
  "a payment in another token": {
    prepare: async (ledger) => {
      ledger.fund(payer.defaultSubaddress, [9000n], 1n);
      return "";
    },
    run: pay({ to: TO_ANN.to, amount: 5000n, tokenId: 1n }, NAMED),
  },
  "a payment whose first lock is taken": { prepare: takeFirstLock, run: pay(TO_ANN, NAMED) },
  "a view-only payment": { run: payViewOnly(true) },
  "a view-only payment without sender memos": { run: payViewOnly(false) },
  "a batch with a repeated payee": { run: pay([TO_BEN, TO_ANN, TO_BEN], NAMED) },
  "a batch in the other order": { run: pay([TO_ANN, TO_BEN], NAMED) },
  "a batch at block version 0": { blockVersion: 0, run: pay([TO_BEN, TO_ANN], NAMED) },
  "a batch without room for a lock": { run: pay(Array<Payee>(15).fill(TO_BEN), { ...NAMED, changeTo: FAR }) },
  "a burn": {
    run: pay(
      { to: burnAddress(), amount: MOB },
      { ...NAMED, memos: { redemption: new Uint8Array(64).fill(5) } },
    ),
  },
  "change to the last subaddress without an index": { run: pay(TO_ANN, { ...NAMED, changeTo: 99n }) },
  "change to the first subaddress with an index": { run: pay(TO_ANN, { ...NAMED, changeTo: 100n }) },
  "a change index in a destination memo": { run: pay(TO_ANN, { ...NAMED, changeTo: FAR }) },
  "a change index in an unused memo": { run: pay(TO_ANN, { ...NAMED, changeTo: FAR, memos: "none" }) },
  "a change index in a lock's destination memo": { run: pay(TO_ANN, { ...RANDOM, changeTo: FAR }) },
  "a change index in a lock's unused memo": { run: pay(TO_ANN, { ...RANDOM, changeTo: FAR, memos: "none" }) },
  "the first payment of a series": { run: pay(TO_ANN, { ...NAMED, series: "wages" }) },
  "the second payment of a series": {
    prepare: pay(TO_ANN, { ...NAMED, series: "wages" }),
    run: pay(TO_BEN, { ...RANDOM, series: "wages" }),
  },
  "a cancellation with a named key": { run: cancelPayment(NAMED) },
  "a cancellation with a random key": { run: cancelPayment(RANDOM) },
  "a gift with a named key": { run: createGift(NAMED) },
  "a gift with a random key": { run: createGift(RANDOM) },
  "a gift with a hashed key, found after a restore": {
    prepare: createGift(RANDOM),
    run: (ledger) =>
      useWallet(payer, ledger, async ({ gifts }) => (await gifts.list()).map(({ code }) => code).join()),
  },
  "a gift claim": {
    prepare: createGift(NAMED),
    run: (ledger, code) =>
      useWallet(ann, ledger, ({ gifts }) => confirm(gifts.claim(code, { note: "Thanks" }))),
  },
  "a gift claim to a subaddress": {
    prepare: createGift(RANDOM),
    run: (ledger, code) =>
      useWallet(ann, ledger, ({ gifts }) => confirm(gifts.claim(code, { subaddress: 5n }))),
  },
  "a gift cancellation": {
    prepare: createGift(NAMED),
    run: (ledger, code) => useWallet(payer, ledger, ({ gifts }) => confirm(gifts.cancel(code))),
  },
  "a swap": {
    prepare: createOffer,
    run: (ledger, offer) =>
      useWallet(ann, ledger, ({ swaps }) => confirm(swaps.accept(hexToBytes(offer), { fill: 4n * MOB }))),
  },
  "an offer cancellation": {
    prepare: createOffer,
    run: (ledger, offer) => useWallet(payer, ledger, ({ swaps }) => confirm(swaps.cancel(hexToBytes(offer)))),
  },
  "a CLI payment": {
    async run(ledger) {
      using directory = mkdtempDisposableSync(join(tmpdir(), "send-"));
      const words = [
        "send",
        "--from",
        "devnet-0",
        "--to",
        ANN,
        "--amount",
        "3",
        "--idempotency-key",
        "Order-7",
      ];
      await runCommand(words, { dataDir: directory.path, ledger });
      return "";
    },
  },
  "a payout with ids": { run: (ledger) => payOut(ledger, PAYOUT_LIST) },
  "a payout without ids": { run: (ledger) => payOut(ledger, ["address,amount", `${BEN},2`]) },
  "the rest of a payout": {
    prepare: (ledger) => payOut(ledger, PAYOUT_LIST.slice(0, 2)),
    run: (ledger) => payOut(ledger, PAYOUT_LIST),
  },
  "a wallet service payment": {
    run: (ledger) =>
      useService(payer, ledger, async (client, accountId) => {
        await client.pay({
          account_id: accountId,
          recipient_public_address: ANN,
          amount: { value: String(MOB), token_id: "0" },
          idempotency_key: "Withdrawal-7",
        });
        return "";
      }),
  },
  "an invoice and its payment": {
    run: (ledger) =>
      useService(ann, ledger, async (client, accountId) => {
        const { id, payment_request } = await client.createInvoice({
          account_id: accountId,
          idempotency_key: NAMED.idempotencyKey,
          amount: { value: String(MOB), token_id: "0" },
          expires_at: LATEST_EXPIRY,
          reference: "Order 1042",
        });
        await pay({ to: payment_request }, RANDOM)(ledger);
        const { state, subaddress_index } = await readUntil(
          () => client.getInvoice(id),
          (invoice) => invoice.state !== "open" && invoice.state !== "unknown",
        );
        return `${id} on subaddress ${subaddress_index}, ${payment_request}: ${state}`;
      }),
  },
};
