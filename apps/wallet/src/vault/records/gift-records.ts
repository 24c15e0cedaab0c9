import { list, optional, type Shape, struct, text, u64 } from "@mobilecoin-ts/documents";
import { moment, type VaultData, VaultRecord } from "./vault-record.ts";

/** A gift that has a reminder, or whose funding is not confirmed yet. Its status is never stored here. */
export interface GiftRecord {
  /** The id of the payment that funds the gift. */
  readonly id: string;
  readonly value: bigint;
  readonly tokenId: bigint;
  readonly note: string;
  /** The time to remind the user if the gift is unclaimed. */
  readonly remindAt: Date | undefined;
  readonly createdAt: Date;
  /** The gift code, or undefined until the gift is in the ledger. */
  readonly code: string | undefined;
}

export const giftRecordsShape: Shape<readonly GiftRecord[]> = list(
  struct<GiftRecord>({
    id: ["id", text],
    value: ["value", u64],
    tokenId: ["token_id", u64],
    note: ["note", text],
    remindAt: ["remind_at", optional(moment)],
    createdAt: ["made_at", moment],
    code: ["code", optional(text)],
  }),
);

export type GiftRecords = VaultRecord<readonly GiftRecord[]>;

/** Opens the stored gifts. `name` identifies the wallet by account and network. */
export function openGiftRecords(vault: VaultData, name: string): Promise<GiftRecords> {
  return VaultRecord.open(vault, `gifts ${name}`, giftRecordsShape, []);
}
