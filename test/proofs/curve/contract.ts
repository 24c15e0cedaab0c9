/**
 * Contracts let a proof skip a call. The first call of each form is proved on its own, for all operands within their bounds.
 * Every call then only checks those bounds, and writes results that are arbitrary except for their bounds and their
 * residues. A loop that consists of such calls keeps its bounds by induction.
 *
 * A call's form consists of the arguments that are not pointers, the way in which its operands overlap, and the globals.
 */
import { requireCanonical } from "../arithmetic/canonical.ts";
import { RandomPoint, reduce } from "../arithmetic/congruence.ts";
import { toInteger } from "../arithmetic/domain.ts";
import {
  addConstant,
  BIT,
  constant,
  countAtoms,
  createAtom,
  type Evaluator,
  type Integer,
  isSame,
  ONE,
  scale,
  ZERO,
} from "../arithmetic/integer.ts";
import { interpret, joinBits, type Symbolic } from "../arithmetic/words.ts";
import { reject } from "../proof-error.ts";
import { findFunction } from "../wasm/module.ts";
import { bitLength } from "../wasm/operations.ts";
import { asWord, type Value } from "../wasm/values.ts";
import { type CurveKernel, requireKnown } from "./kernel.ts";
import { getCoordinate, getCoordinates, type Stored } from "./logarithms.ts";
import { evaluateCoordinates, Proof, requireResidues, sizeOfLimb } from "./proof.ts";
import { range, type Shape } from "./shapes.ts";
import { type Coordinates, P, raise, toCanonicalBits } from "./specification.ts";

export interface Operand {
  /** The argument that points to the operand. Without one, `offset` is a static address. */
  readonly argument?: number;
  readonly offset?: number;
  readonly shape: Shape;
}

export interface Signature {
  readonly inputs: readonly Operand[];
  /** The results. A result of the kind `bytes` is the canonical representative of its residue. */
  readonly outputs: readonly Operand[];
  /** Memory that the function may leave with any content. */
  readonly work?: { readonly argument: number; readonly size: number };
  /** Returns the residues of the results in one lane. A list of exponents means that they are powers of the input. */
  readonly formula:
    | ((inputs: readonly Coordinates[], point: Evaluator) => readonly Coordinates[])
    | readonly bigint[];
  /** Returns the logarithms of the results in one lane, which must follow from the formula. */
  readonly logarithms?: (inputs: readonly Integer[], digit: Integer) => readonly Integer[];
}

export interface Contract {
  /** The function's name. Variants differ, and those that lack it ignore the contract. */
  readonly name: string;
  /** Returns the signature for these arguments. It must not depend on the pointers. */
  readonly describe: (...args: number[]) => Signature;
  /** An argument that may be an unknown small number. The contract is proved for each of its values. */
  readonly digitArgument?: number;
  readonly modulus?: bigint;
  /** The contracts that the proof of this one uses. */
  readonly uses?: readonly Contract[];
}

interface Region {
  readonly start: number;
  readonly end: number;
}

/** The static memory that each proved form changes. */
const provedForms = new WeakMap<CurveKernel, Map<string, readonly Region[]>>();
const MAX_DIGITS = 17n;

/** Makes a proof use contracts instead of running their functions. */
export function useContracts(proof: Proof, contracts: readonly Contract[]): Proof {
  for (const contract of contracts) {
    const callee = findFunction(proof.kernel.module, contract.name);
    if (callee !== undefined)
      proof.machine.replacements.set(callee, (args) => applyContract(proof, contract, args));
  }
  return proof;
}

const locate = ({ argument, offset = 0 }: Omit<Operand, "shape">, args: readonly number[]) =>
  offset + (argument === undefined ? 0 : args[argument]!);

function listRegions({ inputs, outputs, work }: Signature, args: readonly number[]) {
  const operands = [...inputs, ...outputs].map((operand) => ({ ...operand, size: operand.shape.size }));
  return [...operands, ...(work === undefined ? [] : [work])].map((operand) => {
    const start = locate(operand, args);
    return { argument: operand.argument, start, end: start + operand.size };
  });
}

/** Groups the pointers whose operands overlap. The members of a group keep their distances wherever it is stored. */
function groupPointers(signature: Signature, args: readonly number[]) {
  const regions = listRegions(signature, args);
  const extents = args.flatMap((address, argument) => {
    const ends = regions.filter((region) => region.argument === argument).map(({ end }) => end);
    return ends.length === 0 ? [] : [{ argument, start: address, end: Math.max(...ends) }];
  });
  const groups: { start: number; end: number; members: number[] }[] = [];
  for (const { argument, start, end } of extents.sort((a, b) => a.start - b.start)) {
    const last = groups.at(-1);
    if (last === undefined || start >= last.end) groups.push({ start, end, members: [argument] });
    else {
      last.end = Math.max(last.end, end);
      last.members.push(argument);
    }
  }
  return groups.sort((a, b) => a.members[0]! - b.members[0]!);
}

