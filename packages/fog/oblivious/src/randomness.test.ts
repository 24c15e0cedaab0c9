// test/integration/enclave-traces checks what the kernel does with an injected source. These tests cover the default source.
import { aesGcm, bytesToHex } from "@mobilecoin-ts/crypto";
import { RandomnessAudit } from "@mobilecoin-ts/curve/internal";
import { expect, test, vi } from "vitest";
import { ExternalNodes } from "./external-nodes.ts";
import { ObliviousMap } from "./oblivious-map.ts";
import { outsideMemory } from "./outside-memory.ts";
import { PartitionedMap } from "./partitions/partitioned-map.ts";
import { createThreads, items, range, seeded } from "./testing/fixtures.ts";

const OPTIONS = { capacity: 64, keySize: 8, valueSize: 8 };
const POOL_BYTES = 16_384;

function countPools(audit: RandomnessAudit): number {
  let count = 0;
  while (audit.tryClaim(POOL_BYTES, () => true)) count++;
  return count;
}

test("a map draws its hash keys from the platform, and four new words for the leaves of every access", () => {
  using audit = new RandomnessAudit();
  const map = new ObliviousMap(OPTIONS);
  expect(countPools(audit)).toBe(1);
  map.lookUp(items(range(1, (3 * POOL_BYTES) / 16)), new Uint8Array(8));
  expect(countPools(audit)).toBe(3);
});

test("the router and each partition draw their own hash keys from the platform", async () => {
  const threads = createThreads();
  using audit = new RandomnessAudit();
  await new PartitionedMap(OPTIONS, threads).opened;
  expect(countPools(audit)).toBe(1 + threads.size);
});

test("every map encrypts its external nodes under a fresh key", () => {
  using audit = new RandomnessAudit();
  using encrypt = vi.spyOn(aesGcm, "encrypt");
  for (let i = 0; i < 2; i++) {
    new ObliviousMap({ ...OPTIONS, outside: outsideMemory(), insideBytes: 1 }).set(items([1]), items([1]));
    audit.claim("the key", 32, encrypt.mock.lastCall![0]);
  }
});

test("external nodes never share a keystream, for any bit of the node number or the write count", () => {
  const keystreams = new Set<string>();
  const storage = {
    prepare() {},
    read: () => expect.unreachable(),
    write: (_: number, ciphertext: Uint8Array) => void keystreams.add(bytesToHex(ciphertext.subarray(0, 16))),
  };
  const nodes = new ExternalNodes({
    storage,
    random: seeded(0),
    nodeSize: 16,
    leafCount: 2 ** 26,
    levelsInside: 1,
  });
  const counter = new DataView(new ArrayBuffer(8));
  for (const nodeBit of range(0, 27)) {
    for (const countBit of range(1, 63)) {
      counter.setBigUint64(0, 1n << BigInt(countBit), true);
      for (let i = 0; i < 2; i++) nodes.store(2 ** nodeBit, new Uint8Array(16), counter);
    }
  }
  expect(keystreams.size).toBe(27 * 63 * 2);
});
