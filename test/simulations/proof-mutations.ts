/**
 * `npm run simulate -- proofs`: flips single bits in the constants and instructions of the curve kernel, and checks that the
 * proofs reject the changes that alter a result in the real engine. `--verifier` and `--forgeries` test the transaction verifier instead.
 */
import { createHash } from "node:crypto";
import { isDeepStrictEqual, parseArgs } from "node:util";
import { runInNewContext } from "node:vm";
import type { Claim } from "../proofs/curve/claim.ts";
import { listClaims } from "../proofs/curve/claims.ts";
import { CurveKernel } from "../proofs/curve/kernel.ts";
import { createRealEngine, runWorkload } from "../proofs/curve/workload.ts";
import { CURVE_VARIANTS, type CurveVariant, loadModule, readBinary } from "../proofs/kernels.ts";
import { mutateVerifier, sampleMutations, sweepForgeries } from "./forgery/commands.ts";

const USAGE = `usage: npm run -s simulate -- proofs [--mutations N] [--seed N]
       npm run -s simulate -- proofs --forgeries N [--seed N]
       npm run -s simulate -- proofs --verifier [NAME... | --mutations N [--seed N]]

By default, changes one constant or one instruction of the curve kernel at a time, and checks that the proofs reject at least
95% of the changes that alter a result. Prints each survivor.

  --mutations N  the number of result-changing mutations for each of the three variants (default: 300),
                 or the number of verifier mutations (default: all)
  --seed N       selects the mutations or the forgery variants (default: random)
  --forgeries N  checks that validators reject up to N variants of each forged transaction
  --verifier     removes each check from the transaction verifier, and checks that a forgery then passes
`;

const TARGET = 0.95;
/** The workload has more inputs than any claim, so that it also reveals changes that affect only larger sizes. */
const WORKLOAD_INPUTS = 21;
const WORKLOAD_TIMEOUT_MS = 5_000;

type Binary = Uint8Array<ArrayBuffer>;

/** Some bytes of the module that a mutation may change. */
interface Site {
  readonly description: string;
  readonly start: number;
  readonly length: number;
}

/** Returns the constants and the other instructions, separately. */
function listSites(variant: CurveVariant): [Site[], Site[]] {
  const [constants, others]: [Site[], Site[]] = [[], []];
  const { functions, data } = loadModule(variant);
  for (const { name: owner, code = [] } of functions) {
    for (const [i, { name, position }] of code.slice(0, -1).entries()) {
      const site = {
        description: `${name} in ${owner}`,
        start: position,
        length: code[i + 1]!.position - position,
      };
      if (name.endsWith(".const")) constants.push(site);
      else others.push(site);
    }
  }
  for (const { address, bytes } of data) {
    for (const i of bytes.keys())
      constants.push({
        description: `data at address ${address + i}`,
        start: bytes.byteOffset + i,
        length: 1,
      });
  }
  return [constants, others];
}

function runInEngine(binary: Binary): unknown {
  const run = () => runWorkload(createRealEngine(binary), WORKLOAD_INPUTS);
  try {
    return runInNewContext("run()", { run }, { timeout: WORKLOAD_TIMEOUT_MS });
  } catch (error) {
    // A trap and an endless loop are results too.
    return String(error);
  }
}

/** Returns whether a mutation is valid and uses only instructions that the checker knows. Any other one is rejected trivially. */
function isUnderstood(variant: CurveVariant, binary: Binary): boolean {
  try {
    loadModule(variant, binary);
    return true;
  } catch {
    return false;
  }
}

/** Proves each claim about the original, and returns the instructions that it ran. The quickest claims come first. */
function profileClaims(variant: CurveVariant): { claim: Claim; coverage: Uint8Array }[] {
  const kernel = new CurveKernel(variant);
  const profiles = listClaims(variant).map((claim) => {
    const [coverage, start] = [new Uint8Array(readBinary(variant).length), performance.now()];
    kernel.coverage = coverage;
    claim.prove(kernel);
    return { claim, coverage, duration: performance.now() - start };
  });
  return profiles.sort((a, b) => a.duration - b.duration);
}

