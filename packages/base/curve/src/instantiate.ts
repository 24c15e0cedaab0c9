import { compileWasm } from "@mobilecoin-ts/runtime/internal";

/** The exports of every kernel variant. Numbers are addresses unless noted otherwise (see src/kernel/index.ts). */
export interface KernelExports {
  readonly memory: Pick<WebAssembly.Memory, "buffer" | "grow">;
  isFused(): number;
  fieldMultiplications(): number;
  io(): number;
  scratchSize(): number;
  basePoint(): number;
  /** Returns the size of a point in bytes. */
  pointBytes(): number;
  heapBase(): number;
  wipe(): void;
  decodePair(outA: number, outB: number, bytesA: number, bytesB: number): number;
  encodePair(bytesA: number, bytesB: number, a: number, b: number): void;
  decodeEdwards(out: number, bytes: number): number;
  encodeEdwards(bytes: number, p: number): void;
  fromUniform(out: number, bytes: number): void;
  isIdentity(p: number): number;
  add(out: number, p: number, q: number): void;
  subtract(out: number, p: number, q: number): void;
  double(out: number, p: number): void;
  negate(out: number, p: number): void;
  equals(p: number, q: number): number;
  setIdentity(out: number): void;
  setCoordinates(out: number, bytes: number): void;
  getCoordinates(bytes: number, p: number): void;
  multiplySecret(out: number, scalar: number, p: number): void;
  multiplyTwoSecret(outA: number, outB: number, scalar: number, a: number, b: number): void;
  encodeDoubled(bytes: number, points: number, n: number, work: number): void;
  doubleMultiplyPublic(out: number, a: number, p: number, b: number, q: number): void;
  ringSteps(bytes: number, scalars: number, points: number, members: number): void;
  makeFixedTable(table: number, p: number): void;
  multiplyFixedSecret(out: number, scalar: number, table: number): void;
  multiplyFixedPublic(out: number, scalar: number, table: number): void;
  multiplyPublic(out: number, scalar: number, p: number): void;
  doubleMultiplyBasePublic(out: number, a: number, p: number, b: number): void;
  baseFixed(): number;
  multiSecret(out: number, n: number, list: number, work: number): void;
  selectedSum(out: number, n: number, bits: number, zeros: number, ones: number): void;
  straus(out: number, n: number, list: number, work: number): void;
  makeShiftedTables(tables: number, points: number, n: number, work: number): void;
  shiftedTableWork(): number;
  shiftedSum(out: number, n: number, list: number, work: number): void;
  shiftedSumWork(): number;
  shiftedTableBytes(): number;
  pippenger(out: number, n: number, list: number, bits: number, work: number): void;
  pippengerWork(n: number, bits: number): number;
  scalarsAdd(out: number, a: number, b: number, n: number, step: number): void;
  scalarsSubtract(out: number, a: number, b: number, n: number, step: number): void;
  scalarsMultiply(out: number, a: number, b: number, n: number, step: number): void;
  scalarsInnerProduct(out: number, a: number, b: number, n: number): void;
  scalarsAddTensor(out: number, first: number, count: number, work: number): void;
  tensorWork(count: number): number;
  scalarsSteps(scalars: number, count: number, steps: number, n: number): void;
  scalarsPowers(out: number, x: number, first: number, n: number): void;
  multiplyAdd(out: number, a: number, b: number, addend: number): void;
  fromWide(out: number, wide: number): void;
  invert(out: number, a: number): void;
  batchInvert(scalars: number, n: number, work: number): void;
}

/** Instantiates the kernel synchronously. @throws Error if the engine lacks WebAssembly or a required feature. */
export function instantiate(code: Uint8Array<ArrayBuffer>): KernelExports {
  const instance = new WebAssembly.Instance(compileWasm(code), {
    env: {
      abort() {
        throw new Error("curve kernel aborted");
      },
    },
  });
  return instance.exports as object as KernelExports;
}
