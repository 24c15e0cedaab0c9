/**
 * Writes a long history into a stopped service's database by copying one real deposit and one real withdrawal, because
 * signing each one would take days. Block `i` has deposit `i` and withdrawal `i`, which spends the deposit and the change
 * of block `i - 1`.
 */
import { bytesToHex, hexToBytes } from "@mobilecoin-ts/crypto";
import { Point } from "@mobilecoin-ts/curve";
import { memoryStore, openWallet, SealedStore } from "@mobilecoin-ts/sdk";
import { MemoryLedger } from "@mobilecoin-ts/sdk/testing";
import type { TxOut } from "@mobilecoin-ts/transaction";
import { HistoryArchive } from "../../packages/wallet/sdk/src/account/archive/history-archive.ts";
import { SpentHistory } from "../../packages/wallet/sdk/src/account/archive/spent-history.ts";
import type { WalletTxOut } from "../../packages/wallet/sdk/src/account/outputs/wallet-tx-out.ts";
import { ACCOUNT_STATE, recordIdOf } from "../../packages/wallet/sdk/src/account/state/account-records.ts";
import { decodeStoredState, StateEncoder } from "../../packages/wallet/sdk/src/account/state/stored-state.ts";
import { JournalIndex, PAYMENT } from "../../packages/wallet/sdk/src/payments/journal/journal-index.ts";
import { matchKeys } from "../../packages/wallet/sdk/src/payments/journal/payment-keys-index.ts";
import { decodeRecord, encodeRecord } from "../../packages/wallet/sdk/src/payments/journal/record-codec.ts";
import { KeyIndex } from "../../packages/wallet/sdk/src/store/key-index.ts";
import { storeSecretOf } from "../../packages/wallet/sdk/src/wallet/open-wallet.ts";
import { LogIndex } from "../../packages/wallet/service/src/engine/indexing/log-index.ts";
import { OutputIndex } from "../../packages/wallet/service/src/engine/indexing/output-index.ts";
import {
  describePayment,
  loggedInputOf,
  txOutsOf,
} from "../../packages/wallet/service/src/engine/indexing/payment-view.ts";
import { depositRecordOf } from "../../packages/wallet/service/src/model/records/deposit-record.ts";
import type { LogOutput } from "../../packages/wallet/service/src/model/records/log-record.ts";
import { accountIdOf, txoIdOf } from "../../packages/wallet/service/src/model/txo-id.ts";
import { runSync, type Write } from "../../packages/wallet/service/src/storage/database/program.ts";
import { appendDeposits } from "../../packages/wallet/service/src/storage/deposit-entries.ts";
import { openKeyring } from "../../packages/wallet/service/src/storage/keyring.ts";
import {
  databaseFileOf,
  storeDirectoryOf,
} from "../../packages/wallet/service/src/storage/service-directory.ts";
import { Tables } from "../../packages/wallet/service/src/storage/tables.ts";
import { CUSTOMERS, EXCHANGE, MOB, PASSPHRASE, STRANGER } from "./bench-service.ts";
import { BulkLoader } from "./bulk-loader.ts";

/** The number of blocks whose rows are written together. */
const BATCH_SIZE = 500;

/** The number of blocks whose keys are added to the SDK's indexes together. Each addition rewrites most of an index. */
const INDEX_BATCH_SIZE = 100_000;

/** A round chunk size leaves no recent entries at a round history size. Unequal remainders would distort the comparison. */
const CHUNK_SIZE = 1_000;

const OWNER = {
  id: accountIdOf(EXCHANGE.defaultSubaddress),
  keys: EXCHANGE,
  mainAddress: EXCHANGE.defaultSubaddress,
};

const KEY_STEP = Point.decode(STRANGER.viewPublicKey);
let lastKey = KEY_STEP;

type Template = Awaited<ReturnType<typeof createTemplate>>;
type PastBlock = ReturnType<typeof createBlock>;