function proveOnce(caller: Proof, contract: Contract, args: readonly number[]): readonly Region[] {
  const groups = groupPointers(contract.describe(...args), args);
  const globals = caller.machine.globals.map(requireKnown);
  const form = args.map((value, argument) => {
    const group = groups.findIndex(({ members }) => members.includes(argument));
    return group < 0 ? value : `${group}+${value - groups[group]!.start}`;
  });
  const key = `${contract.name} ${form} ${globals}`;
  const forms = provedForms.get(caller.kernel) ?? new Map<string, readonly Region[]>();
  provedForms.set(caller.kernel, forms);
  if (!forms.has(key)) forms.set(key, proveForm(new Proof(caller.kernel, { globals }), contract, args));
  return forms.get(key)!;
}

/** Proves one form of a contract, and returns the static memory that the function changes. */
function proveForm(proof: Proof, contract: Contract, actual: readonly number[]): Region[] {
  const { machine } = useContracts(proof, contract.uses ?? []);
  const signature = contract.describe(...actual);
  const { inputs, outputs, work, formula } = signature;
  const args = [...actual];
  const words: (Integer | bigint)[] = actual.map((value) => BigInt(value >>> 0));
  for (const { start, end, members } of groupPointers(signature, actual)) {
    const address = proof.reserve(end - start);
    const pointer = createAtom({ low: 0n, high: 2n ** 30n, zeros: 0 }, { kind: "pointer", address });
    for (const argument of members) {
      args[argument] = address + actual[argument]! - start;
      words[argument] = addConstant(pointer, BigInt(actual[argument]! - start));
    }
  }
  for (const operand of inputs) proof.input(operand.shape, locate(operand, args));
  for (const operand of outputs) {
    for (const limb of operand.shape.lanes.flat(2))
      proof.allowWrites(locate(operand, args) + limb.offset, sizeOfLimb(limb));
  }
  if (work !== undefined) proof.allowWrites(locate(work, args), work.size);
  // Inputs may overlap, so they are read after all have been written.
  const before = readLanes(proof, signature, inputs, args);
  if (typeof formula !== "function") for (const [base] of before) proof.logarithms.set(base!, ONE);
  const globals = `${machine.globals}`;
  machine.execute(machine.find(contract.name), words);
  if (`${machine.globals.map(requireKnown)}` !== globals) reject(`${contract.name} changes a global`);

  const point = new RandomPoint(contract.modulus ?? P);
  for (const [lane, results] of readLanes(proof, signature, outputs, args).entries()) {
    if (typeof formula !== "function") requirePowers(proof, results, formula);
    else {
      const expected = formula(
        before[lane]!.map((input) => evaluateCoordinates(point, input)),
        point,
      );
      for (const [i, result] of results.entries()) requireResult(point, result, expected[i]!);
    }
  }
  return toRegions(proof.written);
}

function requirePowers(proof: Proof, results: readonly Stored[], exponents: readonly bigint[]): void {
  for (const [i, result] of results.entries()) {
    const exponent = proof.logarithms.find(result);
    if (exponent === undefined || !isSame(exponent, constant(exponents[i]!)))
      reject("the result is a different power");
  }
}

function requireResult(point: RandomPoint, result: Stored, expected: Coordinates): void {
  const { modulus } = point;
  if (result.kind !== "bytes") requireResidues(point, getCoordinates(result), expected);
  else
    requireCanonical(
      getCoordinate(result),
      modulus,
      (x) => point.evaluate(x) === reduce(expected[0]!, modulus),
    );
}

/** Returns the operands' objects in each lane. */
function readLanes(
  proof: Proof,
  { outputs }: Signature,
  operands: readonly Operand[],
  args: readonly number[],
): Stored[][] {
  const objects = operands.map((operand) => proof.read(operand.shape, locate(operand, args)));
  return outputs[0]!.shape.lanes.map((_, lane) => objects.map((lanes) => lanes[lane]!));
}

function toRegions(addresses: readonly number[]): Region[] {
  const regions: { start: number; end: number }[] = [];
  for (const address of [...addresses].sort((a, b) => a - b)) {
    const last = regions.at(-1);
    if (last?.end === address) last.end++;
    else regions.push({ start: address, end: address + 1 });
  }
  return regions;
}

