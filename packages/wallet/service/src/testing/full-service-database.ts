import { DatabaseSync } from "node:sqlite";
import {
  CHANGE_SUBADDRESS,
  encodeAccountKey,
  encodePrintable,
  encodeViewAccountKey,
  mnemonicEntropy,
  type PublicAddress,
} from "@mobilecoin-ts/account";
import { concat } from "@mobilecoin-ts/crypto";
import { txCodec } from "@mobilecoin-ts/transaction";
import type { ServiceAccount, WalletEngine } from "../model/engine.ts";

/** The tables of full-service 2.10 that a migration reads. */
const TABLES = `
  CREATE TABLE gift_codes (id INTEGER NOT NULL PRIMARY KEY, gift_code_b58 VARCHAR NOT NULL, value UNSIGNED BIG INT NOT NULL);
  CREATE TABLE accounts (id VARCHAR NOT NULL PRIMARY KEY, account_key BLOB NOT NULL, entropy BLOB,
    key_derivation_version INTEGER NOT NULL, first_block_index UNSIGNED BIG INT NOT NULL, next_block_index UNSIGNED BIG INT NOT NULL,
    name VARCHAR NOT NULL DEFAULT '', view_only BOOLEAN NOT NULL DEFAULT FALSE, require_spend_subaddress BOOLEAN NOT NULL DEFAULT FALSE,
    managed_by_hardware_wallet BOOLEAN NOT NULL DEFAULT FALSE);
  CREATE TABLE assigned_subaddresses (public_address_b58 VARCHAR NOT NULL PRIMARY KEY, account_id VARCHAR NOT NULL,
    subaddress_index UNSIGNED BIG INT NOT NULL, comment VARCHAR NOT NULL DEFAULT '');
  CREATE TABLE txos (id VARCHAR NOT NULL PRIMARY KEY, account_id VARCHAR, value UNSIGNED BIG INT NOT NULL,
    token_id UNSIGNED BIG INT NOT NULL, public_key BLOB NOT NULL, subaddress_index UNSIGNED BIG INT,
    received_block_index UNSIGNED BIG INT, spent_block_index UNSIGNED BIG INT, confirmation BLOB, key_image BLOB);
  CREATE TABLE transaction_logs (id VARCHAR NOT NULL PRIMARY KEY, account_id VARCHAR NOT NULL, fee_value UNSIGNED BIG INT NOT NULL,
    fee_token_id UNSIGNED BIG INT NOT NULL, submitted_block_index UNSIGNED BIG INT, tombstone_block_index UNSIGNED BIG INT,
    finalized_block_index UNSIGNED BIG INT, comment TEXT NOT NULL DEFAULT '', tx BLOB NOT NULL, failed BOOLEAN NOT NULL);
  CREATE TABLE transaction_input_txos (transaction_log_id VARCHAR NOT NULL, txo_id VARCHAR NOT NULL);
  CREATE TABLE transaction_output_txos (transaction_log_id VARCHAR NOT NULL, txo_id VARCHAR NOT NULL,
    recipient_public_address_b58 VARCHAR NOT NULL, is_change BOOLEAN NOT NULL);`;

/** Writes an engine's accounts and their transactions in full-service's database format. */
export async function writeFullServiceDatabase(path: string, engine: WalletEngine): Promise<void> {
  const database = new DatabaseSync(path);
  database.exec(`PRAGMA journal_mode = WAL; ${TABLES}`);
  const insert = (
    table: string,
    ...values: readonly (string | number | bigint | Uint8Array | undefined)[]
  ) => {
    const placeholders = values.map(() => "?").join(", ");
    const row = values.map((value) =>
      typeof value === "bigint" ? BigInt.asIntN(64, value) : (value ?? null),
    );
    database.prepare(`INSERT OR IGNORE INTO ${table} VALUES (${placeholders})`).run(...row);
  };
  for (const account of engine.accounts) {
    await insertAccount(insert, engine.reads, account);
    for await (const log of engine.reads.transactionLogs({ accountId: account.id })) {
      const tx = (await engine.transaction(log.id))!;
      const { value, tokenId } = log.fee;
      insert(
        "transaction_logs",
        ...[log.id, account.id, value, tokenId, log.submittedBlockIndex, log.tombstoneBlockIndex],
        ...[log.finalizedBlockIndex, log.comment, txCodec.encode(tx), log.status === "failed" ? 1 : 0],
      );
      for (const { txoId } of log.inputs) insert("transaction_input_txos", log.id, txoId);
      for (const [outputs, isChange] of [
        [log.outputs, 0],
        [log.change, 1],
      ] as const) {
        for (const { txoId, amount, publicKey, recipient, confirmationNumber } of outputs) {
          const amounts = [amount.value, amount.tokenId] as const;
          const nothing = [undefined, undefined, undefined] as const;
          const confirmation = wrapped(confirmationNumber);
          insert(
            "txos",
            txoId,
            undefined,
            ...amounts,
            wrapped(publicKey),
            ...nothing,
            confirmation,
            undefined,
          );
          database.prepare("UPDATE txos SET confirmation = ? WHERE id = ?").run(confirmation, txoId);
          insert("transaction_output_txos", log.id, txoId, codeOf(recipient), isChange);
        }
      }
    }
  }
  insert("gift_codes", 1, "a gift code", 5n);
  database.close();
}

async function insertAccount(
  insert: (table: string, ...values: readonly (string | number | bigint | Uint8Array | undefined)[]) => void,
  reads: WalletEngine["reads"],
  account: ServiceAccount,
): Promise<void> {
  const { id, name, firstBlockIndex, nextBlockIndex, keyDerivationVersion } = account;
  const { mnemonic, rootEntropy, accountKey, viewAccountKey } = account.secrets();
  const keys = accountKey === undefined ? encodeViewAccountKey(viewAccountKey) : encodeAccountKey(accountKey);
  const entropy = mnemonic === undefined ? rootEntropy : mnemonicEntropy(mnemonic);
  const blocks = [firstBlockIndex, nextBlockIndex] as const;
  const flags = [accountKey === undefined, false, account.isManagedByHardwareWallet].map(Number);
  insert("accounts", id, keys, entropy, keyDerivationVersion, ...blocks, name, ...flags);
  for await (const { address, subaddressIndex, comment } of reads.addresses(account.id)) {
    const code = subaddressIndex === CHANGE_SUBADDRESS ? `change of ${id}` : codeOf(address);
    insert("assigned_subaddresses", code, id, subaddressIndex, comment);
  }
  for await (const txo of reads.txos(account.id)) {
    if (txo.receivedBlockIndex === undefined) continue;
    const { amount, txOut, subaddressIndex, receivedBlockIndex, spentBlockIndex } = txo;
    const indices = [subaddressIndex, receivedBlockIndex, spentBlockIndex] as const;
    insert(
      "txos",
      txo.id,
      id,
      amount.value,
      amount.tokenId,
      wrapped(txOut.publicKey),
      ...indices,
      undefined,
      txo.keyImage && wrapped(txo.keyImage),
    );
  }
}

/** Encodes bytes as a protobuf message with one field. */
function wrapped(bytes: Uint8Array): Uint8Array {
  return concat(Uint8Array.of(0x0a, bytes.length), bytes);
}

function codeOf(address: PublicAddress): string {
  return encodePrintable({ kind: "publicAddress", address });
}
