import { bytesToHex, concat, kexRngOutput } from "@mobilecoin-ts/crypto";
import { KEY_IMAGE_CODES, SEARCH_CODES } from "@mobilecoin-ts/fog";
import { describe, expect, test } from "vitest";
import { COUNTER_LENGTH, Egress, SECRET_LENGTH } from "../../../packages/fog/ingest/src/enclave/egress.ts";
import { SPEND_LENGTH } from "../../../packages/fog/ledger/src/calls/index.ts";
import { FINDING_LENGTH } from "../../../packages/fog/ledger/src/enclave/findings.ts";
import { KeyImageMap } from "../../../packages/fog/ledger/src/enclave/key-image-map.ts";
import { BATCH, Kernel, TICKET_SIZE } from "../../../packages/fog/oblivious/src/kernel.ts";
import { ALIAS_SIZE, BatchRouter } from "../../../packages/fog/oblivious/src/partitions/batch-router.ts";
import { computeShareSize } from "../../../packages/fog/oblivious/src/partitions/share-size.ts";
import {
  createThreads,
  range,
  scrambled,
  seeded,
} from "../../../packages/fog/oblivious/src/testing/fixtures.ts";
import { packRecords } from "../../../packages/fog/view/src/enclave/packed-records.ts";
import { RecordStore } from "../../../packages/fog/view/src/enclave/record-store.ts";
import { keyImage, MAP_SHAPES, STORE_SHAPES, searchKey } from "./map-shapes.ts";

// Clients choose their keys. The bounds on overflows and collisions hold only if each hash covers the whole key and has
// its own secret. A trace cannot show that, so these tests compare the hashes with an independent SipHash.

const NO_VALUES = new Uint8Array(0);
const SECRET_SIZE = 16;
const ID_SIZE = 12;
const BUCKET_BYTES = 512;
const BUCKETS = 64;

const wrap = (word: bigint) => BigInt.asUintN(64, word);
const rotate = (word: bigint, bits: bigint) => wrap(word << bits) | (word >> (64n - bits));

function readWords(bytes: Uint8Array): bigint[] {
  return range(0, bytes.length / 8).map((i) => Buffer.from(bytes).readBigUInt64LE(8 * i));
}

/** Returns the SipHash-2-4 digest of a message whose length is a multiple of 8. */
function sipHash(secret: Uint8Array, message: Uint8Array): bigint {
  const [k0 = 0n, k1 = 0n] = readWords(secret);
  let [a, b] = [k0 ^ 0x736f6d6570736575n, k1 ^ 0x646f72616e646f6dn];
  let [c, d] = [k0 ^ 0x6c7967656e657261n, k1 ^ 0x7465646279746573n];
  const mix = (rounds: number) => {
    for (let round = 0; round < rounds; round++) {
      [a, c] = [wrap(a + b), wrap(c + d)];
      [a, b, d] = [rotate(a, 32n), rotate(b, 13n) ^ a, rotate(d, 16n) ^ c];
      [a, c] = [wrap(a + d), wrap(c + b)];
      [b, c, d] = [rotate(b, 17n) ^ c, rotate(c, 32n), rotate(d, 21n) ^ a];
    }
  };
  for (const word of [...readWords(message), BigInt(message.length) << 56n]) {
    d ^= word;
    mix(2);
    a ^= word;
  }
  c ^= 0xffn;
  mix(4);
  return a ^ b ^ c ^ d;
}

/** Returns a key's digests under the first `count` secrets that a kernel with this seed draws. */
function computeDigests(seed: number, key: Uint8Array, count: number): bigint[] {
  const secrets = seeded(seed)(count * SECRET_SIZE);
  return split(secrets, SECRET_SIZE).map((secret) => sipHash(secret, key));
}

/** Maps the upper half of a digest to a number below `limit`. */
const scale = (digest: bigint, limit: number) => Number(((digest >> 32n) * BigInt(limit)) >> 32n);

function split(bytes: Uint8Array, size: number): Uint8Array[] {
  return range(0, bytes.length / size).map((i) => bytes.subarray(i * size, (i + 1) * size));
}

/** Returns the keys that differ from `key` in one bit. */
function flipEachBit(key: Uint8Array): Uint8Array[] {
  return range(0, 8 * key.length).map((bit) => key.with(bit >> 3, key[bit >> 3]! ^ (1 << (bit & 7))));
}

/** Returns one batch per byte position. The keys of a batch are equal except in that byte. */
function chooseBatches(keySize: number): Uint8Array[][] {
  const key = new Uint8Array(keySize).fill(1);
  return range(0, keySize).map((at) => range(0, 256).map((byte) => key.with(at, byte)));
}