function applyContract(proof: Proof, contract: Contract, values: readonly Value<Symbolic>[]): [] {
  const { machine } = proof;
  const { digitArgument = -1 } = contract;
  const digit = digitArgument < 0 ? ZERO : interpret(toInteger(asWord(values[digitArgument]), 32), 32, true);
  if (digit.high - digit.low >= MAX_DIGITS) reject("a digit may be out of range");
  const args = values.map((value, i) =>
    i === digitArgument ? Number(digit.low) : Number(machine.resolve(value, "an address")),
  );
  const changed = range(Number(digit.high - digit.low) + 1).flatMap((i) =>
    proveOnce(proof, contract, i === 0 ? args : args.with(digitArgument, Number(digit.low) + i)),
  );
  const signature = contract.describe(...args);
  const regions = listRegions(signature, args);
  const statics = [...changed, ...regions.filter(({ argument }) => argument === undefined)];
  for (const { argument, start, end } of regions) {
    if (argument !== undefined && statics.some((other) => start < other.end && other.start < end)) {
      reject(`an operand of ${contract.name} overlaps its working memory`);
    }
  }
  const before = readLanes(proof, signature, signature.inputs, args);
  const { work } = signature;
  for (const { start, end } of [...changed, ...(work === undefined ? [] : regions.slice(-1))]) {
    machine.onAccess(start, end - start, true);
    machine.memory.fill(start, end - start, undefined);
  }
  const earlierAtoms = countAtoms();
  for (const [lane, inputs] of before.entries()) {
    const residues = digit.low === digit.high ? defineResidues(contract, signature, inputs) : undefined;
    const known = inputs.flatMap((input) => proof.logarithms.find(input) ?? []);
    const logarithms = known.length === inputs.length ? computeLogarithms(signature, known, digit) : [];
    for (const [i, operand] of signature.outputs.entries()) {
      const result = createResult(
        operand.shape,
        lane,
        contract.modulus ?? P,
        inputs,
        residues && ((point) => residues(point)[i]!),
      );
      proof.place(result, locate(operand, args), true);
      if (logarithms[i] !== undefined) proof.logarithms.set(result, logarithms[i]);
    }
  }
  proof.remainingAtoms -= countAtoms() - earlierAtoms;
  if (proof.remainingAtoms < 0) reject("too many calls");
  return [];
}

function computeLogarithms(
  { formula, logarithms }: Signature,
  inputs: readonly Integer[],
  digit: Integer,
): readonly Integer[] {
  if (typeof formula !== "function") return formula.map((exponent) => scale(inputs[0]!, exponent));
  return logarithms?.(inputs, digit) ?? [];
}

function defineResidues({ modulus = P }: Contract, { formula }: Signature, inputs: readonly Stored[]) {
  const results = new WeakMap<Evaluator, readonly Coordinates[]>();
  return (point: Evaluator): readonly Coordinates[] => {
    if (point.modulus !== modulus) reject("a result is used with another modulus");
    if (!results.has(point)) {
      const values = inputs.map((input) => evaluateCoordinates(point, input));
      results.set(
        point,
        typeof formula === "function"
          ? formula(values, point)
          : formula.map((exponent) => [raise(point, values[0]![0]!, exponent)]),
      );
    }
    return results.get(point)!;
  };
}

/** Returns an object whose limbs are arbitrary within their bounds, except that they add up to the given residues. */
function createResult(
  { kind, lanes }: Shape,
  lane: number,
  modulus: bigint,
  inputs: readonly Stored[],
  residues: ((point: Evaluator) => Coordinates) | undefined,
): Stored {
  const layout = lanes[lane]!;
  const operands = inputs.flatMap(({ limbs }) => limbs.flat());
  if (kind === "bytes" && residues !== undefined) {
    let cached: { point: Evaluator; bits: bigint[] } | undefined;
    const bits = range(bitLength(modulus)).map((i) => {
      const residue = (point: Evaluator) => {
        if (cached?.point !== point) cached = { point, bits: toCanonicalBits(point, residues(point)[0]!) };
        return cached.bits[i]!;
      };
      return createAtom(BIT, { kind: "opaque", name: "bit", operands, residue });
    });
    return { kind, layout, limbs: [range(4).map((i) => joinBits(bits.slice(64 * i, 64 * i + 64)))] };
  }
  const limbs = layout.map(([lowest, ...others], coordinate) => {
    const upper = others.map((limb) => createAtom(limb));
    if (residues === undefined) return [createAtom(lowest!), ...upper];
    // The lowest limb has the weight 1, so it can make up the difference.
    const residue = (point: Evaluator) =>
      others.reduce(
        (rest, { weight, bias }, i) => rest - (point.evaluate(upper[i]!) - bias) * weight,
        residues(point)[coordinate]! + lowest!.bias,
      );
    return [createAtom(lowest!, { kind: "opaque", name: "limb", operands, residue }), ...upper];
  });
  return { kind, layout, limbs };
}
