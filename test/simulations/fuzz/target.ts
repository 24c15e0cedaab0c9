import { bytesToHex } from "@mobilecoin-ts/crypto";
import { cpuMs } from "./cpu-time.ts";
import { mutateProtobuf, repeatedField } from "./protobuf-mutation.ts";
import type { FuzzRandom } from "./random.ts";

/** A violation of a decoder's contract. */
export class Finding extends Error {
  constructor(message: string, cause?: unknown) {
    super(message, { cause });
    this.name = "Finding";
  }
}

/** An error class that a decoder may throw. */
export type ErrorClass = abstract new (...args: never[]) => Error;

/** A decoder under test. */
export interface Target {
  readonly name: string;
  /** The target's relative share of the inputs. Expensive decoders have low weights. */
  readonly weight: number;
  /** Runs a one-time check for problems that random inputs rarely reveal. @throws Finding */
  probe(): void;
  /** Generates an input. */
  draw(random: FuzzRandom): Uint8Array | string;
  /** Returns whether the decoder accepted the input. @throws Finding if the decoder violates its contract. */
  check(input: Uint8Array | string): boolean;
}

/** The requirements that a decoder must meet. */
export interface Contract<Input, Value> {
  readonly name: string;
  readonly weight: number;
  readonly samples: readonly Input[];
  readonly mutate: (random: FuzzRandom, sample: Input, other: Input) => Input;
  /** An additional check that runs once at the start of each run. */
  readonly probe?: () => void;
  /** The error classes that `decode` may throw. */
  readonly errors: readonly ErrorClass[];
  readonly decode: (input: Input) => Value;
  /** The matching encoder, if there is one. Its output must decode to the same value. */
  readonly encode?: (value: Value) => Input;
  /** Whether each value has exactly one encoding. If so, re-encoding a decoded value must reproduce the input. */
  readonly canonical?: boolean;
  /** An additional check on accepted values, which throws a `Finding` on failure. */
  readonly also?: (value: Value, input: Input) => void;
}

/** Creates a target for a binary decoder. */
export function bytesTarget<Value>(contract: Contract<Uint8Array, Value>): Target {
  return target(contract, (input) => input instanceof Uint8Array);
}

/**
 * Creates a target for a protobuf decoder. The target mutates individual fields, and checks that decoding does not take
 * quadratic time.
 */
export function messageTarget<Value>(contract: Omit<Contract<Uint8Array, Value>, "mutate">): Target {
  const probe = () => checkScaling(contract.decode);
  return bytesTarget({ ...contract, mutate: mutateProtobuf, probe });
}

const PROBED_TAGS = 12;
const FEW_FIELDS = 5000;
const MANY_FIELDS = 4 * FEW_FIELDS;
/**
 * The time below which the scaling check is skipped, in milliseconds. A decoder that decodes `MANY_FIELDS` fields
 * faster than this passes immediately.
 */
const QUICK_MS = 100;
/**
 * The maximum factor by which decoding may slow down when the input has four times as many fields. The factor is 4 for
 * a linear decoder and 16 for a quadratic decoder.
 */
const LARGEST_RATIO = 10;

/** Checks that decoding four times as many fields takes roughly four times as long. @throws Finding */
export function checkScaling(decode: (bytes: Uint8Array) => unknown): void {
  const timeOf = (bytes: Uint8Array): number => {
    const start = cpuMs();
    try {
      decode(bytes);
    } catch {
      // Only the time matters here, not whether the input is accepted.
    }
    return cpuMs() - start;
  };
  for (let tag = 1; tag <= PROBED_TAGS; tag++) {
    for (const wireType of [0, 2] as const) {
      const many = repeatedField(tag, wireType, MANY_FIELDS);
      if (timeOf(many) < QUICK_MS) continue;
      // Take the best of three runs, because garbage collection may interfere.
      const best = (bytes: Uint8Array) => Math.min(timeOf(bytes), timeOf(bytes), timeOf(bytes));
      const manyMs = best(many);
      const ratio = manyMs / best(repeatedField(tag, wireType, FEW_FIELDS));
      if (manyMs < QUICK_MS || ratio < LARGEST_RATIO) continue;
      throw new Finding(
        `takes ${ratio.toFixed(0)} times as long for 4 times as many fields (${manyMs.toFixed(0)} ms for ` +
          `${MANY_FIELDS} of field ${tag})`,
      );
    }
  }
}

/** Creates a target for a text parser. */
export function textTarget<Value>(contract: Contract<string, Value>): Target {
  return target(contract, (input) => typeof input === "string");
}

function target<Input extends Uint8Array | string, Value>(
  contract: Contract<Input, Value>,
  isInput: (input: Uint8Array | string) => input is Input,
): Target {
  const { name, weight, samples, mutate } = contract;
  if (samples.length === 0) throw new TypeError(`${name} has no samples`);
  for (const sample of samples) {
    try {
      contract.decode(sample);
    } catch (cause) {
      throw new TypeError(`a sample of ${name} was rejected: ${describe(cause)}; ${show(sample)}`, { cause });
    }
  }
  return {
    name,
    weight,
    probe: () => contract.probe?.(),
    draw: (random) => mutate(random, random.pick(samples), random.pick(samples)),
    check(input) {
      if (!isInput(input)) throw new TypeError(`wrong input type for ${name}`);
      let value: Value;
      try {
        value = contract.decode(input);
      } catch (error) {
        if (contract.errors.some((allowed) => error instanceof allowed)) return false;
        throw new Finding(`threw ${describe(error)}`, error);
      }
      checkEncoding(contract, input, value);
      contract.also?.(value, input);
      return true;
    },
  };
}

function checkEncoding<Input extends Uint8Array | string, Value>(
  { decode, encode, canonical }: Contract<Input, Value>,
  input: Input,
  value: Value,
): void {
  if (encode === undefined) return;
  let encoded: Input;
  let again: Input;
  try {
    encoded = encode(value);
    again = encode(decode(encoded));
  } catch (error) {
    throw new Finding(`cannot encode an accepted value or decode the result: ${describe(error)}`, error);
  }
  if (!same(encoded, again)) throw new Finding(`the value changed in a round trip: ${show(encoded)}`);
  if (canonical === true && !same(encoded, input)) {
    throw new Finding(`accepted a non-canonical encoding; the canonical one is ${show(encoded)}`);
  }
}

function same(a: Uint8Array | string, b: Uint8Array | string): boolean {
  if (typeof a === "string" || typeof b === "string") return a === b;
  return a.length === b.length && a.every((byte, index) => byte === b[index]);
}

/** Formats an input for printing: text as a JSON string, and bytes as hex. */
export function show(input: Uint8Array | string): string {
  return typeof input === "string" ? JSON.stringify(input) : bytesToHex(input);
}

function describe(error: unknown): string {
  return error instanceof Error ? `${error.name}: ${error.message}` : String(error);
}

/** Calls `run` and allows it to throw only the given error classes. @throws Finding for any other error. */
export function throwsOnly(errors: readonly ErrorClass[], run: () => unknown): void {
  try {
    run();
  } catch (error) {
    if (errors.some((allowed) => error instanceof allowed)) return;
    throw new Finding(`accepted the input, then threw ${describe(error)}`, error);
  }
}
