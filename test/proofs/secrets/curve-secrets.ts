/** Shows that the curve kernel's secret functions reveal nothing. All of their inputs are secret, except sizes and addresses. */
import { type CurveVariant, createImage, loadModule, readBinary } from "../kernels.ts";
import { reject } from "../proof-error.ts";
import { requireCoverage } from "../wasm/coverage.ts";
import type { Machine } from "../wasm/machine.ts";
import { toBytes } from "../wasm/values.ts";
import { createSecretMachine, SECRET_BYTE, type Secret } from "./secret-machine.ts";

/** The addresses of four large buffers and two small lists, above the static data. */
const [A, B, C, D, LIST, STEPS] = [0x100000, 0x140000, 0x180000, 0x1c0000, 0x200000, 0x200100] as const;
const POINT_BYTES = 384;

/** The arguments of each call of each function that may receive secrets. */
export const SECRET_CALLS: Readonly<Record<string, readonly (readonly number[])[]>> = {
  add: [[A, B, C]],
  subtract: [[A, B, C]],
  double: [[A, B]],
  negate: [[A, B]],
  equals: [[A, B]],
  isIdentity: [[A]],
  setIdentity: [[A]],
  setCoordinates: [[A, B]],
  getCoordinates: [[A, B]],
  decodePair: [
    [A, B, C, D],
    [A, B, C, C],
  ],
  encodePair: [
    [A, B, C, D],
    [A, B, C, C],
  ],
  encodeDoubled: [[A, B, 3, C]],
  fromUniform: [[A, B]],
  decodeEdwards: [[A, B]],
  encodeEdwards: [[A, B]],
  multiplySecret: [[A, B, C]],
  multiplyTwoSecret: [[A, A + POINT_BYTES, B, C, D]],
  multiplyFixedSecret: [[A, B, C]],
  multiSecret: [[A, 2, LIST, D]],
  selectedSum: [[A, 2, B, C, D]],
  multiplyAdd: [[A, B, C, D]],
  fromWide: [[A, B]],
  invert: [[A, B]],
  batchInvert: [[A, 2, B]],
  scalarsAdd: [[A, B, C, 2, 32]],
  scalarsSubtract: [[A, B, C, 2, 32]],
  scalarsMultiply: [[A, B, C, 2, 32]],
  scalarsMultiplyAdd: [[A, B, C, D, 2, 32, 32]],
  scalarsInnerProduct: [[A, B, C, 2]],
  scalarsPowers: [
    [A, B, C, 0],
    [A, B, C, 3],
  ],
  scalarsSteps: [[A, 3, STEPS, 2]],
  scalarsAddTensor: [[A, B, 3, C]],
  wipe: [[]],
};

export const VARIABLE_TIME = "It runs in variable time, and its callers pass only public data.";
const TABLE = "It builds a table for a public generator.";
const NO_DATA = "It receives no data.";

/** The other exports, and why they need not hide their inputs. */
export const PUBLIC_FUNCTIONS: Readonly<Record<string, string>> = {
  doubleMultiplyBasePublic: VARIABLE_TIME,
  doubleMultiplyPublic: VARIABLE_TIME,
  multiplyFixedPublic: VARIABLE_TIME,
  multiplyPublic: VARIABLE_TIME,
  pippenger: VARIABLE_TIME,
  ringSteps: VARIABLE_TIME,
  shiftedSum: VARIABLE_TIME,
  straus: VARIABLE_TIME,
  baseFixed: TABLE,
  makeFixedTable: TABLE,
  makeShiftedTables: TABLE,
  basePoint: NO_DATA,
  fieldMultiplications: NO_DATA,
  heapBase: NO_DATA,
  io: NO_DATA,
  isFused: NO_DATA,
  largestProduct: NO_DATA,
  pippengerWork: NO_DATA,
  pointBytes: NO_DATA,
  scratchSize: NO_DATA,
  shiftedSumWork: NO_DATA,
  shiftedTableBytes: NO_DATA,
  shiftedTableWork: NO_DATA,
  tensorWork: NO_DATA,
};

/** Makes the buffers and the working memory secret, and stores the public lists. */
function resetMemory(machine: Machine<Secret>): void {
  const { memory } = machine;
  memory.fill(Number(machine.call("io")), Number(machine.call("scratchSize")), SECRET_BYTE);
  for (const buffer of [A, B, C, D]) memory.fill(buffer, 16 * POINT_BYTES, SECRET_BYTE);
  memory.write(
    LIST,
    [B, C, B + 32, C + POINT_BYTES].flatMap((address) => toBytes<Secret>(BigInt(address), 4)),
  );
  memory.write(
    STEPS,
    [0, 1, 2, 3, 3, 1].flatMap((index) => toBytes<Secret>(BigInt(index), 2)),
  );
}

/** @throws ProofError */
export function proveCurveHidesSecrets(
  variant: CurveVariant,
  binary = readBinary(variant),
  calls = SECRET_CALLS,
): void {
  const module = loadModule(variant, binary);
  const [image, coverage] = [createImage(module, A), new Uint8Array(binary.length)];
  const machine = createSecretMachine(
    module,
    (address) => image[address] ?? SECRET_BYTE,
    new Uint8Array(binary.length),
  );
  if (module.start !== undefined) machine.invoke(module.start, []);
  machine.coverage = coverage;
  // A secret that one call leaves outside the working memory could reach a branch of any later call.
  let hasLeftovers = false;
  const [scratch, scratchSize] = [Number(machine.call("io")), Number(machine.call("scratchSize"))];
  machine.onAccess = (address, length, isWrite) => {
    hasLeftovers ||=
      isWrite && address < A && (address < scratch || address + length > scratch + scratchSize);
  };
  for (const [name, argumentLists] of Object.entries(calls)) {
    for (const args of argumentLists) {
      resetMemory(machine);
      const globals = [...machine.globals];
      machine.call(name, ...args);
      if (hasLeftovers || globals.some((value, i) => value !== machine.globals[i]))
        reject(`${name} leaves state outside its working memory`);
    }
  }
  // Only public code adds entries, but it shares this function with `multiplyTwoSecret`.
  if (variant !== "plain") machine.call("point-pair/addTwo", A, B, 1, 0, 1);
  requireCoverage(
    module,
    Object.keys(calls).map((name) => machine.find(name)),
    coverage,
  );
}
