import { TransactionError } from "../error.ts";
import {
  byteField,
  bytesField,
  feeField,
  MEMO_DATA_LENGTH,
  type MemoField,
  noteField,
  u64Field,
} from "./memo-field.ts";

/** The length of a memo payload: 2 type bytes and 64 data bytes (02 section 2.7.1). */
export const MEMO_PAYLOAD_LENGTH = 2 + MEMO_DATA_LENGTH;

/** The maximum length of the note in a gift code sender memo, in bytes of UTF-8. */
export const GIFT_CODE_SENDER_NOTE_MAX_BYTES = 57;

/** The maximum length of the note in a gift code funding memo, in bytes of UTF-8. */
export const GIFT_CODE_FUNDING_NOTE_MAX_BYTES = 53;

/** The claimed sender of an output. Trust it only if `validateSenderMemo` accepts the MAC. */
export interface AuthenticatedSender {
  /** The 16-byte short address hash of the sender's subaddress. */
  readonly senderHash: Uint8Array;
  /**
   * The 16-byte MAC. It covers the raw payload bytes, so it must be checked against the payload rather than this
   * record.
   */
  readonly mac: Uint8Array;
}

/**
 * A payment record that senders write to their own change output. Trust it only on that output (see
 * `isTrustedByLocation`).
 */
export interface Destination {
  /** The 16-byte short address hash of the last recipient. */
  readonly recipientHash: Uint8Array;
  /** The number of recipients, from 0 to 255. */
  readonly recipientCount: number;
  /** The fee, which must be less than 2^56. */
  readonly fee: bigint;
  /** The total amount that the sender spent, including the fee. */
  readonly totalOutlay: bigint;
}

/** The fields of each kind of memo (02 section 2.7.2). Amounts are in the smallest unit of the output's token. */
export interface MemoFields {
  unused: object;
  /** 64 bytes of free-form data (MCIP 39). */
  burnRedemption: { readonly data: Uint8Array };
  /** The memo written by the account that redeems a gift code (MCIP 32). */
  giftCodeSender: { readonly fee: bigint; readonly note: string };
  /** `totalOutlay` includes the fee (MCIP 61). */
  defragmentation: { readonly fee: bigint; readonly totalOutlay: bigint; readonly defragId: bigint };
  authenticatedSender: AuthenticatedSender;
  authenticatedSenderWithPaymentRequestId: AuthenticatedSender & { readonly paymentRequestId: bigint };
  authenticatedSenderWithPaymentIntentId: AuthenticatedSender & { readonly paymentIntentId: bigint };
  destination: Destination;
  /** `giftCodeHash` is the 4-byte hash from `giftCodeShortHash`. */
  giftCodeFunding: { readonly giftCodeHash: Uint8Array; readonly fee: bigint; readonly note: string };
  /** `globalIndex` is the ledger index of the gift code's output. */
  giftCodeCancellation: { readonly globalIndex: bigint; readonly fee: bigint };
  destinationWithPaymentRequestId: Destination & { readonly paymentRequestId: bigint };
  destinationWithPaymentIntentId: Destination & { readonly paymentIntentId: bigint };
}

export type MemoKind = keyof MemoFields;

export type MemoOf<Kind extends MemoKind> = { readonly kind: Kind } & MemoFields[Kind];

/** A decrypted and parsed memo, discriminated by `kind` (02 section 2.7.2). */
export type Memo = { [Kind in MemoKind]: MemoOf<Kind> }[MemoKind];

interface MemoLayout<Fields> {
  /** The two type bytes as a single number. The high byte is the category. */
  readonly type: number;
  readonly fields: { readonly [Name in keyof Fields]: MemoField<Fields[Name]> };
}

const sender = { senderHash: bytesField(0, 16), mac: bytesField(48, 16) };

const destination = {
  recipientHash: bytesField(0, 16),
  recipientCount: byteField(16),
  fee: feeField(17, "FeeTooLarge"),
  totalOutlay: u64Field(24),
};

