import type { DatabaseSync } from "node:sqlite";
import {
  AccountKey,
  decodeAccountKey,
  decodeViewAccountKey,
  encodeAccountKey,
  FIRST_RESERVED_SUBADDRESS,
  mnemonicFromEntropy,
  type PublicAddress,
} from "@mobilecoin-ts/account";
import { equalBytes } from "@mobilecoin-ts/crypto";
import type { AccountOptions, ImportedKeys } from "../../engine/engine.ts";
import { WalletServiceError } from "../../engine/error.ts";
import type { ForeignAccount } from "../source-wallet.ts";
import { readTransactions } from "./read-transactions.ts";
import { Row } from "./row.ts";

/**
 * A sanity limit on the number of addresses. full-service assigns addresses one at a time, and would need weeks to
 * exceed this limit.
 */
const MAX_ADDRESSES = 10_000_000n;

/** Reads an account with its addresses and transactions. @param row A row of the `accounts` table. */
export function readAccount(database: DatabaseSync, row: Row): ForeignAccount {
  const id = row.text("id");
  const select = (query: string) => {
    const statement = database.prepare(query);
    statement.setReadBigInts(true);
    return statement.all(id).map((values) => new Row(values));
  };
  const comments = new Map<bigint, string>();
  let mainAddress: PublicAddress | undefined;
  for (const address of select("SELECT * FROM assigned_subaddresses WHERE account_id = ?")) {
    const index = address.u64("subaddress_index");
    if (index === 0n) mainAddress = address.address("public_address_b58");
    if (index >= FIRST_RESERVED_SUBADDRESS) continue;
    if (index >= MAX_ADDRESSES) {
      throw new WalletServiceError(
        "SourceDamaged",
        `account ${id} has an implausibly high assigned subaddress index: ${index}`,
      );
    }
    comments.set(index, address.text("comment"));
  }
  const unspent = new Map<bigint, bigint>();
  for (const txo of select(
    "SELECT token_id, value FROM txos WHERE account_id = ? AND subaddress_index IS NOT NULL AND received_block_index IS NOT NULL AND spent_block_index IS NULL",
  )) {
    const tokenId = txo.u64("token_id");
    unspent.set(tokenId, (unspent.get(tokenId) ?? 0n) + txo.u64("value"));
  }
  const [counts] = select(
    "SELECT count(*) AS all_of_them, coalesce(sum(submitted_block_index IS NOT NULL AND finalized_block_index IS NULL AND NOT failed), 0) AS open FROM transaction_logs WHERE account_id = ? AND length(tx) > 0",
  );
  return {
    id,
    summary: {
      name: row.text("name"),
      addressCount: comments.size,
      transactionCount: Number(counts?.u64("all_of_them")),
      openCount: Number(counts?.u64("open")),
      unspent,
      blockCount: row.u64("next_block_index"),
    },
    ...readKeys(row, mainAddress),
    comments,
    transactions: { [Symbol.iterator]: () => readTransactions(database, id) },
  };
}

function readKeys(
  row: Row,
  mainAddress: PublicAddress | undefined,
): { readonly keys: ImportedKeys; readonly options: AccountOptions } {
  const options: AccountOptions = {
    name: row.text("name"),
    firstBlockIndex: row.u64("first_block_index"),
    requireSpendSubaddress: row.flag("require_spend_subaddress"),
  };
  const bytes = row.bytes("account_key");
  if (row.flag("view_only")) {
    const viewAccountKey = decodeViewAccountKey(bytes);
    const isManagedByHardwareWallet = row.flag("managed_by_hardware_wallet");
    return {
      keys: { viewAccountKey, isManagedByHardwareWallet, ...(mainAddress && { mainAddress }) },
      options,
    };
  }
  const accountKey = decodeAccountKey(bytes);
  const fog = accountKey.fog === undefined ? {} : { fog: accountKey.fog };
  const isSame = (derived: AccountKey) => equalBytes(encodeAccountKey(derived), encodeAccountKey(accountKey));
  if (row.has("entropy")) {
    const entropy = row.bytes("entropy");
    if (row.u64("key_derivation_version") === 1n) {
      if (isSame(AccountKey.fromRootEntropy(entropy, accountKey.fog))) {
        return { keys: { rootEntropy: entropy }, options: { ...options, ...fog } };
      }
    } else {
      const mnemonic = mnemonicFromEntropy(entropy);
      if (isSame(AccountKey.fromMnemonic(mnemonic, 0, accountKey.fog))) {
        return { keys: { mnemonic }, options: { ...options, ...fog } };
      }
    }
  }
  return { keys: { accountKey }, options };
}