/** Adds `count` deposits and `count` withdrawals to the exchange's account, which must have neither yet. */
export async function writePastHistory(directory: string, count: number): Promise<void> {
  const store = new BulkLoader(databaseFileOf(storeDirectoryOf(directory)));
  const tables = skipLogQueries(new Tables(await openKeyring(store, PASSPHRASE)));
  const secret = storeSecretOf(EXCHANGE);
  const records = new SealedStore({ store, secret });
  // Each of these stores encrypts one record at a time, and waits for another thread to do it.
  const writers = Array.from({ length: BATCH_SIZE }, () => new SealedStore({ store, secret }));
  const hashes = cacheHashes(tables);
  const template = await createTemplate();
  await listPayments(records, template, count);

  const history = new SpentHistory([]);
  history.startPaging(new HistoryArchive(records), CHUNK_SIZE);
  let keys: [Uint8Array, string][] = [];
  let inputs = [copyOutput(template.change, 0n)];
  for (let start = 0; start < count; start += BATCH_SIZE) {
    const end = Math.min(start + BATCH_SIZE, count);
    const blocks: PastBlock[] = [];
    for (let index = BigInt(start + 1); index <= end; index++) {
      const block = createBlock(template, index, inputs);
      const { record, received, lock } = block;
      for (const key of matchKeys(record).keys()) keys.push([hexToBytes(key), record.id]);
      for (const output of received) history.addSpent(output, index + 1n);
      history.addLock({ publicKey: lock, blockIndex: index });
      blocks.push(block);
      inputs = received;
    }
    await Promise.all(
      blocks.map(({ record }, i) => writers[i]!.update(PAYMENT, record.id, () => encodeRecord(record))),
    );
    runSync(writeRows(tables, blocks), (step) => store.execute(step));
    hashes.clear();
    if (end % INDEX_BATCH_SIZE !== 0 && end < count) continue;
    await new KeyIndex(records, "payment-keys").add(keys, { start: 0, end });
    keys = [];
    await history.pageOut();
    process.stderr.write(`  ${end} of ${count} after ${Math.round(process.uptime())} s\n`);
  }

  const view = EXCHANGE.viewAccountKey();
  const state = decodeStoredState(view, (await records.get(ACCOUNT_STATE, recordIdOf(false)))!);
  const pieces = new StateEncoder(view).piecesOf({ ...state, history: history.stored });
  await records.replace(ACCOUNT_STATE, recordIdOf(false), pieces);
  await store.close();
}

/** Caches the keyed hashes, many of which are the same in every row. Returns the cache. */
function cacheHashes({ cipher }: Tables): Map<string, string> {
  const cache = new Map<string, string>();
  const hash = cipher.hash.bind(cipher);
  cipher.hash = (...values) => {
    const key = values.join("\n");
    if (!cache.has(key)) cache.set(key, hash(...values));
    return cache.get(key)!;
  };
  return cache;
}

/** Replaces the queries that precede each new log with their known results: the log is the last one, and has no twin. */
function skipLogQueries(tables: Tables): Tables {
  let count = 0;
  const returning = <T>(compute: () => T) =>
    function* () {
      yield* [];
      return compute();
    };
  tables.payments.findEnd = returning(() => count++);
  tables.logs.place = returning(() => [count * 2 ** 20]);
  tables.logNames.find = returning(() => []);
  return tables;
}

/** Makes a real withdrawal on a scratch ledger. */
async function createTemplate() {
  const network = new MemoryLedger();
  network.fund(STRANGER, Array<bigint>(30).fill(MOB));
  network.fund(EXCHANGE.defaultSubaddress, [MOB, MOB]);
  const store = memoryStore();
  await using wallet = await openWallet({ account: EXCHANGE, network, store });
  const [deposit] = (await wallet.sync()).unspent;
  await (await wallet.pay({ to: STRANGER, amount: MOB }, { idempotencyKey: "template" })).confirmed();
  const payment = (await wallet.payment("template"))!;
  const built = (await wallet.transaction(payment.id))!;
  const source = { payment, built, paid: await payment.outputs(), txOuts: txOutsOf(built) };
  const bytes = await new SealedStore({ store, secret: storeSecretOf(EXCHANGE) }).get(PAYMENT, payment.id);
  return {
    deposit: deposit!,
    change: wallet.snapshot.unspent[0]!,
    record: decodeRecord(EXCHANGE, bytes!).summary,
    log: describePayment(OWNER, source, [], undefined)!,
  };
}

