/**
 * Reads a wallet that `openEngine({ store })` kept in a `Store` until release 0.11. Its records have the form of a backup:
 * the tables are a consecutive run of `rows-` records, which apply in the order of their names.
 */

import { createHash } from "node:crypto";
import { equalBytes } from "@mobilecoin-ts/crypto";
import type { Store } from "@mobilecoin-ts/sdk";
import type { StoredRecord } from "@mobilecoin-ts/sdk/files";
import { WalletServiceError } from "../../model/error.ts";
import { decodeChanges, encodeChanges, type StoredRow } from "../database/change.ts";
import { CHANGES_PREFIX, nameChanges } from "../database/database-copy.ts";
import { FENCE_KEYRING, KEYRING_NAME } from "../keyring.ts";

/** The record by which a repeated import recognizes its earlier result. It holds a digest of the source's records. */
export const IMPORT_MARK = "imported";

/** The sequence number of an invoice that expires in the year 2223. */
const DISTANT_SEQ = 8e15;

/** Returns the mark for a store's current records. @throws WalletServiceError `FolderEmpty`, `StoreDamaged` */
export async function digestEngineStore(store: Store): Promise<Uint8Array> {
  const keyring = await store.get(KEYRING_NAME);
  if (keyring === undefined || equalBytes(keyring, FENCE_KEYRING)) {
    throw new WalletServiceError(
      "FolderEmpty",
      "the store to import contains no wallet: pass the store that you passed to openEngine, or start the service on its directory if the wallet has already moved to wallet.sqlite",
    );
  }
  const hash = createHash("sha256");
  for await (const { name, bytes } of listRecords(store))
    hash.update(`${name} ${bytes.length} `).update(bytes);
  return hash.digest();
}

/**
 * Lists a store's records, and then its mark. The mark is listed only if the records still match it.
 *
 * @throws WalletServiceError `InUse`, `StoreDamaged`
 */
export async function* readEngineStore(store: Store, mark: Uint8Array): AsyncGenerator<StoredRecord> {
  for await (const { name, bytes } of listRecords(store))
    yield { name, bytes: name.startsWith(CHANGES_PREFIX) ? limitSequenceNumbers(bytes) : bytes };
  if (!equalBytes(await digestEngineStore(store), mark)) {
    throw new WalletServiceError(
      "InUse",
      "the store changed during the import: stop the program that uses it, and import it again",
    );
  }
  yield { name: IMPORT_MARK, bytes: mark };
}

/**
 * Those releases accepted an invoice's expiry in milliseconds, whose sequence number is too large for a database to return.
 * Such a row moves to `DISTANT_SEQ`, where it keeps its order and is still never due.
 */
function limitSequenceNumbers(bytes: Uint8Array): Uint8Array {
  const changes = decodeChanges(bytes);
  const isSafe = ({ seq }: StoredRow) => Number.isSafeInteger(seq);
  if (changes.every((change) => !("put" in change) || change.put.every(isSafe))) return bytes;
  const limit = (row: StoredRow) =>
    isSafe(row)
      ? row
      : Object.assign({}, row, {
          seq: Math.min(DISTANT_SEQ + Math.floor(row.seq / 1e6), Number.MAX_SAFE_INTEGER),
        });
  return encodeChanges(
    changes.map((change) => ("put" in change ? { ...change, put: change.put.map(limit) } : change)),
  );
}

async function* listRecords(store: Store): AsyncGenerator<StoredRecord> {
  let position: number | undefined;
  for (const name of (await store.names("")).toSorted()) {
    const bytes = await store.get(name);
    if (bytes === undefined) throw incomplete();
    if (name.startsWith(CHANGES_PREFIX)) {
      // The engine removed the first records whenever it had appended a snapshot.
      position ??= Number(name.slice(CHANGES_PREFIX.length));
      if (name !== nameChanges(position++)) throw incomplete();
    }
    yield { name, bytes };
  }
}

function incomplete(): WalletServiceError {
  return new WalletServiceError(
    "StoreDamaged",
    "part of the store to import is missing: stop any program that uses it, or restore it from a backup",
  );
}
