import { spawnSync } from "node:child_process";
import { fileURLToPath } from "node:url";
import { beforeAll, expect, it } from "vitest";
import type * as Generated from "./generated/kernel.ts";
import type * as GeneratedPlain from "./generated/plain-kernel.ts";
import { Scalar } from "./index.ts";

// Products of doubles are exact only up to four units (with fused multiply-add) or 16.4 units (without SIMD). So few
// inputs approach these limits that testing results alone would miss an omitted carry. The counting kernel records the
// largest product that it sees. Random inputs bring this close to the formulas' bound, with a small margin for limbs
// just over one unit.

const packageRoot = fileURLToPath(new URL("..", import.meta.url));
let generated: typeof Generated & typeof GeneratedPlain;

beforeAll(async () => {
  const { status } = spawnSync(process.execPath, ["scripts/build-kernel.ts", "--counting"], {
    cwd: packageRoot,
  });
  expect(status).toBe(0);
  generated = await import(`${packageRoot}src/generated/counting-kernel.ts`);
});

it.each([
  ["with fused multiply-add", "fusedKernel", 3],
  ["without SIMD", "plainKernel", 12],
] as const)("no limb product exceeds the bound of the kernel %s", (_name, form, units) => {
  const exports = new WebAssembly.Instance(new WebAssembly.Module(generated[form]()), { env: { abort() {} } })
    .exports;
  // Reserve working memory for the sums, beyond the kernel's own data.
  (exports.memory as WebAssembly.Memory).grow(10);
  const memory = new Uint8Array((exports.memory as WebAssembly.Memory).buffer);
  const call = (name: string, ...values: number[]): number =>
    (exports[name] as (...values: number[]) => number)(...values);
  const size = call("pointBytes");
  const at = call("heapBase");
  const [p, q, r, scalar, other, bytes, list, tables, work] = [
    0,
    size,
    2 * size,
    2048,
    2080,
    3072,
    4096,
    8192,
    65_536,
  ].map((offset) => at + offset) as [number, number, number, number, number, number, number, number, number];
  for (let round = 0; round < 100; round++) {
    memory.set(crypto.getRandomValues(new Uint8Array(64)), bytes);
    call("fromUniform", p, bytes);
    memory.set(crypto.getRandomValues(new Uint8Array(64)), bytes);
    call("fromUniform", q, bytes);
    call("add", r, p, q);
    call("subtract", r, r, q);
    call("double", r, r);
    call("negate", r, r);
    call("equals", p, q);
    call("encodePair", bytes, bytes + 32, r, q);
    call("decodePair", p, q, bytes, bytes + 32);
    call("encodeEdwards", bytes, r);
    call("decodeEdwards", r, bytes);
  }
  for (let round = 0; round < 5; round++) {
    memory.set(Scalar.random().toBytes(), scalar);
    memory.set(Scalar.random().toBytes(), other);
    call("multiplySecret", r, scalar, p);
    call("multiplyTwoSecret", p, q, scalar, p, r);
    call("multiplyFixedSecret", r, scalar, call("baseFixed"));
    call("doubleMultiplyBasePublic", r, scalar, p, other);
    call("doubleMultiplyPublic", r, scalar, p, other, q);
    // The scalars and points for members of two rings.
    const operands = work + 4096;
    for (let i = 0; i < 6; i++) memory.set(Scalar.random().toBytes(), operands + 32 * i);
    for (let i = 0; i < 8; i++)
      memory.copyWithin(work + i * size, [p, q, r][i % 3]!, [p, q, r][i % 3]! + size);
    call("ringSteps", bytes, operands, work, 1);
    call("ringSteps", bytes, operands, work, 2);
    new Uint32Array(memory.buffer, list, 4).set([scalar, p, other, q]);
    call("multiSecret", r, 2, list, work);
    call("straus", r, 2, list, work);
    call("pippenger", r, 2, list, 6, work);
    call("makeShiftedTables", tables, p, 2, work);
    new Uint32Array(memory.buffer, list, 4).set([scalar, tables, other, tables + call("shiftedTableBytes")]);
    call("shiftedSum", r, 2, list, work);
  }
  const largest = call("largestProduct");
  expect(largest).toBeLessThan(units * 1.001);
  expect(largest).toBeGreaterThan(0.6 * units);
});