function isRejected(variant: CurveVariant, binary: Binary, claims: readonly Claim[]): boolean {
  try {
    const kernel = new CurveKernel(variant, binary);
    for (const claim of claims) claim.prove(kernel);
    return false;
  } catch {
    return true;
  }
}

/** Tries mutations until `count` have changed a result, and returns the number that survive. */
function mutateVariant(variant: CurveVariant, count: number, seed: number): number {
  const original = readBinary(variant);
  const [expected, sites, profiles] = [runInEngine(original), listSites(variant), profileClaims(variant)];
  if (!Array.isArray(expected)) throw new Error(`the workload fails on the original: ${expected}`);
  let [changed, unchanged, survivors] = [0, 0, 0];
  for (let attempt = 0; changed < count; attempt++) {
    const random = createHash("sha256").update(`${seed} ${variant} ${attempt}`).digest();
    const candidates = sites[changed % 2]!;
    const site = candidates[random.readUInt32LE(0) % candidates.length]!;
    const [position, bit] = [site.start + (random.readUInt32LE(4) % site.length), random[8]! % 8];
    const binary = original.with(position, original[position]! ^ (1 << bit));
    if (!WebAssembly.validate(binary) || !isUnderstood(variant, binary)) continue;
    if (isDeepStrictEqual(runInEngine(binary), expected)) {
      unchanged++;
      continue;
    }
    // The claims that ran the instruction come first, because they are the likeliest to fail.
    const ordered = profiles.toSorted((a, b) => b.coverage[site.start]! - a.coverage[site.start]!);
    if (
      !isRejected(
        variant,
        binary,
        ordered.map(({ claim }) => claim),
      )
    ) {
      survivors++;
      console.log(`survivor: ${variant}, bit ${bit} of byte ${position}, ${site.description}`);
    }
    if (++changed % 25 === 0) console.error(`${variant}: ${changed} of ${count} mutations`);
  }
  console.log(
    `${variant}: ${count - survivors} of ${count} rejected; ${unchanged} other mutations changed no result`,
  );
  return survivors;
}

function readOptions(): {
  count: number;
  seed: number;
  forgeries: number | undefined;
  verifier: string[] | undefined;
} {
  const options = {
    mutations: { type: "string" },
    seed: { type: "string" },
    forgeries: { type: "string" },
    verifier: { type: "boolean" },
    help: { type: "boolean" },
  } as const;
  const { values, positionals } = parseArgs({ options, strict: false });
  const [count, seed] = [
    Number(values.mutations ?? 300),
    Number(values.seed ?? Math.floor(Math.random() * 1e9)),
  ];
  const forgeries = values.forgeries === undefined ? undefined : Number(values.forgeries);
  const verifier = values.verifier ? positionals : undefined;
  if (verifier?.length === 0 && values.mutations !== undefined)
    verifier.push(...sampleMutations(count, seed));
  const isValid =
    (verifier ? forgeries === undefined : positionals.length === 0) &&
    (forgeries === undefined || (Number.isInteger(forgeries) && forgeries > 0)) &&
    Object.keys(values).every((name) => name in options) &&
    count > 0 &&
    [count, seed].every(Number.isInteger);
  if (isValid && !values.help) return { count, seed, forgeries, verifier };
  process[values.help ? "stdout" : "stderr"].write(USAGE);
  process.exit(values.help ? 0 : 2);
}

function mutateKernel(count: number, seed: number): void {
  const survivors = CURVE_VARIANTS.reduce((total, variant) => total + mutateVariant(variant, count, seed), 0);
  const rate = 1 - survivors / (count * CURVE_VARIANTS.length);
  console.log(`${(100 * rate).toFixed(1)}% rejected`);
  if (rate < TARGET) process.exitCode = 1;
}

const { count, seed, forgeries, verifier } = readOptions();
if (verifier !== undefined) {
  await mutateVerifier(verifier);
} else {
  console.log(`seed ${seed}`);
  if (forgeries === undefined) mutateKernel(count, seed);
  else await sweepForgeries(forgeries, seed);
}
