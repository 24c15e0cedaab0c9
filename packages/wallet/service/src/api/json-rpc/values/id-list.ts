/** The number of leading characters that select an id's bucket. */
const PREFIX_LENGTH = 3;

const HEX = /^(?:[0-9a-f]{2})+$/;

interface Bucket {
  /** The entries, each of which is a two-byte header with the length and the encoding, and then the id. */
  bytes: Buffer;
  length: number;
}

/**
 * A list of distinct ids that are evenly distributed, such as hashes. A million 32-byte ids in hex take about 50 MB, a
 * third of the size of a `Set`, and no operation needs to process all of them in one step.
 */
export class IdList implements Iterable<string> {
  readonly #buckets = new Map<string, Bucket>();
  /** The bucket of each id, in insertion order. */
  readonly #order: Bucket[] = [];

  /** Appends an id unless it is in the list already, and returns whether it was appended. */
  add(id: string): boolean {
    const prefix = id.slice(0, PREFIX_LENGTH);
    const bucket = this.#buckets.get(prefix) ?? { bytes: Buffer.alloc(0), length: 0 };
    const entry = encode(id);
    if (bucket.bytes.subarray(0, bucket.length).includes(entry)) return false;
    const length = bucket.length + entry.length;
    if (length > bucket.bytes.length) {
      const larger = Buffer.alloc(Math.ceil(1.25 * length));
      bucket.bytes.copy(larger);
      bucket.bytes = larger;
    }
    bucket.length += entry.copy(bucket.bytes, bucket.length);
    this.#buckets.set(prefix, bucket);
    this.#order.push(bucket);
    return true;
  }

  /** Yields the ids in insertion order. */
  *[Symbol.iterator](): Generator<string> {
    const readers = new Map<Bucket, Iterator<string>>();
    for (const bucket of this.#order) {
      const reader = readers.get(bucket) ?? decode(bucket);
      readers.set(bucket, reader);
      yield reader.next().value;
    }
  }

  /** Yields the ids in ascending order. */
  *sorted(): Generator<string> {
    for (const prefix of [...this.#buckets.keys()].sort())
      yield* [...decode(this.#buckets.get(prefix)!)].sort();
  }
}

function encode(id: string): Buffer {
  const isHex = HEX.test(id);
  const bytes = Buffer.from(id, isHex ? "hex" : "utf8");
  const header = Buffer.alloc(2);
  header.writeUInt16BE(2 * bytes.length + Number(isHex));
  return Buffer.concat([header, bytes]);
}

function* decode({ bytes, length }: Bucket): Generator<string> {
  for (let start = 0; start < length;) {
    const header = bytes.readUInt16BE(start);
    const end = start + 2 + (header >> 1);
    yield bytes.toString(header % 2 === 1 ? "hex" : "utf8", start + 2, end);
    start = end;
  }
}
