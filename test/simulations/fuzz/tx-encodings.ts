import { concat } from "@mobilecoin-ts/crypto";
import { DELIMITED, type FoundField, parseFields, VARINT, varint } from "./protobuf-mutation.ts";
import type { FuzzRandom } from "./random.ts";

/** The fields of a message that are messages themselves. A field that is listed twice is chosen twice as often. */
type Layout = readonly (readonly [tag: number, layout: Layout])[];

const flat = (...tags: readonly number[]): Layout => tags.map((tag) => [tag, []]);
const often = (times: number, tag: number, layout: Layout): Layout => new Array(times).fill([tag, layout]);

const PROOF: Layout = [[3, flat(1, 1, 2)]];
const TX_OUT: Layout = [[1, flat(1)], [6, flat(1)], ...flat(2, 3, 4, 5)];
const TX_IN: Layout = [[1, TX_OUT], [3, [[1, TX_OUT]]], ...often(5, 2, PROOF)];
const PREFIX: Layout = [[2, TX_OUT], ...often(6, 1, TX_IN)];
const TX: Layout = [[2, [[1, flat(1, 2, 3)], ...flat(2)]], ...often(7, 1, PREFIX)];

const START_GROUP = 3;
const END_GROUP = 4;

export const BOUNDARY_INDICES: readonly bigint[] = [
  0n,
  1n,
  2n ** 28n - 1n,
  2n ** 28n,
  2n ** 32n,
  2n ** 64n - 1n,
];

/** A field with the number of redundant bytes in its tag and its length. */
interface PaddedField extends FoundField {
  readonly padding?: readonly [tag: number, length: number];
}

/**
 * Rewrites one message inside an encoded transaction in a non-canonical way. Unlike `mutateProtobuf`, most rewrites
 * preserve the transaction, so they reach validation and block formation. Most of them affect a membership proof.
 */
export function reencodeTx(random: FuzzRandom, bytes: Uint8Array, layout: Layout = TX): Uint8Array {
  const fields = parseFields(bytes);
  if (fields === undefined || fields.length === 0) return bytes;
  const [tag, inner] = layout.length === 0 || random.once(5) ? [] : random.pick(layout);
  const nested = fields.filter((field) => field.tag === tag && field.wireType === DELIMITED);
  if (nested.length === 0) return write(rewrite(random, fields));
  const chosen = random.pick(nested);
  const content = reencodeTx(random, chosen.content, inner);
  return write(fields.with(fields.indexOf(chosen), { ...chosen, content }));
}

function rewrite(random: FuzzRandom, fields: readonly PaddedField[]): readonly PaddedField[] {
  const at = random.below(fields.length);
  const field = fields[at]!;
  const insert = (...added: FoundField[]) => fields.toSpliced(random.below(fields.length + 1), 0, ...added);
  const number = (tag: number) => ({ tag, wireType: VARINT, content: varint(random.pick(BOUNDARY_INDICES)) });
  const content = new Uint8Array(0);
  switch (random.below(9)) {
    case 0:
      return fields.with(at, { ...field, padding: [random.below(5), random.below(5)] });
    case 1:
      return fields.with(at, field.wireType === VARINT ? padValue(random, field) : field);
    case 2:
      return fields.toSorted((a, b) => b.tag - a.tag);
    case 3:
      // A later scalar replaces an earlier one, and a later message is merged into it.
      return fields.toSpliced(at, 0, field.wireType === VARINT ? number(field.tag) : field);
    case 4:
      return fields.toSpliced(at, 1, ...split(random, field));
    case 5:
      return fields.toSpliced(at, 1);
    case 6:
      return insert(number(random.pick([1, 2, 15, 2 ** 29 - 1])));
    case 7:
      return insert({ tag: 14, wireType: DELIMITED, content: random.bytes(random.pick([0, 3, 20_000])) });
    default: {
      const depth = random.pick([1, 1, 2, 94, 97, 100]);
      const starts = new Array<FoundField>(depth).fill({ tag: 13, wireType: START_GROUP, content });
      const ends = starts.map(() => ({ tag: random.once(200) ? 12 : 13, wireType: END_GROUP, content }));
      return insert(...starts, number(1), ...ends);
    }
  }
}

function padValue(random: FuzzRandom, field: FoundField): FoundField {
  const last = field.content.length - 1;
  const continued = field.content.with(last, field.content[last]! | 0x80);
  return { ...field, content: concat(continued, varint(0n, random.below(random.pick([2, 9])))) };
}

/** Divides a message's fields between two occurrences of it. */
function split(random: FuzzRandom, field: FoundField): FoundField[] {
  const inner = field.wireType === DELIMITED ? parseFields(field.content) : undefined;
  if (inner === undefined) return [field];
  const at = random.below(inner.length + 1);
  return [inner.slice(0, at), inner.slice(at)].map((part) => ({ ...field, content: write(part) }));
}

function write(fields: readonly PaddedField[]): Uint8Array {
  return concat(
    ...fields.map(({ tag, wireType, content, padding = [0, 0] }) => {
      const key = varint(BigInt(tag) * 8n + BigInt(wireType), padding[0]);
      if (wireType !== DELIMITED) return concat(key, content);
      return concat(key, varint(BigInt(content.length), padding[1]), content);
    }),
  );
}
