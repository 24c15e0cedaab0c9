/** Calls the curve kernel's functions on known inputs, to compare two engines or two builds. */
import { createHash } from "node:crypto";
import { range } from "./shapes.ts";
import { ORDER, P } from "./specification.ts";

export interface Engine {
  call(name: string, ...args: number[]): number;
  read(address: number, length: number): Uint8Array;
  write(address: number, bytes: Uint8Array): void;
}

/** The memory that a workload needs, in pages of 64 KiB. */
export const WORKLOAD_PAGES = 48;

/** Returns an instance of a module in the real engine. */
export function createRealEngine(
  binary: Uint8Array<ArrayBuffer>,
  imports: WebAssembly.Imports = {},
): Engine & { memory: WebAssembly.Memory } {
  const { exports } = new WebAssembly.Instance(new WebAssembly.Module(binary), imports);
  const { memory } = exports;
  if (!(memory instanceof WebAssembly.Memory)) throw new Error("the module exports no memory");
  memory.grow(Math.max(0, WORKLOAD_PAGES - memory.buffer.byteLength / 2 ** 16));
  return {
    memory,
    call(name, ...args) {
      const callee = exports[name];
      if (typeof callee !== "function") throw new Error(`the module does not export ${name}`);
      return Number(callee(...args) ?? 0) >>> 0;
    },
    read: (address, length) => new Uint8Array(memory.buffer, address, length).slice(),
    write: (address, bytes) => new Uint8Array(memory.buffer).set(bytes, address),
  };
}

const hash = (label: string) => createHash("sha512").update(label).digest();
const encodeNumber = (value: bigint) => Buffer.from(value.toString(16).padStart(64, "0"), "hex").reverse();
const EDGE_SCALARS = [0n, 1n, ORDER - 1n, 2n ** 252n, 2n ** 252n - 1n];
const EDGE_ELEMENTS = [0n, 1n, P - 1n, P, P + 1n, 2n ** 255n - 1n, 2n ** 256n - 1n, 2n ** 51n];

/**
 * Returns the result of each call. Points are reported by their encodings.
 *
 * @param count The number of inputs. With 2, it skips the slowest calls, so that an interpreter can run it.
 */
export function runWorkload(engine: Engine, count: number): string[] {
  const { call } = engine;
  const size = call("pointBytes");
  const [scalars, points, out, bytes, list, table, work] = [
    0x80000, 0x90000, 0xa0000, 0xb0000, 0xc0000, 0x100000, 0x200000,
  ];
  const [scalar, point] = [
    (i: number) => scalars + 32 * (i % count),
    (i: number) => points + size * (i % count),
  ];
  const results: string[] = [];
  /** Records a call's return value, and the bytes that it has written to `out`. */
  const record = (length: number, name: string, ...args: number[]) =>
    results.push(`${name} ${call(name, ...args)} ${Buffer.from(engine.read(out, length)).toString("hex")}`);
  const recordPoint = (name: string, ...args: number[]) => {
    call(name, bytes, ...args);
    record(32, "encodeEdwards", out, bytes);
  };
  const writeList = (address: (i: number) => number) =>
    engine.write(
      list,
      new Uint8Array(Uint32Array.from(range(count).flatMap((i) => [scalar(i), address(i)])).buffer),
    );

  for (const i of range(count)) {
    engine.write(bytes, hash(`input ${i}`));
    call("fromWide", scalar(i), bytes);
    call("fromUniform", point(i), bytes);
    if (EDGE_SCALARS[i - 2] !== undefined) engine.write(scalar(i), encodeNumber(EDGE_SCALARS[i - 2]!));
  }
  if (count > 2) call("setIdentity", point(count - 1));
  for (const i of count > 2 ? range(8) : [0]) {
    for (const name of ["add", "subtract"]) recordPoint(name, point(i), point(i + 1));
    for (const name of ["double", "negate"]) recordPoint(name, point(i));
    for (const other of [i, i + 1]) record(0, "equals", point(i), point(other));
    record(0, "isIdentity", point(count - 1 - i));
    for (const other of [i, i + 1]) {
      record(other === i ? 32 : 64, "encodePair", out, out + 32, point(i), point(other));
      record(0, "decodePair", work, work + size, out, other === i ? out : out + 32);
      record(128, "getCoordinates", out, work);
    }
    engine.write(table, Buffer.concat([encodeNumber(EDGE_ELEMENTS[i]!), hash(`a ${i}`), hash(`b ${i}`)]));
    record(0, "decodePair", work, work + size, table, table + 32);
    record(0, "decodeEdwards", work, table + 32);
    record(128, "getCoordinates", out, work);
    call("setCoordinates", work, table);
    record(128, "getCoordinates", out, work);
    record(32, "multiplyAdd", out, scalar(i), scalar(i + 1), scalar(i + 2));
    for (const name of ["multiplySecret", "multiplyPublic"]) recordPoint(name, scalar(i), point(i + 1));
  }
  for (const name of ["scalarsAdd", "scalarsSubtract", "scalarsMultiply"])
    record(32 * (count - 1), name, out, scalars, scalars + 32, count - 1, 32);
  record(32 * count, "scalarsMultiplyAdd", out, scalars, scalars, scalar(1), count, 32, 0);
  record(32, "scalarsInnerProduct", out, scalars, scalars + 32, count - 1);
  record(32 * count, "scalarsPowers", out, scalar(0), scalar(1), count);
  engine.write(
    list,
    new Uint8Array(Uint16Array.from(range(3 * count), (i) => (7 * i) % (2 + Math.floor(i / 3))).buffer),
  );
  record(32 * (count + 2), "scalarsSteps", out, 2, list, count);
  record(32 * count, "encodeDoubled", out, points, count, work);
  recordPoint("selectedSum", count >> 1, scalars, points, point(count >> 1));
  writeList(point);
  recordPoint("pippenger", count, list, 5, work);
  recordPoint("straus", count, list, work);
  engine.write(out, engine.read(scalars, 32 * count));
  record(32 * count, "batchInvert", out, count, work);
  record(32, "scalarsPowers", out, scalar(0), scalar(1), 0);
  for (const i of range(4)) engine.write(table + i * size, engine.read(point(i), size));
  engine.write(list, Buffer.concat(range(3).map((i) => engine.read(scalar(i), 32))));
  record(96, "ringSteps", out, list, table, 1);
  if (count === 2) return results;

  writeList(point);
  recordPoint("pippenger", count - 1, list, 9, work);
  recordPoint("multiSecret", count, list, work);
  record(32, "invert", out, scalar(0));
  engine.write(out, new Uint8Array(32 * 64));
  record(32 * 64, "scalarsAddTensor", out, scalar(count - 8), 6, work);
  call("makeFixedTable", table, point(0));
  for (const i of range(8)) {
    for (const name of ["multiplyFixedSecret", "multiplyFixedPublic"]) recordPoint(name, scalar(i), table);
    recordPoint("multiplyFixedSecret", scalar(i), call("baseFixed"));
    recordPoint("multiplyTwoSecret", work, scalar(i), point(i), point(i + 1));
    record(32, "encodeEdwards", out, work);
    recordPoint("doubleMultiplyPublic", scalar(i), point(i), scalar(i + 1), point(i + 1));
    recordPoint("doubleMultiplyBasePublic", scalar(i), point(i), scalar(i + 1));
    for (const members of [1, 2]) record(96 * members, "ringSteps", out, scalar(i), point(i >> 1), members);
  }
  call("makeShiftedTables", table, points, count, work);
  writeList((i) => table + i * call("shiftedTableBytes"));
  recordPoint("shiftedSum", count, list, work);
  return results;
}
