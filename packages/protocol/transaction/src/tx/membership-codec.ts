import { type Codec, f, fixedBytes, message } from "@mobilecoin-ts/wire";
import {
  MEMBERSHIP_HASH_LENGTH,
  type MembershipRange,
  type TxOutMembershipElement,
  type TxOutMembershipProof,
} from "./membership-proof.ts";

type Reader = Parameters<Codec<TxOutMembershipElement>["merge"]>[0];

const hashCodec = fixedBytes("TxOutMembershipHash", MEMBERSHIP_HASH_LENGTH);

/**
 * The schema codec, which handles every encoding of an element. `membershipElementCodec` falls back to it and must
 * agree with it.
 */
export const declaredElementCodec: Codec<TxOutMembershipElement> = message<TxOutMembershipElement>(
  "TxOutMembershipElement",
  {
    range: f.message(1, message<MembershipRange>("Range", { from: f.uint64(1), to: f.uint64(2) })),
    hash: f.message(2, hashCodec),
  },
);

// The tag byte of each field, which combines its number and wire type.
const RANGE = 0x0a;
const FROM = 0x08;
const TO = 0x10;
const HASH = 0x12;
const HASH_BYTES = 0x0a;

/** The number of messages nested in an element: its range and its hash. */
const INNER_MESSAGES = 2;

/**
 * The codec for a membership proof element: a range of TxOut indices and its 32-byte hash (02 section 2.8). Missing
 * fields decode to zero. `decode` throws `WireError`, with the code `Length` if the hash has the wrong length.
 *
 * Proof elements account for three quarters of the messages in a transaction. When nested in another message, they use
 * a fast path that bypasses the schema for the common layout: both ends of the range followed by the hash, each
 * appearing once.
 */
export const membershipElementCodec: Codec<TxOutMembershipElement> = {
  ...declaredElementCodec,
  // This runs before each element is read, and a literal is much faster than the schema's default.
  defaultValue: () => ({ range: { from: 0n, to: 0n }, hash: hashCodec.defaultValue() }),
  write(writer, element, order) {
    const { range, hash } = element;
    if (range.from === 0n || range.to === 0n || hash.length !== MEMBERSHIP_HASH_LENGTH) {
      declaredElementCodec.write(writer, element, order);
      return;
    }
    writer.uint32(RANGE).fork().uint32(FROM).uint64(range.from).uint32(TO).uint64(range.to).join();
    writer.uint32(HASH).fork().uint32(HASH_BYTES).bytes(hash).join();
  },
  merge(reader, end, current, state) {
    const { pos } = reader;
    const { maxDepth, maxMessages } = state.limits;
    const isAllowed = state.depth < maxDepth && state.messages + INNER_MESSAGES <= maxMessages;
    const element = isAllowed ? readCommonElement(reader, end) : undefined;
    if (element === undefined) {
      reader.pos = pos;
      return declaredElementCodec.merge(reader, end, current, state);
    }
    state.messages += INNER_MESSAGES;
    return element;
  },
};

/**
 * Reads an element in the common layout. Returns undefined if the bytes up to `end` use another layout or an index is
 * 2^28 or more.
 */
function readCommonElement(reader: Reader, end: number): TxOutMembershipElement | undefined {
  const rangeLength = numberAfter(reader, RANGE);
  if (rangeLength === undefined) return undefined;
  const rangeEnd = reader.pos + rangeLength;
  const from = numberAfter(reader, FROM);
  const to = numberAfter(reader, TO);
  if (from === undefined || to === undefined || reader.pos !== rangeEnd) return undefined;
  const hashLength = numberAfter(reader, HASH);
  if (hashLength !== end - reader.pos) return undefined;
  if (numberAfter(reader, HASH_BYTES) !== MEMBERSHIP_HASH_LENGTH) return undefined;
  if (end - reader.pos !== MEMBERSHIP_HASH_LENGTH) return undefined;
  return { range: { from: BigInt(from), to: BigInt(to) }, hash: reader.copy(end) };
}

/** Returns the value or length of the next field if its tag byte is `first`, or undefined otherwise. */
function numberAfter(reader: Reader, first: number): number | undefined {
  return reader.byteAt(reader.pos++) === first ? reader.shortVarint() : undefined;
}

/**
 * The codec for a membership proof (02 section 2.8). `decode` throws `WireError`. It does not check that the elements
 * are consistent.
 */
export const membershipProofCodec: Codec<TxOutMembershipProof> = message<TxOutMembershipProof>(
  "TxOutMembershipProof",
  {
    index: f.uint64(1),
    highestIndex: f.uint64(2),
    elements: f.repeated(3, membershipElementCodec),
  },
);
