import { pathToFileURL } from "node:url";
import { bytesToHex } from "@mobilecoin-ts/crypto";
import { decodePackedTx } from "@mobilecoin-ts/transaction";
import { testPool } from "../../../packages/node/consensus/src/testing/test-program.ts";
import { otherCommit } from "../../testkit/commits/other-commit.ts";
import { generateCase } from "./enclave-cases.ts";
import { createObserver, type Observation } from "./observe-enclave.ts";

const SHOWN_DIFFERENCES = 10;
const SHOWN_CHARACTERS = 600;
const PROGRESS_INTERVAL = 500;

export interface ComparisonOptions {
  readonly seed: number;
  readonly runs: number;
  readonly seconds: number;
  /** The only case to run, which is printed in full. */
  readonly index: number | undefined;
}

const print = (line: string) => process.stdout.write(`${line}\n`);

/** Runs the same cases through this checkout's consensus enclave and another commit's. Returns whether all agree. */
export async function compareWithCommit(revision: string, options: ComparisonOptions): Promise<boolean> {
  const { seed, index: replayed } = options;
  const other = otherCommit(revision);
  // The copy is three directories deep, like the original, so that its relative imports resolve.
  const copy = other.lend("test/simulations/fuzz/observe-enclave.ts", "test/compared/fuzz");
  const baseline: typeof import("./observe-enclave.ts") = await import(pathToFileURL(copy).href);
  const observeBaseline = baseline.createObserver();
  // The number of workers determines which tasks are encoded.
  const observers = [
    createObserver(),
    ...[1, 2].map((size) => createObserver({ pool: testPool(size) }, decodePackedTx)),
  ];
  const deadline = Date.now() + 1000 * options.seconds;
  const [first, end] = replayed === undefined ? [0, options.runs] : [replayed, replayed + 1];
  const tallies = new Map<string, number>();
  let differences = 0;
  let index = first;
  for (; index < end && Date.now() < deadline; index++) {
    if (index % PROGRESS_INTERVAL === 0) print(`fuzz: case ${index} of ${end}, against ${other.name}`);
    const input = generateCase(seed, index);
    if (replayed !== undefined) for (const tx of input.txs) print(bytesToHex(tx));
    const expected = await observeBaseline(input);
    const found = await observers[index % observers.length]!(input);
    for (const outcome of listOutcomes(expected)) tallies.set(outcome, (tallies.get(outcome) ?? 0) + 1);
    const differs = (name: string) =>
      expected.get(name) !== found.get(name) &&
      !(name === "relay" && isOnlyShorter(found.get(name), expected.get(name)) && input.txs.some(isTooDeep));
    const step = [...expected.keys(), ...found.keys()].find(differs);
    if (step === undefined || ++differences > SHOWN_DIFFERENCES) continue;
    const limit = replayed === undefined ? SHOWN_CHARACTERS : undefined;
    print(`\nDIFFERENT ${step}, case ${index}, block version ${input.blockVersion}`);
    print(`  ${other.name}: ${expected.get(step)?.slice(0, limit)}`);
    print(`  this checkout: ${found.get(step)?.slice(0, limit)}`);
    print(`  to replay it: npm run simulate -- fuzz --against ${revision} --seed ${seed} --index ${index}`);
  }
  for (const outcome of [...tallies.keys()].sort())
    print(`${`${tallies.get(outcome)}`.padStart(8)}  ${outcome}`);
  print(`\n${index - first} cases, ${differences} differences from ${other.name}, seed ${seed}`);
  return differences === 0;
}

/** Returns whether a transaction is valid alone, but nested too deeply for a list. Release 0.4 relayed it unchanged. */
function isTooDeep(tx: Uint8Array): boolean {
  const decodes = (maxDepth: number) => {
    try {
      return decodePackedTx(tx, { maxDepth }) !== undefined;
    } catch {
      return false;
    }
  };
  return decodes(100) && !decodes(99);
}

/** Returns whether a relayed message is shorter than another, and has the same result at the peer. */
function isOnlyShorter(relay = "", other = ""): boolean {
  const length = /"length":(\d+)/;
  const isShorter = Number(length.exec(relay)?.[1]) < Number(length.exec(other)?.[1]);
  return isShorter && relay.replace(length, "") === other.replace(length, "");
}

/** Returns each step's name with its first error code, which shows how far the cases get. */
function listOutcomes(observation: Observation): string[] {
  return [...observation].map(([step, json]) => {
    const [, code = "ok"] = /"result":"(\w+)"/.exec(json) ?? /"(?:code|error)":"(\w+)/.exec(json) ?? [];
    return `${step.replace(/ \d+$/, "")}: ${json === "[]" ? "no transactions" : code}`;
  });
}
