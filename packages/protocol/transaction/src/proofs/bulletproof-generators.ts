import { u32le, utf8 } from "@mobilecoin-ts/crypto";
import {
  Point,
  PointVector,
  type Product,
  type Scalar,
  type ScalarVector,
  StaticTable,
} from "@mobilecoin-ts/curve";
import { shake256 } from "@noble/hashes/sha3.js";

/** The number of generators per party: one for each bit of the widest range (02 section 2.12). */
export const GENERATORS_PER_PARTY = 64;

/** The maximum number of commitments in one proof (02 section 2.12). */
export const MAX_PARTIES = 64;

/**
 * The maximum number of parties whose generators get precomputed tables. This covers a transaction with a total of 16
 * inputs and outputs. The tables double in size on demand and use about 0.35 MB of kernel memory per party.
 */
const MAX_TABLE_PARTIES = 16;

export type GeneratorLetter = "G" | "H";

const CHAIN_TAG = utf8("GeneratorsChain");

/** Derives one party's generators by mapping successive 64-byte blocks of a SHAKE256 stream to the curve. */
function partyGenerators(letter: GeneratorLetter, party: number): Point[] {
  const stream = shake256.create().update(CHAIN_TAG).update(utf8(letter)).update(u32le(party));
  return Array.from({ length: GENERATORS_PER_PARTY }, () => Point.fromUniformBytes(stream.xof(64)));
}

const chains: Record<GeneratorLetter, Point[]> = { G: [], H: [] };

/**
 * Returns the vector generators for parties `0 … parties − 1`. Each party has 64, and generator `i` of party `j` is at
 * index `64·j + i`. A proof over fewer bits uses the first generators of each party.
 *
 * Generators are computed on first use and cached, so the returned array may be longer than requested.
 */
export function vectorGenerators(letter: GeneratorLetter, parties: number): readonly Point[] {
  const chain = chains[letter];
  for (let party = chain.length / GENERATORS_PER_PARTY; party < parties; party++) {
    chain.push(...partyGenerators(letter, party));
  }
  return chain;
}

const tables: Partial<Record<GeneratorLetter, StaticTable>> = {};

function tableFor(letter: GeneratorLetter, parties: number): StaticTable {
  const known = tables[letter];
  const covered = Math.min(parties, MAX_TABLE_PARTIES) * GENERATORS_PER_PARTY;
  if (known !== undefined && known.length >= covered) return known;
  known?.dispose();
  const table = StaticTable.from(vectorGenerators(letter, parties).slice(0, covered));
  tables[letter] = table;
  return table;
}

/**
 * Pairs `scalars` with the generators starting at index `start`, for a sum over proofs of up to `parties` parties. Uses
 * precomputed tables for the generators that have them.
 */
export function generatorProducts(
  letter: GeneratorLetter,
  parties: number,
  start: number,
  scalars: ScalarVector | readonly Scalar[],
): Product[] {
  const table = tableFor(letter, parties);
  const end = start + scalars.length;
  if (end <= table.length) return [{ scalars, points: table.slice(start, end) }];
  const generators = vectorGenerators(letter, parties);
  if (start >= table.length) return [{ scalars, points: generators.slice(start, end) }];
  const split = table.length - start;
  return [
    { scalars: scalars.slice(0, split), points: table.slice(start) },
    { scalars: scalars.slice(split), points: generators.slice(table.length, end) },
  ];
}

/** The generators for a prover that works with secret scalars. They include `−H` as well as `H`, and use no tables. */
export interface ProverGenerators {
  readonly g: PointVector;
  readonly h: PointVector;
  readonly negativeH: PointVector;
}

const proverGenerators = new Map<string, ProverGenerators>();

/**
 * Returns the generators for a proof with `parties` parties and `bits` bits per party. They are cached in kernel
 * memory.
 */
export function generatorsForProver(bits: number, parties: number): ProverGenerators {
  const key = `${bits} ${parties}`;
  const known = proverGenerators.get(key);
  if (known !== undefined) return known;
  const own = (letter: GeneratorLetter) =>
    vectorGenerators(letter, parties).filter(
      (_, at) => at < parties * GENERATORS_PER_PARTY && at % GENERATORS_PER_PARTY < bits,
    );
  const h = own("H");
  const generators = {
    g: PointVector.from(own("G")),
    h: PointVector.from(h),
    negativeH: PointVector.from(h.map((point) => point.negate())),
  };
  proverGenerators.set(key, generators);
  return generators;
}