/** Builds the journal's list of payments. The SDK would otherwise read and decrypt every record to rebuild it. */
async function listPayments(records: SealedStore, { record }: Template, count: number): Promise<void> {
  // The list needs only the headers.
  const state = { kind: "paid", blockIndex: 0n, outputs: [] } as const;
  const header = { ...record, state, attempts: [], allAttempts: [] };
  const listing = {
    get: records.get.bind(records),
    update: records.update.bind(records),
    replace: records.replace.bind(records),
    async *each() {
      for (let index = 1n; index <= count; index++)
        yield encodeRecord({ ...header, id: `withdrawal-${index}`, createdAt: index });
    },
  };
  await new JournalIndex(
    listing,
    () => 0n,
    async () => {},
  ).openIds();
}

function createBlock(template: Template, index: bigint, inputs: readonly WalletTxOut[]) {
  const id = `withdrawal-${index}`;
  const deposit = { ...copyOutput(template.deposit, index), subaddressIndex: index % BigInt(CUSTOMERS) };
  const change = copyOutput(template.change, index);
  const [payee, lock] = [createKey(), createKey()];
  const attempt = template.record.attempts[0]!;
  const outputs = attempt.outputs.map((output) => ({
    ...output,
    publicKey: output.role === "change" ? change.txOut.publicKey : output.role === "lock" ? lock : payee,
  }));
  const keyImages = inputs.map(({ keyImage }) => keyImage);
  const attempts = [{ ...attempt, id: bytesToHex(createKey()), keyImages, outputs }];
  const state = { kind: "paid", blockIndex: index, outputs } as const;
  const relabel = (publicKey: Uint8Array) => (output: LogOutput) => {
    const txOut: TxOut = { ...output.txOut, publicKey };
    return { ...output, txOut, txoId: txoIdOf(txOut) };
  };
  const log = {
    ...template.log,
    id: bytesToHex(payee),
    idempotencyKey: id,
    inputs: inputs.map(loggedInputOf),
    outputs: template.log.outputs.map(relabel(payee)),
    change: template.log.change.map(relabel(change.txOut.publicKey)),
    comment: "",
    submittedBlockIndex: index,
    finalizedBlockIndex: index,
  };
  const record = { ...template.record, id, createdAt: index, state, attempts, allAttempts: attempts };
  return { deposit, received: [deposit, change], lock, record, log };
}

/** Returns an output that is spent in the next block. Its global index sorts it before all real outputs. */
function copyOutput(output: WalletTxOut, blockIndex: bigint): WalletTxOut {
  const txOut = { ...output.txOut, publicKey: createKey() };
  return { ...output, txOut, keyImage: createKey(), globalIndex: 0n, blockIndex, spentIn: blockIndex + 1n };
}

/** Returns a new valid public key. Adding a point is much faster than multiplying one. */
function createKey(): Uint8Array {
  lastKey = lastKey.add(KEY_STEP);
  return lastKey.encode();
}

function* writeRows(tables: Tables, blocks: readonly PastBlock[]): Write<void> {
  const logs = new LogIndex(tables);
  // An output that is already in the feed is not queued for classification.
  yield* appendDeposits(
    tables,
    blocks.map(({ deposit }) => depositRecordOf(OWNER.id, deposit)),
  );
  yield* new OutputIndex(tables, tables.hash("account", OWNER.id)).update(
    blocks.flatMap(({ received }) => received),
  );
  for (const { log } of blocks)
    yield* logs.put(log, yield* logs.putFacts(OWNER.id, log, undefined), undefined);
}
