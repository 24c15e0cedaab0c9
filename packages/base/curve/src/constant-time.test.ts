import { describe, expect, it } from "vitest";
import { type TracedKernel, tracedKernel } from "../../../../scripts/kernel/traced-kernel.ts";
import { fusedKernel, integerKernel } from "./generated/kernel.ts";
import { plainKernel } from "./generated/plain-kernel.ts";
import { ORDER } from "./index.ts";

// Each WebAssembly variant of the kernel is instrumented to trace its execution. The trace must not depend on secrets.

function scalarBytes(value: bigint): Uint8Array {
  return Uint8Array.from({ length: 32 }, (_, i) => Number((value >> BigInt(8 * i)) & 255n));
}

const secrets = [
  0n,
  1n,
  8n,
  ORDER - 1n,
  ORDER - 2n,
  2n ** 252n,
  2n ** 252n - 1n,
  0x0888888888888888888888888888888888888888888888888888888888888888n,
  0x0777777777777777777777777777777777777777777777777777777777777777n,
  0x0f3a91c5d27be84016d5f0c29ab38e7745ab01def23698cb74105e8d2f6a9bc3n,
];

// Offsets for test data, located after the kernel's own data.
const SCALARS = 0;
const POINTS = 2048;
const OUT = 8192;
const LIST = 12288;
const WORK = 16384;

/**
 * The operations to run with each secret above. `at` is the address of free memory, and `size` is the size of a point.
 */
const operations: Record<string, (kernel: TracedKernel, at: number, size: number) => void> = {
  "one point by a secret": (k, at) => k.call("multiplySecret", at + OUT, at + SCALARS, at + POINTS),
  "two points by a secret": (k, at, size) =>
    k.call("multiplyTwoSecret", at + OUT, at + OUT + size, at + SCALARS, at + POINTS, at + POINTS + size),
  "the base point by a secret": (k, at) =>
    k.call("multiplyFixedSecret", at + OUT, at + SCALARS, k.call("baseFixed")),
  "many points by secrets": (k, at, size) => {
    const list = new Uint32Array(k.memory.buffer, at + LIST, 6);
    for (let i = 0; i < 3; i++) list.set([at + SCALARS + 32 * i, at + POINTS + size * i], 2 * i);
    k.call("multiSecret", at + OUT, 3, at + LIST, at + WORK);
  },
  "a sum chosen by secret bits": (k, at, size) => {
    for (let i = 0; i < 3; i++) k.memory[at + LIST + i] = k.memory[at + SCALARS + i]! & 1;
    k.call("selectedSum", at + OUT, 3, at + LIST, at + POINTS, at + POINTS + 3 * size);
  },
  "the encoding of a secret point": (k, at, size) => {
    k.call("multiplySecret", at + OUT, at + SCALARS, at + POINTS);
    k.call("multiplySecret", at + OUT + size, at + SCALARS + 32, at + POINTS);
    k.call("encodePair", at + OUT + 2 * size, at + OUT + 2 * size + 32, at + OUT, at + OUT + size);
  },
  "the encodings of doubles of secret points": (k, at, size) => {
    k.call("multiplySecret", at + OUT, at + SCALARS, at + POINTS);
    k.call("multiplySecret", at + OUT + size, at + SCALARS + 32, at + POINTS);
    k.call("multiplySecret", at + OUT + 2 * size, at + SCALARS + 64, at + POINTS);
    k.call("encodeDoubled", at + OUT + 3 * size, at + OUT, 3, at + WORK);
  },
  "the Ed25519 encoding of a secret point": (k, at, size) => {
    k.call("multiplySecret", at + OUT, at + SCALARS, at + POINTS);
    k.call("encodeEdwards", at + OUT + size, at + OUT);
  },
  "a point from secret bytes": (k, at) => k.call("fromUniform", at + OUT, at + SCALARS),
  "whether secret points are equal": (k, at) => {
    k.call("multiplySecret", at + OUT, at + SCALARS, at + POINTS);
    k.call("equals", at + OUT, at + POINTS);
  },
  "product of secret scalars": (k, at) =>
    k.call("multiplyAdd", at + OUT, at + SCALARS, at + SCALARS + 32, at + SCALARS + 64),
  "reduction of 64 secret bytes": (k, at) => k.call("fromWide", at + OUT, at + SCALARS),
  "inverse of a secret scalar": (k, at) => k.call("invert", at + OUT, at + SCALARS),
  "inverses of secret scalars": (k, at) => k.call("batchInvert", at + SCALARS, 3, at + WORK),
  "vectors of secret scalars": (k, at) => {
    k.call("scalarsAdd", at + OUT, at + SCALARS, at + SCALARS + 32, 2, 32);
    k.call("scalarsSubtract", at + OUT, at + SCALARS, at + SCALARS + 32, 2, 32);
    k.call("scalarsMultiply", at + OUT, at + SCALARS, at + SCALARS + 32, 2, 32);
    k.call("scalarsInnerProduct", at + OUT, at + SCALARS, at + SCALARS + 32, 2);
    k.call("scalarsPowers", at + OUT, at + SCALARS, at + SCALARS + 32, 3);
  },
  "steps of arithmetic on secret scalars": (k, at) => {
    new Uint16Array(k.memory.buffer, at + LIST, 6).set([0, 1, 2, 3, 3, 1]);
    k.call("scalarsSteps", at + SCALARS, 3, at + LIST, 2);
  },
};

describe.each([
  ["with fused multiply-add", fusedKernel],
  ["with integers", integerKernel],
  ["without SIMD", plainKernel],
])("the kernel %s has the same control flow and memory accesses for every secret", (_name, codeOf) => {
  const kernel = tracedKernel(codeOf());
  const at = kernel.call("heapBase");
  const size = kernel.call("pointBytes");
  kernel.call("baseFixed");
  kernel.memory.copyWithin(at + POINTS, kernel.call("basePoint"), kernel.call("basePoint") + size);
  for (let i = 1; i < 6; i++) kernel.call("double", at + POINTS + size * i, at + POINTS + size * (i - 1));

  const traceOf = (operation: (kernel: TracedKernel, at: number, size: number) => void, index: number) => {
    for (let i = 0; i < 3; i++)
      kernel.memory.set(
        scalarBytes(secrets[(index + i * (index + 1)) % secrets.length]!),
        at + SCALARS + 32 * i,
      );
    return kernel.trace(() => operation(kernel, at, size));
  };

  it.each(Object.entries(operations))("%s", (_operation, operation) => {
    const expected = traceOf(operation, 0);
    expect(expected.events).toBeGreaterThan(10);
    for (let index = 1; index < secrets.length; index++) expect(traceOf(operation, index)).toEqual(expected);
  });

  it("(control: detects that a public multiplication is not constant time)", () => {
    const traces = secrets.map((_, index) =>
      traceOf((k) => k.call("multiplyPublic", at + OUT, at + SCALARS, at + POINTS), index),
    );
    expect(new Set(traces.map((trace) => trace.events)).size).toBeGreaterThan(5);
  });
});
