import {
  AccountKey,
  decodeAccountKey,
  decodeViewAccountKey,
  encodeAccountKey,
  FIRST_RESERVED_SUBADDRESS,
  mnemonicFromEntropy,
} from "@mobilecoin-ts/account";
import { equalBytes } from "@mobilecoin-ts/crypto";
import type { SyncedTxo } from "@mobilecoin-ts/transaction/offline";
import { hasSameKeys } from "../../../api/json-rpc/methods/find-assigned.ts";
import { addAmount, type Balances } from "../../../engine/migration/balances.ts";
import type { AccountOptions, ImportedKeys } from "../../../model/engine.ts";
import { explainDamage } from "../damage.ts";
import type { ForeignAccount } from "../source-wallet.ts";
import { readTransactions } from "./read-transactions.ts";
import type { Row, SourceDatabase } from "./row.ts";

/**
 * A sanity limit on the number of addresses. full-service assigns addresses one at a time, and would need weeks to
 * exceed this limit.
 */
const MAX_ADDRESSES = 10_000_000n;

const LAST_SUBADDRESS = 2n ** 64n - 1n;

/** Reads an account with its addresses and transactions. @param row A row of the `accounts` table. */
export function readAccount(database: SourceDatabase, row: Row): ForeignAccount {
  const id = row.id("id");
  const name = row.text("name");
  const isViewOnly = row.flag("view_only");
  const keys = (isViewOnly ? decodeViewAccountKey : decodeAccountKey)(row.bytes("account_key"));
  const comments = new Map<bigint, string>();
  let mainAddress = keys.defaultSubaddress;
  for (const address of database.iterate("SELECT * FROM assigned_subaddresses WHERE account_id = ?", id)) {
    const index = address.u64("subaddress_index");
    if (index === 0n && isViewOnly) mainAddress = address.address("public_address_b58");
    if (index >= FIRST_RESERVED_SUBADDRESS) continue;
    if (index >= MAX_ADDRESSES) throw new RangeError(`subaddress index ${index} is implausibly high`);
    comments.set(index, address.text("comment"));
  }
  if (!hasSameKeys(mainAddress, keys.defaultSubaddress))
    throw new RangeError("its main address does not belong to its keys");
  const { blockCount, unspent, keyImageCount } = readBalances(database, row);
  const [counts] = database.all(
    "SELECT count(*) AS signed, coalesce(sum(submitted_block_index IS NOT NULL AND finalized_block_index IS NULL AND NOT failed), 0) AS open FROM transaction_logs WHERE account_id = ? AND length(tx) > 0",
    id,
  );
  const [transactionCount, openCount] = [Number(counts?.u64("signed")), Number(counts?.u64("open"))];
  const options: AccountOptions = {
    name,
    firstBlockIndex: row.u64("first_block_index"),
    requireSpendSubaddress: row.flag("require_spend_subaddress"),
    ...(keys instanceof AccountKey && keys.fog && { fog: keys.fog }),
  };
  const isManagedByHardwareWallet = row.flag("managed_by_hardware_wallet");
  return {
    id,
    summary: { name, addressCount: comments.size, transactionCount, openCount, unspent, blockCount },
    snapshot: {
      label: `account ${id}`,
      revision: [comments.size, keyImageCount, transactionCount, openCount].join(" "),
      firstBlock: 0n,
      blockCount,
      firstSubaddress: 0n,
      lastSubaddress: LAST_SUBADDRESS,
      unspent,
    },
    keys:
      keys instanceof AccountKey
        ? findRecoverySecret(row, keys)
        : { viewAccountKey: keys, isManagedByHardwareWallet, mainAddress },
    options,
    comments,
    keyImages: isViewOnly ? { [Symbol.iterator]: () => readKeyImages(database, id) } : [],
    transactions: {
      [Symbol.iterator]: () => readTransactions(database, { id, keys, mainAddress, blockCount }),
    },
  };
}

/** Returns the number of blocks that an account's outputs cover, and its balances after those blocks. */
function readBalances(database: SourceDatabase, account: Row) {
  const id = account.id("id");
  const [outputs] = database.all(
    "SELECT max(received_block_index) + 1 AS blocks, count(key_image) AS key_images FROM txos WHERE account_id = ?",
    id,
  );
  // A resync, which two upgrades force, resets the account's next block but keeps its outputs.
  const [next, covered] = [account.u64("next_block_index"), outputs?.optionalU64("blocks") ?? 0n];
  const blockCount = next > covered ? next : covered;
  const unspent: Balances = new Map();
  const received = database.iterate(
    "SELECT token_id, value, spent_block_index FROM txos WHERE account_id = ? AND subaddress_index IS NOT NULL AND received_block_index IS NOT NULL",
    id,
  );
  // Importing a key image can record a spend in a block that the account has not scanned.
  for (const txo of received)
    if ((txo.optionalU64("spent_block_index") ?? blockCount) >= blockCount) addAmount(unspent, txo.amount());
  return { blockCount, unspent, keyImageCount: outputs?.u64("key_images") };
}

/** Yields the key images that a signer has supplied. @throws WalletServiceError `SourceDamaged` */
function* readKeyImages(database: SourceDatabase, accountId: string): Generator<SyncedTxo> {
  const txos = database.iterate(
    "SELECT public_key, key_image, count(*) AS uses FROM txos WHERE account_id = ? AND key_image IS NOT NULL GROUP BY key_image",
    accountId,
  );
  for (const txo of txos) {
    yield explainDamage(`the key images of account ${accountId}`, () => {
      if (txo.u64("uses") > 1n) throw new RangeError("two outputs have the same key image");
      return { txOutPublicKey: txo.key("public_key"), keyImage: txo.key("key_image") };
    });
  }
}

/** Returns the mnemonic or root entropy from which an account key was derived, or else the key itself. */
function findRecoverySecret(row: Row, accountKey: AccountKey): ImportedKeys {
  const isSame = (derived: AccountKey) => equalBytes(encodeAccountKey(derived), encodeAccountKey(accountKey));
  if (!row.has("entropy")) return { accountKey };
  const entropy = row.bytes("entropy");
  if (row.u64("key_derivation_version") === 1n)
    return isSame(AccountKey.fromRootEntropy(entropy, accountKey.fog))
      ? { rootEntropy: entropy }
      : { accountKey };
  const mnemonic = mnemonicFromEntropy(entropy);
  return isSame(AccountKey.fromMnemonic(mnemonic, 0, accountKey.fog)) ? { mnemonic } : { accountKey };
}
