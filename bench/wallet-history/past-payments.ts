// Creates a store with a long history by copying one real payment, because signing each one would take hours.

import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { AccountKey, type PublicAddress } from "@mobilecoin-ts/account";
import { bytesToHex, hexToBytes, utf8 } from "@mobilecoin-ts/crypto";
import { systemRandom } from "@mobilecoin-ts/curve";
import { memoryStore, openWallet, SealedStore, type Store } from "@mobilecoin-ts/sdk";
import { HistoryArchive } from "../../packages/wallet/sdk/src/account/archive/history-archive.ts";
import { SpentHistory } from "../../packages/wallet/sdk/src/account/archive/spent-history.ts";
import { ACCOUNT_STATE, recordIdOf } from "../../packages/wallet/sdk/src/account/state/account-records.ts";
import {
  decodeStoredState,
  joinPieces,
  StateEncoder,
} from "../../packages/wallet/sdk/src/account/state/stored-state.ts";
import { openRecords } from "../../packages/wallet/sdk/src/files/lmdb-store.ts";
import { PAYMENT } from "../../packages/wallet/sdk/src/payments/journal/journal-index.ts";
import { matchKeys } from "../../packages/wallet/sdk/src/payments/journal/payment-keys-index.ts";
import { decodeRecord, encodeRecord } from "../../packages/wallet/sdk/src/payments/journal/record-codec.ts";
import { KeyIndex } from "../../packages/wallet/sdk/src/store/key-index.ts";
import { openSource } from "../../packages/wallet/sdk/src/sync/open-source.ts";
import type { MemoryFogNetwork } from "../../packages/wallet/sdk/src/testing/memory-fog-network.ts";
import { storeSecretOf } from "../../packages/wallet/sdk/src/wallet/open-wallet.ts";

export const MOB = 10n ** 12n;

/**
 * Returns an account and a store with `count` confirmed payments, one per block. Each payment has a journal record and a
 * lock, and spends the previous payment's change. The ledger must have more than `count` blocks.
 */
export async function createPastPayments(
  ledger: MemoryFogNetwork,
  to: PublicAddress,
  count: number,
  keyPair = AccountKey.random(),
) {
  const account = keyPair.withFog(ledger.reports.fogAt("insecure-fog://127.0.0.1:4"));
  const secret = storeSecretOf(account);
  const { summary, change, firstBlock } = await payOnce(ledger, account, to);
  const attempt = summary.attempts[0]!;
  const store = memoryStore();
  const records = new SealedStore({ store, secret });
  const history = new SpentHistory([]);
  // A round chunk size leaves no recent entries at either size. Unequal remainders would distort the comparison.
  history.startPaging(new HistoryArchive(records), 1000);
  const keys: [Uint8Array, string][] = [];
  let input = {
    ...change,
    blockIndex: 0n,
    keyImage: systemRandom(32),
    txOut: { ...change.txOut, publicKey: systemRandom(32) },
  };
  for (let block = 1n; block <= count; block++) {
    const id = `payment-${block}`;
    const outputs = attempt.outputs.map((output) => ({ ...output, publicKey: systemRandom(32) }));
    const findKey = (wanted: string) => outputs.find(({ role }) => role === wanted)!.publicKey;
    const attempts = [{ ...attempt, id: bytesToHex(systemRandom(32)), keyImages: [input.keyImage], outputs }];
    const state = { kind: "paid", blockIndex: block, outputs } as const;
    const record = { ...summary, id, createdAt: block, state, attempts, allAttempts: attempts };
    await records.update(PAYMENT, id, () => encodeRecord(record));
    for (const key of matchKeys(record).keys()) keys.push([hexToBytes(key), id]);
    const value = (BigInt(count) - block + 1n) * (MOB + attempt.fee);
    history.addSpent({ ...input, amount: { ...input.amount, value }, spentIn: block }, block);
    history.addLock({ publicKey: findKey("lock"), blockIndex: block });
    const txOut = { ...change.txOut, publicKey: findKey("change") };
    input = { ...change, txOut, keyImage: systemRandom(32), blockIndex: block, globalIndex: block };
  }
  // Opening the wallet builds the list of payments, which drops their key index, so it comes first.
  await (await openWallet({ account, network: ledger, store, history: "paged" })).close();
  await new KeyIndex(records, "payment-keys").add(keys, { start: 0, end: count });
  await history.pageOut();

  const view = account.viewAccountKey();
  for (const network of [ledger, ledger.fog]) {
    const source = openSource(network, {
      account,
      subaddresses: [],
      gapLimit: undefined,
      stored: undefined,
      firstBlock,
    });
    await source.sync({});
    const state = { ...decodeStoredState(view, joinPieces(source.storedPieces())), history: history.stored };
    await records.replace(
      ACCOUNT_STATE,
      recordIdOf(network !== ledger),
      new StateEncoder(view).piecesOf(state),
    );
  }
  return { account, store };
}

/** Funds an account and makes a real payment. Returns the payment's record and its change. */
async function payOnce(ledger: MemoryFogNetwork, account: AccountKey, to: PublicAddress) {
  const { blockCount: firstBlock } = await ledger.networkState();
  ledger.fund(account.defaultSubaddress, [1000n * MOB]);
  const store = memoryStore();
  await using wallet = await openWallet({ account, network: ledger, store, firstBlock });
  const payment = await wallet.pay({ to, amount: MOB }, { idempotencyKey: "template" });
  await payment.confirmed();
  const bytes = await new SealedStore({ store, secret: storeSecretOf(account) }).get(PAYMENT, payment.id);
  return { summary: decodeRecord(account, bytes!).summary, change: wallet.snapshot.unspent[0]!, firstBlock };
}

/** Copies a store into a new directory, without syncing each record to disk. */
export async function copyToDisk(store: Store, directory: string, isLmdb: boolean): Promise<void> {
  mkdirSync(directory);
  const all = new Map<string, Uint8Array>();
  for (const name of await store.names("")) all.set(name, (await store.get(name))!);
  if (!isLmdb) {
    for (const [name, bytes] of all) writeFileSync(join(directory, `${name}.record`), bytes);
    return;
  }
  const { root, records } = await openRecords(directory, { readOnly: false });
  root.transactionSync(() => {
    for (const [name, bytes] of all) records.putSync(utf8(name), bytes);
  });
  await root.close();
}
