import { AccountKey } from "@mobilecoin-ts/account";
import { bytesToHex } from "@mobilecoin-ts/crypto";
import type { OpenWallet } from "@mobilecoin-ts/sdk";
import { keyImagesOf, signerAccountId } from "@mobilecoin-ts/transaction";
import { type SyncedTxo, txoSyncResponseFile } from "@mobilecoin-ts/transaction/offline";
import type { LogRecord } from "../../model/records/log-record.ts";
import { type OwnTxo, stateOf } from "../../model/records/own-txo.ts";
import { txoIdOf } from "../../model/txo-id.ts";
import { read, stream } from "../../storage/database/program.ts";
import { MigratedRows } from "../../storage/migrated-rows.ts";
import type { IndexContext } from "../indexing/account-index.ts";
import type { AddressOwner } from "../indexing/assigned-addresses.ts";
import { LogIndex } from "../indexing/log-index.ts";
import type { AccountTxos } from "./account-txos.ts";
import { findTransaction } from "./find-transaction.ts";

const SUBMITTED = ["pending", "succeeded"];

/**
 * Gives a view-only account's wallet the key images that the service stores outside the wallet's state: those that were
 * migrated, and those in the account's own submitted transactions. A rescan discards that state, so without them, spent
 * outputs would count as funds again. The wallet accepts a key image only after its sync has found the output, so the
 * balances omit such an output until then.
 */
export class StoredKeyImages {
  readonly #owner: Pick<AddressOwner, "id" | "keys">;
  readonly #context: IndexContext;
  readonly #wallet: OpenWallet;
  readonly #txos: AccountTxos;
  /** The unverified outputs that have not been looked up, by hex public key. */
  readonly #outputs = new Map<string, OwnTxo>();
  /** The submitted logs whose inputs have not been checked, by idempotency key. */
  readonly #logs = new Map<string, LogRecord>();
  /** The ids of the submitted transactions' inputs that a rescan has yet to find. */
  readonly #expectedInputs: Set<string>;
  /** The hex public keys of those inputs in `#outputs`. */
  readonly #omitted = new Set<string>();

  constructor(
    owner: Pick<AddressOwner, "id" | "keys">,
    context: IndexContext,
    wallet: OpenWallet,
    txos: AccountTxos,
    expectedInputs: Set<string>,
  ) {
    this.#expectedInputs = expectedInputs;
    this.#owner = owner;
    this.#context = context;
    this.#wallet = wallet;
    this.#txos = txos;
  }

  /** Whether `apply` has work. */
  get hasBacklog(): boolean {
    return this.#outputs.size > 0 || this.#logs.size > 0;
  }

  /** Records an output's current state, and passes it on to the balances. */
  noteOutput(txo: OwnTxo): void {
    if (this.#owner.keys instanceof AccountKey) {
      this.#txos.put(txo);
      return;
    }
    const name = bytesToHex(txo.txOut.publicKey);
    if (stateOf(txo) === "unverified") {
      this.#outputs.set(name, txo);
      if (this.#expectedInputs.size > 0 && this.#expectedInputs.delete(txoIdOf(txo.txOut)))
        this.#omitted.add(name);
    } else {
      this.#outputs.delete(name);
      this.#omitted.delete(name);
    }
    if (!this.#omitted.has(name)) this.#txos.put(txo);
  }

  /** Records a log's current state. A transaction that was signed before a rescan can be submitted after it. */
  noteLog(log: LogRecord): void {
    if (!(this.#owner.keys instanceof AccountKey) && isSubmitted(log))
      this.#logs.set(log.idempotencyKey, log);
  }

  /** Looks up the recorded outputs and logs. Throws the store's and the wallet's errors, after which it can be repeated. */
  async apply(signal: AbortSignal): Promise<void> {
    if (!this.hasBacklog) return;
    const { connection, tables, writer } = this.#context;
    const { id, keys } = this.#owner;
    await writer.flush();
    const outputs = new Map(this.#outputs);
    const noted = new Map(this.#logs);

    const txOuts = Array.from(outputs.values(), ({ txOut }) => txOut);
    const publicKeys = txOuts.map(({ publicKey }) => publicKey);
    const found = await new MigratedRows(tables, id).findKeyImages(connection, publicKeys);
    const spending = await read(connection, new LogIndex(tables).findSpending(txOuts.map(txoIdOf)));
    for (const log of [...spending.filter(isSubmitted), ...noted.values()]) {
      signal.throwIfAborted();
      found.push(...(await this.#readKeyImages(log)));
    }

    // A transaction's key image replaces a migrated one, because it comes later in the list.
    const unique = new Map(found.map((txo) => [bytesToHex(txo.txOutPublicKey), txo]));
    const txos = [...unique.values()].filter(({ txOutPublicKey }) => this.#isUnverified(txOutPublicKey));
    const accountId = signerAccountId(keys.defaultSubaddress);
    if (txos.length > 0) await this.#wallet.acceptKeyImages(txoSyncResponseFile.format({ accountId, txos }));
    // The transaction of a log may be unsigned, or the wallet may still be checking the key image.
    for (const [name, txo] of outputs) if (this.#omitted.delete(name)) this.#txos.put(txo);
    removeUnchanged(this.#outputs, outputs);
    removeUnchanged(this.#logs, noted);
  }

  /** Returns the key images of a log's inputs. An output is in only one ring of a valid transaction. */
  async #readKeyImages(log: LogRecord): Promise<SyncedTxo[]> {
    const tx = await findTransaction(this.#context, this.#wallet, log, (key) =>
      this.#wallet.transaction(key, { isPrivate: true }),
    );
    if (tx === undefined) return [];
    const inputIds = new Set(log.inputs.map(({ txoId }) => txoId));
    return keyImagesOf(tx.signature).flatMap((keyImage, i) => {
      const input = tx.prefix.inputs[i]?.ring.find(
        (member) => this.#isUnverified(member.publicKey) && inputIds.has(txoIdOf(member)),
      );
      return input === undefined ? [] : [{ txOutPublicKey: input.publicKey, keyImage }];
    });
  }

  #isUnverified(publicKey: Uint8Array): boolean {
    const txo = this.#outputs.get(bytesToHex(publicKey)) ?? this.#txos.find(publicKey);
    return txo !== undefined && stateOf(txo) === "unverified";
  }
}

/** Returns the ids of the outputs that an account's submitted transactions spend. */
export async function readSubmittedInputs(
  { connection, tables }: IndexContext,
  accountId: string,
): Promise<Set<string>> {
  const txoIds = new Set<string>();
  for (const status of SUBMITTED) {
    for await (const { inputs } of stream(connection, new LogIndex(tables).listByStatus(accountId, status)))
      for (const { txoId } of inputs) txoIds.add(txoId);
  }
  return txoIds;
}

function isSubmitted({ status }: LogRecord): boolean {
  return SUBMITTED.includes(status);
}

/** Removes the entries of `done` from `backlog`, unless they have been replaced. */
function removeUnchanged<T>(backlog: Map<string, T>, done: ReadonlyMap<string, T>): void {
  for (const [key, value] of done) if (backlog.get(key) === value) backlog.delete(key);
}
