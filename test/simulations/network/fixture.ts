import { randomBytes, randomInt } from "node:crypto";
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { setImmediate } from "node:timers/promises";
import { fileURLToPath } from "node:url";
import { AccountKey } from "@mobilecoin-ts/account";
import { newOriginBlock } from "@mobilecoin-ts/ledger";
import { LedgerStore } from "@mobilecoin-ts/ledger-store";
import { renameWithRetrySync } from "@mobilecoin-ts/runtime/internal/rename";
import {
  blockVersion,
  createTxOut,
  DEFAULT_MINIMUM_FEE,
  fakeFogHint,
  inputCredentials,
  LocalRingSigner,
  MEMBERSHIP_NIL_HASH,
  membershipNodeHash,
  RthMemoBuilder,
  reservedSubaddresses,
  TransactionBuilder,
  type TxOut,
  txCodec,
  txOutMerkleLeaf,
} from "@mobilecoin-ts/transaction";
import { TX_OUT_COUNT_KEY } from "../../../packages/node/ledger-store/src/count-keys.ts";
import { integerKey, LedgerTables } from "../../../packages/node/ledger-store/src/tables.ts";
import { rangeKey } from "../../../packages/node/ledger-store/src/tx-out-store.ts";
import { temporaryDirectory } from "./cleanup.ts";

export const BLOCK_VERSION = blockVersion(4);
/** The number of inputs and of outputs in each payment. */
const INPUTS = 2;
export const OUTPUTS = 2;
export const DEFAULT_LEDGER_OUTPUTS = 10_000_000;

const RING_SIZE = 11;
const COIN = 10n ** 12n;
/** The lifetime that the reference's wallets give a payment, in blocks. */
const LIFETIME = 10;
/** The smallest average block under load with which expiring payments still land in time. */
const MIN_BLOCK_PAYMENTS = 25;
const FAR_TOMBSTONE = 10_000;
const CACHE = fileURLToPath(new URL("../../../.state/network-fixtures", import.meta.url));

/** A one-block ledger and payments that spend its outputs. Any node program can start from a copy of the ledger. */
export interface Fixture {
  /** The ledger's directory. */
  readonly ledger: string;
  /** Encoded transactions. */
  readonly payments: readonly Uint8Array[];
}

/** An output that the payments use, and its index in the ledger. */
interface Coin {
  readonly txOut: TxOut;
  readonly index: number;
}

/** Returns the smallest ledger size that can fund `payments` payments. */
export function countCoins(payments: number): number {
  return INPUTS * Math.max(RING_SIZE, payments);
}

/**
 * Returns `count` payments and a ledger whose Merkle tree has `outputs` leaves. The result is cached in .state, because
 * each payment takes 50 ms to build.
 *
 * @param expiring The number of leading payments that expire soon after they can be in the ledger, as real ones do. A
 * node may keep a payment in memory until it expires.
 */
export async function loadFixture(
  outputs: number,
  count: number,
  log: (line: string) => void,
  expiring = 0,
): Promise<Fixture> {
  const cache = join(CACHE, `${outputs}-${expiring}`);
  mkdirSync(cache, { recursive: true });
  const findCached = () => readdirSync(cache).find((name) => Number(name) >= count);
  if (findCached() === undefined) {
    log(`building ${count} payments; later runs will reuse them`);
    using building = temporaryDirectory(join(cache, "new-"));
    await build(building.path, outputs, count, expiring, log);
    // A concurrent run may have finished first.
    if (findCached() === undefined) renameWithRetrySync(building.path, join(cache, `${count}`));
  }
  const directory = join(cache, findCached()!);
  const payments = Array.from({ length: count }, (_, i) => readFileSync(join(directory, "payments", `${i}`)));
  return { ledger: join(directory, "ledger"), payments };
}

/** Creates a ledger that funds `count` payments. Returns a function that builds payment `n` with a store's current proofs. */
export async function createFundedLedger(path: string, outputs: number, count: number) {
  const [payer, payee] = [AccountKey.random(), AccountKey.random()];
  const length = countCoins(count);
  const coins = Array.from({ length }, (_, i) => ({
    index: Math.floor(((i + 1) * outputs) / length) - 1,
    txOut: createTxOut({
      blockVersion: BLOCK_VERSION,
      amount: { value: COIN, tokenId: 0n },
      recipient: payer.defaultSubaddress,
      eFogHint: fakeFogHint(),
    }).txOut,
  }));
  // Every program starts from this ledger, and releases up to 0.5 read only version 1.
  await new LedgerTables(path, false, { newFormat: 1 }).close();
  const created = LedgerStore.open(path);
  created.appendBlock(newOriginBlock([payee.defaultSubaddress], 32));
  await created.close();
  await writeSparseTree(path, outputs, coins);
  return (store: LedgerStore, n: number, tombstone = FAR_TOMBSTONE): Uint8Array =>
    buildPayment(store, chooseRings(coins, n), payer, payee, BigInt(tombstone));
}

