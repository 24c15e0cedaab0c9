import { bytesToHex, hexToBytes } from "@mobilecoin-ts/crypto";
import { list, mapped, optional, type Shape, struct, text, u64, withDefault } from "@mobilecoin-ts/documents";
import type { SwapTerms } from "@mobilecoin-ts/sdk";
import { type VaultData, VaultRecord } from "./vault-record.ts";

/** A swap offer that the user created. The journal has no entry for it, because the taker sends the transaction. */
export interface OwnOffer {
  readonly terms: SwapTerms;
  /** The encoded offer while it is open, or undefined once it has been taken. */
  readonly bytes: Uint8Array | undefined;
  /** The first block in which the offer may have been taken. */
  readonly fromBlock: bigint;
  /** The first block in which it cannot have been taken, or undefined if it never expires. */
  readonly untilBlock: bigint | undefined;
}

/** The facts about an account that neither the ledger nor the SDK's journal holds. */
export interface AccountRecord {
  /** The first block in which a payment from another device is reported. Undefined until the first sync. */
  readonly alertsFrom: bigint | undefined;
  /**
   * The later payments that need no warning: this browser's own, in case the journal is lost, and those that the user
   * has recognized. They are listed individually, because checking funds or a recovery scan can reveal a payment
   * between them.
   */
  readonly recognized: readonly string[];
  /** The origin of the vault that last opened the account. A restored backup has a different origin. */
  readonly vault: readonly string[];
  /** The ids of the failed and canceled payments that the user has dismissed. */
  readonly dismissed: readonly string[];
  /** The ids of the payments that the user canceled after their transactions may have left the wallet. */
  readonly canceled: readonly string[];
  readonly offers: readonly OwnOffer[];
}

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
  bytes: ["bytes", optional(mapped(text, hexToBytes, bytesToHex))],
  fromBlock: ["from_block", u64],
  untilBlock: ["until_block", optional(u64)],
});

export const accountRecordShape: Shape<AccountRecord> = struct<AccountRecord>({
  alertsFrom: ["alerts_from", optional(u64)],
  recognized: ["recognized", withDefault(list(text), () => [])],
  vault: ["vault", withDefault(list(text), () => [])],
  dismissed: ["dismissed", list(text)],
  canceled: ["canceled", withDefault(list(text), () => [])],
  offers: ["offers", list(offerShape)],
});

export const NEW_ACCOUNT_RECORD: AccountRecord = {
  alertsFrom: undefined,
  recognized: [],
  vault: [],
  dismissed: [],
  canceled: [],
  offers: [],
};

/** Opens an account's record. `name` identifies the account and its network. */
export function openAccountRecord(vault: VaultData, name: string): Promise<VaultRecord<AccountRecord>> {
  return VaultRecord.open(vault, `tracking ${name}`, accountRecordShape, NEW_ACCOUNT_RECORD);
}
