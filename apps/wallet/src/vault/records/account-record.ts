import { bytesToHex, hexToBytes } from "@mobilecoin-ts/crypto";
import {
  bool,
  list,
  mapped,
  optional,
  type Shape,
  struct,
  text,
  u64,
  withDefault,
} from "@mobilecoin-ts/documents";
import type { SwapTerms } from "@mobilecoin-ts/sdk";
import { type VaultData, VaultRecord } from "./vault-record.ts";

/** A swap offer that the user created. The journal has no entry for it, because the taker sends the transaction. */
export interface OwnOffer {
  readonly terms: SwapTerms;
  /** The encoded offer. Undefined once it is taken; see `joinTakenOffers`. */
  readonly bytes: Uint8Array | undefined;
  /** The blocks in which the offer may have been taken, excluding `untilBlock`. See `joinTakenOffers`. */
  readonly fromBlock?: bigint | undefined;
  readonly untilBlock?: bigint | undefined;
}

/** The fields of a swap's history entry that the SDK cannot derive without its store. */
export interface KnownSwap {
  readonly id: string;
  readonly blockIndex: bigint;
  readonly amount: SwapTerms["gives"];
  readonly proceeds: SwapTerms["wants"];
  readonly outputKeys: readonly Uint8Array[];
}

/** The facts about an account that neither the ledger nor the SDK's journal holds. */
export interface AccountRecord {
  /** The first block in which a payment from another device is reported. Undefined until the first sync. */
  readonly alertsFrom: bigint | undefined;
  /** The blocks with a warning that the user has not recognized. After a restore, they precede `alertsFrom`. */
  readonly warned: readonly bigint[];
  /** The number of blocks that need no warning, as long as the wallet's coverage stays the same. See `DeviceAlerts`. */
  readonly checked: { readonly blockCount: bigint; readonly coverage: string } | undefined;
  /** The position and id of a payment in the journal, and the ids up to it that unlocking still has to read. */
  readonly journal:
    | { readonly cursor: bigint; readonly id: string; readonly ids: readonly string[] }
    | undefined;
  /** The recognized spends that `DeviceAlerts` has yet to move to its own record. */
  readonly recognized: readonly string[];
  /** The origin of the vault that last opened the account. A restored backup has a different origin. */
  readonly vault: readonly string[];
  /** The ids of the failed and canceled payments that the user has dismissed. */
  readonly dismissed: readonly string[];
  /** The ids of the payments that the user canceled after their transactions may have left the wallet. */
  readonly canceled: readonly string[];
  readonly offers: readonly OwnOffer[];
  /** Whether `offers` has the taken offers that the SDK's store lacks. See `mayBeTakenOffer`. */
  readonly hasTakenOffers: boolean;
  readonly swaps: readonly KnownSwap[];
  /** The number of resyncs after a replaced or reverted chain, if there were any. It selects the SDK's store. */
  readonly resyncCount?: bigint | undefined;
}

const bytesShape = mapped(text, hexToBytes, bytesToHex);

const amountShape = struct<SwapTerms["gives"]>({ value: ["value", u64], tokenId: ["token_id", u64] });

const termsShape = struct<SwapTerms>({
  gives: ["gives", amountShape],
  wants: ["wants", amountShape],
  tombstoneBlock: ["tombstone_block", optional(u64)],
  partial: [
    "partial",
    optional(
      struct<NonNullable<SwapTerms["partial"]>>({ minFill: ["min_fill", u64], maxFill: ["max_fill", u64] }),
    ),
  ],
});

const offerShape = struct<OwnOffer>({
  terms: ["terms", termsShape],
  bytes: ["bytes", optional(bytesShape)],
  fromBlock: ["from_block", optional(u64)],
  untilBlock: ["until_block", optional(u64)],
});

const swapShape = struct<KnownSwap>({
  id: ["id", text],
  blockIndex: ["block_index", u64],
  amount: ["amount", amountShape],
  proceeds: ["proceeds", amountShape],
  outputKeys: ["output_keys", list(bytesShape)],
});

const checkedShape = struct<NonNullable<AccountRecord["checked"]>>({
  blockCount: ["block_count", u64],
  coverage: ["coverage", text],
});

const journalShape = struct<NonNullable<AccountRecord["journal"]>>({
  cursor: ["cursor", u64],
  id: ["id", text],
  ids: ["ids", list(text)],
});

export const accountRecordShape: Shape<AccountRecord> = struct<AccountRecord>({
  alertsFrom: ["alerts_from", optional(u64)],
  warned: ["warned", withDefault(list(u64), () => [])],
  checked: ["checked", optional(checkedShape)],
  journal: ["journal", optional(journalShape)],
  recognized: ["recognized", withDefault(list(text), () => [])],
  vault: ["vault", withDefault(list(text), () => [])],
  dismissed: ["dismissed", list(text)],
  canceled: ["canceled", withDefault(list(text), () => [])],
  offers: ["offers", list(offerShape)],
  hasTakenOffers: ["has_taken_offers", withDefault(bool, () => true)],
  swaps: ["swaps", withDefault(list(swapShape), () => [])],
  resyncCount: ["resync_count", optional(u64)],
});

export const NEW_ACCOUNT_RECORD: AccountRecord = {
  alertsFrom: undefined,
  warned: [],
  checked: undefined,
  journal: undefined,
  recognized: [],
  vault: [],
  dismissed: [],
  canceled: [],
  offers: [],
  hasTakenOffers: false,
  swaps: [],
};

/** Opens an account's record. `name` identifies the account and its network. */
export function openAccountRecord(vault: VaultData, name: string): Promise<VaultRecord<AccountRecord>> {
  return VaultRecord.open(vault, `tracking ${name}`, accountRecordShape, NEW_ACCOUNT_RECORD);
}