const LAYOUTS: { readonly [Kind in MemoKind]: MemoLayout<MemoFields[Kind]> } = {
  unused: { type: 0x0000, fields: {} },
  burnRedemption: { type: 0x0001, fields: { data: bytesField(0, MEMO_DATA_LENGTH) } },
  giftCodeSender: { type: 0x0002, fields: { fee: feeField(0, "MaxFeeExceeded"), note: noteField(7) } },
  defragmentation: {
    type: 0x0003,
    fields: { fee: feeField(0, "FeeTooLarge"), totalOutlay: u64Field(7), defragId: u64Field(15) },
  },
  authenticatedSender: { type: 0x0100, fields: sender },
  authenticatedSenderWithPaymentRequestId: {
    type: 0x0101,
    fields: { ...sender, paymentRequestId: u64Field(16) },
  },
  authenticatedSenderWithPaymentIntentId: {
    type: 0x0102,
    fields: { ...sender, paymentIntentId: u64Field(16) },
  },
  destination: { type: 0x0200, fields: destination },
  giftCodeFunding: {
    type: 0x0201,
    fields: { giftCodeHash: bytesField(0, 4), fee: feeField(4, "MaxFeeExceeded"), note: noteField(11) },
  },
  giftCodeCancellation: {
    type: 0x0202,
    fields: { globalIndex: u64Field(0), fee: feeField(8, "MaxFeeExceeded") },
  },
  destinationWithPaymentRequestId: {
    type: 0x0203,
    fields: { ...destination, paymentRequestId: u64Field(32) },
  },
  destinationWithPaymentIntentId: {
    type: 0x0204,
    fields: { ...destination, paymentIntentId: u64Field(32) },
  },
};

const KIND_OF_TYPE = new Map((Object.keys(LAYOUTS) as MemoKind[]).map((kind) => [LAYOUTS[kind].type, kind]));

/** Returns the two type bytes of a memo kind as a big-endian number, such as 0x0200 for a destination memo. */
export function memoTypeOf(kind: MemoKind): number {
  return LAYOUTS[kind].type;
}

/**
 * Serializes a memo to its 66-byte payload. Unused bytes are zero.
 *
 * @throws TransactionError in area `memo`:
 * - `BadLength` if a hash, the data or the note has the wrong length.
 * - `Utf8Decoding` if the note has unpaired surrogates.
 * - `FeeTooLarge` (destination and defragmentation memos) or `MaxFeeExceeded` (gift code memos) if the fee is 2^56 or
 *   more.
 */
export function formatMemo(memo: Memo): Uint8Array {
  return format(memo.kind, memo);
}

function format<Kind extends MemoKind>(kind: Kind, memo: MemoFields[Kind]): Uint8Array {
  const { type, fields }: MemoLayout<MemoFields[Kind]> = LAYOUTS[kind];
  const payload = new Uint8Array(MEMO_PAYLOAD_LENGTH);
  payload[0] = type >> 8;
  payload[1] = type & 255;
  const data = payload.subarray(2);
  for (const name in fields) fields[name].write(data, memo[name]);
  return payload;
}

/**
 * Parses a 66-byte memo payload. Unused bytes are ignored, so formatting the result may not reproduce the payload. Keep
 * the original payload if you need to check its MAC.
 *
 * @throws TransactionError in area `memo`: `BadLength` if the payload is not 66 bytes, `UnknownMemoType`, or
 * `Utf8Decoding` if a gift code memo has an invalid note.
 */
export function parseMemo(payload: Uint8Array): Memo {
  requirePayload(payload);
  const type = (payload[0]! << 8) | payload[1]!;
  const kind = KIND_OF_TYPE.get(type);
  if (kind === undefined) {
    throw new TransactionError("memo", "UnknownMemoType", "unknown memo type", { data: { type } });
  }
  // The type checker cannot distribute over the union of kinds, but `LAYOUTS` ties each kind to its fields.
  return { kind, ...readFields(kind, payload.subarray(2)) } as Memo;
}

function readFields<Kind extends MemoKind>(kind: Kind, data: Uint8Array): Partial<MemoFields[Kind]> {
  const { fields }: MemoLayout<MemoFields[Kind]> = LAYOUTS[kind];
  const values: Partial<MemoFields[Kind]> = {};
  for (const name in fields) values[name] = fields[name].read(data);
  return values;
}

/** Throws `BadLength` (area `memo`) if the payload is not 66 bytes long. */
export function requirePayload(payload: Uint8Array): void {
  if (payload.length !== MEMO_PAYLOAD_LENGTH) {
    throw new TransactionError(
      "memo",
      "BadLength",
      `expected a memo payload of ${MEMO_PAYLOAD_LENGTH} bytes, got ${payload.length}`,
      {
        data: { found: payload.length, required: MEMO_PAYLOAD_LENGTH },
      },
    );
  }
}