/** Bulk-loads keys into an index without an overflow list. Returns the ids and buckets of the keys that fit. */
function stageKeys(seed: number, keySize: number, keys: readonly Uint8Array[]) {
  const kernel = new Kernel(2 ** 20, { random: seeded(seed) });
  const { exports } = kernel;
  exports.createIndex(keySize, BATCH, 1, BUCKETS, 0, BUCKETS);
  kernel.bytes(exports.keysAddress(), BATCH * keySize).set(concat(...keys));
  const tickets = kernel.bytes(exports.ticketsAddress(), exports.stageKeys(keys.length) * TICKET_SIZE);
  const ids = split(tickets, TICKET_SIZE).map((ticket) => Buffer.from(ticket.subarray(0, ID_SIZE)));
  // A bulk load stores the buckets in order, after the buffers. They are numbered here from the first one in use.
  const memory = Buffer.from(exports.memory.buffer, exports.keysAddress());
  const addresses = ids.map((id) => memory.indexOf(id));
  const first = Math.min(...addresses);
  return { ids, buckets: addresses.map((address) => Math.floor((address - first) / BUCKET_BYTES)) };
}

test("control: the SipHash in these tests matches the reference implementation's vector", () => {
  const bytes = Uint8Array.from(range(0, 16));
  expect(sipHash(bytes, bytes)).toBe(0x3f2acc7f57c29bdbn);
});

describe.each(STORE_SHAPES)("in the router of %s", (_name, shape) => {
  test.each([1, 2])("each alias half and the partition hash every bit, with secrets from seed %i", (seed) => {
    const partitions = 64;
    const router = new BatchRouter({ ...shape, partitions, maxShare: 1 }, { random: seeded(seed) });
    for (const key of flipEachBit(scrambled([seed], shape.keySize))) {
      const [low = 0n, high = 0n, partition = 0n] = computeDigests(seed, key, 3);
      const share = router.split("read", { keys: key, values: NO_VALUES }, 1)?.[scale(partition, partitions)];
      expect(readWords(share?.keys ?? NO_VALUES), bytesToHex(key)).toEqual([low | 1n, high]);
    }
  });

  test("keys that differ in one byte neither overflow a share nor collide in an alias half", () => {
    const partitions = 4;
    const maxShare = computeShareSize(256, partitions);
    const router = new BatchRouter({ ...shape, partitions, maxShare }, { random: seeded(1) });
    for (const [at, keys] of chooseBatches(shape.keySize).entries()) {
      const shares = router.split("read", { keys: concat(...keys), values: NO_VALUES }, maxShare);
      expect(shares, `byte ${at}`).toHaveLength(partitions);
      const halves = shares?.flatMap((share) => split(share.keys, ALIAS_SIZE / 2).map(bytesToHex));
      // The padding is one more alias.
      expect(new Set(halves).size, `byte ${at}`).toBe(2 * (keys.length + 1));
    }
  });
});

describe.each([...new Set(MAP_SHAPES.map(([, { keySize }]) => keySize))])(
  "in an index of %i-byte keys",
  (keySize) => {
    test.each([1, 2])("the id and the bucket hash every bit, with secrets from seed %i", (seed) => {
      const keys = flipEachBit(scrambled([seed], keySize));
      const expected = keys.map((key) => {
        const [low = 0n, high = 0n] = computeDigests(seed, key, 2);
        return { id: [low | 1n, BigInt.asUintN(32, high)], bucket: scale(high, BUCKETS) };
      });
      const first = Math.min(...expected.map(({ bucket }) => bucket));
      const { ids, buckets } = stageKeys(seed, keySize, keys);
      expect(ids.map((id) => [id.readBigUInt64LE(0), BigInt(id.readUInt32LE(8))])).toEqual(
        expected.map(({ id }) => id),
      );
      expect(buckets).toEqual(expected.map(({ bucket }) => bucket - first));
    });

    test("keys that differ in one byte neither overflow a bucket nor collide", () => {
      for (const [at, keys] of chooseBatches(keySize).entries()) {
        expect(new Set(stageKeys(1, keySize, keys).ids.map(bytesToHex)).size, `byte ${at}`).toBe(keys.length);
      }
    });
  },
);

describe.each([
  ["one thread", () => undefined],
  ["partitions", createThreads],
])("with %s", (_name, createPool) => {
  test("a view store distinguishes search keys that differ in one bit", async () => {
    const store = new RecordStore(8, createPool());
    await store.addPacked(packRecords([{ searchKey: searchKey(1), payload: NO_VALUES }]));
    const others = flipEachBit(searchKey(1));
    const { codes } = await store.find([searchKey(1), ...others]);
    expect([...codes]).toEqual([SEARCH_CODES.found, ...others.map(() => SEARCH_CODES.notFound)]);
  });

  test("a ledger store distinguishes key images that differ in one bit", async () => {
    const map = new KeyImageMap({ capacity: 8 }, createPool());
    await map.add({ keyImages: keyImage(1), spends: new Uint8Array(SPEND_LENGTH) });
    const others = flipEachBit(keyImage(1));
    const codes = split(await map.find([keyImage(1), ...others]), FINDING_LENGTH).map((finding) =>
      finding.at(-1),
    );
    expect(codes).toEqual([KEY_IMAGE_CODES.spent, ...others.map(() => KEY_IMAGE_CODES.notSpent)]);
  });
});

test("ingest has separate counters for secrets that differ in one bit", () => {
  const secrets = flipEachBit(scrambled([1], SECRET_LENGTH));
  const egress = new Egress(secrets.length, seeded(1));
  expect(secrets.map((secret) => egress.nextSearchKey(secret))).toEqual(
    secrets.map((secret) => kexRngOutput(secret, new Uint8Array(COUNTER_LENGTH))),
  );
});
