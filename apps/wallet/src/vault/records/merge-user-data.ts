import { bytesToHex } from "@mobilecoin-ts/crypto";
import { DocumentError, type Shape } from "@mobilecoin-ts/documents";
import { removeProofs } from "../../codes/offer-proofs.ts";
import { accountRecordShape, NEW_ACCOUNT_RECORD } from "./account-record.ts";
import { contactsSchema } from "./contact-records.ts";
import { giftRecordsShape } from "./gift-records.ts";
import { mergeNetworkRecords, NEW_NETWORK_RECORD, networkRecordShape } from "./network-record.ts";
import { notesShape } from "./note-records.ts";
import { requestsShape } from "./request-records.ts";
import { formatRecord, parseRecord } from "./vault-record.ts";

type Merge = (mine: unknown, theirs: unknown, kind: string) => unknown;

/** The merge rules, keyed by the first word of a record's kind. */
const MERGES: ReadonlyMap<string, Merge> = new Map([
  // Anyone can create a backup that turns off auto-lock, without this vault's password.
  ["settings", (mine) => mine],
  // A backup from another device must not silence warnings on this one.
  ["recognized", (mine) => mine],
  ["people", merging(contactsSchema, [], (a, b) => union(a, b, ({ addressHash }) => addressHash))],
  ["network", merging(networkRecordShape, NEW_NETWORK_RECORD, mergeNetworkRecords)],
  ["notes", merging(notesShape, new Map(), (a, b) => new Map([...b, ...a]))],
  [
    "requests",
    merging(requestsShape, [], (a, b) => union(a, b, ({ id }) => id).sort((x, y) => +y.at - +x.at)),
  ],
  [
    "gifts",
    merging(giftRecordsShape, [], (a, b) =>
      union(a, b, ({ id }) => id).sort((x, y) => +x.createdAt - +y.createdAt),
    ),
  ],
  // Only warnings, swaps and open offers, which still have their bytes, are merged. The other fields describe one device.
  [
    "tracking",
    merging(accountRecordShape, NEW_ACCOUNT_RECORD, (a, b) => ({
      ...a,
      warned: union(a.warned, b.warned, (blockIndex) => blockIndex),
      swaps: union(a.swaps, b.swaps, ({ id }) => id),
      offers: union(
        a.offers,
        b.offers.filter(({ bytes }) => bytes !== undefined),
        ({ bytes }) => bytes && bytesToHex(removeProofs(bytes)),
      ),
    })),
  ],
]);

/**
 * Returns this vault's record of `kind` with the items that only another vault's record has. A kind without a merge rule
 * is copied only if this vault has no such record.
 */
export function mergeUserData(kind: string, mine: unknown, theirs: unknown): unknown {
  const merge = MERGES.get(kind.split(" ")[0] ?? "");
  return merge === undefined ? (mine ?? theirs) : merge(mine, theirs, kind);
}

/** Creates a rule for a `VaultRecord`. It changes nothing if either record does not match the schema. */
function merging<T>(shape: Shape<T>, initial: NoInfer<T>, merge: (mine: T, theirs: T) => NoInfer<T>): Merge {
  return (mine, theirs, kind) => {
    const read = (stored: unknown) => parseRecord(kind, shape, stored, initial);
    try {
      return typeof theirs === "string" ? formatRecord(kind, shape, merge(read(mine), read(theirs))) : mine;
    } catch (error) {
      if (error instanceof DocumentError) return mine;
      throw error;
    }
  };
}

function union<T>(
  mine: readonly T[],
  theirs: readonly T[],
  keyOf: (item: T) => string | bigint | undefined,
): T[] {
  const known = new Set(mine.map(keyOf));
  return [...mine, ...theirs.filter((item) => !known.has(keyOf(item)))];
}
