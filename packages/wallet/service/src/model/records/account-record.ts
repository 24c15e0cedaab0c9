import {
  AccountKey,
  decodeAccountKey,
  decodeViewAccountKey,
  encodeAccountKey,
  encodeViewAccountKey,
  type PublicAddress,
  type ViewAccountKey,
} from "@mobilecoin-ts/account";
import { type Codec, f, message } from "@mobilecoin-ts/wire";
import { storedAddressCodec } from "./stored-address.ts";

export type AccountKeys = AccountKey | ViewAccountKey;

/** The stored record of an account. */
export interface AccountRecord {
  /** The id that the account had in other wallet software. Otherwise, the id is derived from the main address. */
  readonly migratedId?: string | undefined;
  readonly name: string;
  /**
   * The encoded account key. Exactly one of `accountKey` and `viewAccountKey` is set, and `keysOf` decodes whichever is
   * present.
   */
  readonly accountKey: Uint8Array | undefined;
  readonly viewAccountKey: Uint8Array | undefined;
  /** The mnemonic from which the keys were derived, if it is known. */
  readonly mnemonic: string | undefined;
  /** The account's 32-byte root entropy, if any. */
  readonly rootEntropy: Uint8Array | undefined;
  readonly mainAddress: PublicAddress;
  readonly firstBlockIndex: bigint;
  /** The block from which the service scans verified blocks. Defaults to `firstBlockIndex`. */
  readonly startingBlock?: bigint | undefined;
  readonly requiresSpendSubaddress: boolean;
  /** The subaddress ranges that are tracked in addition to the assigned addresses. Both bounds are inclusive. */
  readonly lookedAt: readonly { readonly first: bigint; readonly last: bigint }[];
  /** Set if the caller names the subaddress indices. It is the upper bound of the import, and otherwise 2. */
  readonly subaddressIndexLimit?: bigint | undefined;
  /** The store's count of restores when the account's next index was last known to be right. Defaults to 0. */
  readonly restoresWhenIndexKnown?: bigint | undefined;
  /** The number of blocks whose payments to unassigned addresses were known when the next index was last stated. */
  readonly blocksWhenIndexKnown?: bigint | undefined;
  /**
   * Set if the next index stays in doubt although its cause may no longer be visible. The named indices of such an account
   * may be repeats of lost sequential assignments.
   */
  readonly hasStoredDoubt?: boolean | undefined;
  /** Whether a rescan is in progress. */
  readonly isResyncing: boolean;
  /** Whether the account has caught up with the ledger since it was added or last rescanned. */
  readonly isInStep: boolean;
  /**
   * Whether the keys existed before the account was added. If so, the account may have received funds before its first
   * block.
   */
  readonly isImported: boolean;
  /** Whether a Ledger device holds the spend key of this view-only account. */
  readonly isManagedByHardwareWallet: boolean;
  /** The account's index on its Ledger device. Defaults to 0. */
  readonly deviceAccountIndex?: number | undefined;
  /** Whether a recovery scan was requested and has not finished. The wallet stores the scan's position. */
  readonly isRecovering: boolean;
}

export const accountRecordCodec: Codec<AccountRecord> = message("Account", {
  name: f.string(1),
  accountKey: f.bytes(2, { optional: true }),
  viewAccountKey: f.bytes(3, { optional: true }),
  mnemonic: f.string(4, { optional: true }),
  rootEntropy: f.bytes(5, { optional: true }),
  mainAddress: f.message(6, storedAddressCodec),
  firstBlockIndex: f.uint64(7),
  requiresSpendSubaddress: f.bool(8),
  lookedAt: f.repeated(9, message("Subaddresses", { first: f.uint64(1), last: f.uint64(2) })),
  isResyncing: f.bool(10),
  isInStep: f.bool(11),
  isImported: f.bool(12),
  isManagedByHardwareWallet: f.bool(13),
  isRecovering: f.bool(14),
  migratedId: f.string(15, { optional: true }),
  deviceAccountIndex: f.uint32(16, { optional: true }),
  subaddressIndexLimit: f.uint64(17, { optional: true }),
  startingBlock: f.uint64(18, { optional: true }),
  restoresWhenIndexKnown: f.uint64(19, { optional: true }),
  hasStoredDoubt: f.bool(20, { optional: true }),
  blocksWhenIndexKnown: f.uint64(21, { optional: true }),
});

/** Decodes the keys in an account record. @throws WireError */
export function keysOf({ accountKey, viewAccountKey }: AccountRecord): AccountKeys {
  return accountKey === undefined
    ? decodeViewAccountKey(viewAccountKey ?? new Uint8Array(0))
    : decodeAccountKey(accountKey);
}

export function storedKeys(keys: AccountKeys): Pick<AccountRecord, "accountKey" | "viewAccountKey"> {
  return keys instanceof AccountKey
    ? { accountKey: encodeAccountKey(keys), viewAccountKey: undefined }
    : { accountKey: undefined, viewAccountKey: encodeViewAccountKey(keys) };
}