async function build(
  directory: string,
  outputs: number,
  count: number,
  expiring: number,
  log: (line: string) => void,
): Promise<void> {
  const path = join(directory, "ledger");
  const pay = await createFundedLedger(path, outputs, count);
  mkdirSync(join(directory, "payments"));
  const store = LedgerStore.open(path, { readOnly: true });
  try {
    for (let n = 0; n < count; n++) {
      const tombstone = n < expiring ? LIFETIME + Math.ceil(expiring / MIN_BLOCK_PAYMENTS) : FAR_TOMBSTONE;
      writeFileSync(join(directory, "payments", `${n}`), pay(store, n, tombstone));
      if ((n + 1) % 250 === 0) log(`built ${n + 1} of ${count} payments`);
      // Let the process handle Ctrl-C.
      await setImmediate();
    }
  } finally {
    await store.close();
  }
}

/**
 * Replaces the ledger's Merkle tree with one of `leaves` leaves. Only the paths of `coins` are stored, and their siblings
 * are random, so proofs have their real length while the file stays small.
 */
async function writeSparseTree(path: string, leaves: number, coins: readonly Coin[]): Promise<void> {
  const tables = new LedgerTables(path, false);
  tables.write(() => {
    tables.put("txOutCounts", TX_OUT_COUNT_KEY, integerKey(BigInt(leaves)));
    let row = new Map<number, Uint8Array>(coins.map(({ index, txOut }) => [index, txOutMerkleLeaf(txOut)]));
    for (let level = 0; ; level++) {
      const parents = new Map<number, Uint8Array>();
      for (const at of [...row.keys()]) {
        const sibling = at ^ 1;
        if (!row.has(sibling) && sibling * 2 ** level < leaves)
          row.set(sibling, new Uint8Array(randomBytes(32)));
        parents.set(at >> 1, membershipNodeHash(row.get(at & ~1)!, row.get(at | 1) ?? MEMBERSHIP_NIL_HASH));
      }
      for (const [at, hash] of row) tables.put("merkleHashByRange", rangeKey(level, BigInt(at)), hash);
      if (2 ** level >= leaves) return;
      row = parents;
    }
  });
  await tables.close();
}

/** Returns the disjoint rings of payment `n`. Each ring starts with the coin that it spends. */
function chooseRings(coins: readonly Coin[], n: number): Coin[][] {
  const chosen = new Set(coins.slice(INPUTS * n, INPUTS * (n + 1)));
  while (chosen.size < INPUTS * RING_SIZE) chosen.add(coins[randomInt(coins.length)]!);
  return Array.from({ length: INPUTS }, (_, input) => [...chosen].filter((_, i) => i % INPUTS === input));
}

function buildPayment(
  store: LedgerStore,
  rings: readonly Coin[][],
  payer: AccountKey,
  payee: AccountKey,
  tombstone: bigint,
): Uint8Array {
  const builder = new TransactionBuilder({
    blockVersion: BLOCK_VERSION,
    fee: { value: DEFAULT_MINIMUM_FEE, tokenId: 0n },
    memoBuilder: new RthMemoBuilder({}),
  });
  for (const ring of rings) {
    builder.addInput(
      inputCredentials({
        ring: ring.map(({ txOut }) => txOut),
        proofs: store.membershipProofs(ring.map(({ index }) => BigInt(index))),
        realIndex: 0,
        onetimeKeyDeriveData: { kind: "subaddressIndex", index: 0n },
        opening: { viewPrivateKey: payer.viewPrivateKey },
      }),
    );
  }
  builder.addOutput({ value: COIN, tokenId: 0n }, payee.defaultSubaddress);
  builder.addChangeOutput({ value: COIN - DEFAULT_MINIMUM_FEE, tokenId: 0n }, reservedSubaddresses(payer));
  builder.setTombstoneBlock(tombstone);
  return txCodec.encode(builder.build(new LocalRingSigner(payer)));
}
