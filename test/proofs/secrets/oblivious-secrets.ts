/**
 * Shows that the oblivious kernel reveals only what its design declares. Keys, values, tickets, result codes, stored nodes and
 * all randomness are secret. Sizes, counts and the kind of operation are public.
 */
import { BATCH, OPERATIONS, TICKET_SIZE } from "../../../packages/fog/oblivious/src/kernel.ts";
import { createImage, loadModule, readBinary } from "../kernels.ts";
import { reject } from "../proof-error.ts";
import { requireCoverage } from "../wasm/coverage.ts";
import type { Machine } from "../wasm/machine.ts";
import type { WasmModule } from "../wasm/module.ts";
import { toBytes, type Value } from "../wasm/values.ts";
import { createSecretMachine, SECRET, SECRET_BYTE, type Secret } from "./secret-machine.ts";

/** Every secret that the kernel reveals. Nothing else in this file turns a secret into a known value. */
const REVEALED = {
  path: {
    at: "tree/open",
    reason:
      "An access reads the path to a leaf that was chosen at random, and that has not been revealed before.",
  },
  stashOverflow: {
    at: "tree/close",
    reason:
      "The kernel traps if the stash overflows. The probability is negligible, and does not depend on the keys.",
  },
  loadOverflow: {
    at: "bulk-load/placeStagedBlocks",
    reason: "The kernel traps if a bulk load does not fit. That depends only on the random leaves.",
  },
  stagedHash: {
    at: "key-index/stageKeys",
    reason:
      "A bulk load reveals each key's keyed hash, through its bucket and its repeats. Later accesses hide their bucket.",
  },
  stagingSlot: {
    at: "values/stageValues",
    reason: "A value's staging slot is the position of its key's first occurrence in the load.",
  },
} as const;

/** The number of stretches of code in each function that may remain uncovered. */
const GAPS = {
  // These have branches for a lack of memory, which they take before the instance has received a key or a value.
  "key-index/createIndex": Number.POSITIVE_INFINITY,
  "oram-array/createArray": Number.POSITIVE_INFINITY,
  "routing/createRouter": Number.POSITIVE_INFINITY,
  "tree/createTree": Number.POSITIVE_INFINITY,
  "values/createValues": Number.POSITIVE_INFINITY,
  // `replace` handles lengths that are not a multiple of 16, which records never have.
  "routing/routeResults": 1,
};

/** Every operation runs twice, so that it meets the state that each of the others has left. */
const OPERATION_SEQUENCE = [...Object.values(OPERATIONS), ...Object.values(OPERATIONS)];

const PAGE_COUNT = 64;
const LOCATION_OFFSET = 16;

/** The runs of one module, which together must cover all of its instructions. */
class Runs {
  readonly module: WasmModule;
  readonly coverage: Uint8Array;
  /** The position of the branch to a trap in each function that may have one. */
  readonly #traps = new Map<string, number>();
  #pathCount = 0;

  constructor(binary: Uint8Array<ArrayBuffer>) {
    this.module = loadModule("oblivious", binary);
    this.coverage = new Uint8Array(binary.length);
  }

  /** Starts an instance. */
  create(): Machine<Secret> {
    const image = createImage(this.module, 2 ** 16);
    const machine = createSecretMachine(
      this.module,
      (address) => image[address] ?? 0,
      this.coverage,
      (_, use) => (use === "a branch" ? this.#revealOverflow(machine) : undefined),
    );
    machine.pageCount = PAGE_COUNT;
    const toNumbers = (args: readonly Value<Secret>[]) =>
      args.map((value) => Number(machine.resolve(value, "the host")));
    const replace = (name: string, run: (...args: number[]) => void) =>
      machine.replacements.set(machine.find(name), (args) => {
        run(...toNumbers(args));
        return [];
      });
    replace("fillRandom", (address, length) => machine.memory.fill(address, length, SECRET_BYTE));
    replace("storeNode", (_node, _address, counter) => machine.memory.fill(counter, 8, SECRET_BYTE));
    replace("fetchNode", (_node, address) =>
      machine.memory.fill(address, ask(machine, "nodeSizeOf", ask(machine, "valueTree")), SECRET_BYTE),
    );
    const open = machine.find(REVEALED.path.at);
    machine.replacements.set(open, (args) => {
      // Consecutive leaves cover both the long and the short paths of an uneven tree.
      const leafCount = ask(machine, "leafCountOf", ...toNumbers(args.slice(0, 1)));
      return machine.execute(open, args.with(2, BigInt(this.#pathCount++ % leafCount)));
    });
    if (this.module.start !== undefined) machine.invoke(this.module.start, []);
    return machine;
  }

  /** Continues past a check whose only effect is a trap. A function may have just one of these. */
  #revealOverflow({ frames }: Machine<Secret>): bigint | undefined {
    const { callee, next } = frames.at(-1)!;
    const isDeclared = [REVEALED.stashOverflow, REVEALED.loadOverflow].some(({ at }) => at === callee.name);
    if (!isDeclared || callee.code?.[next - 1]?.name !== "if" || callee.code[next]?.name !== "unreachable")
      return undefined;
    if (!this.#traps.has(callee.name)) this.#traps.set(callee.name, next);
    return this.#traps.get(callee.name) === next ? 0n : undefined;
  }
}

function ask(machine: Machine<Secret>, name: string, ...args: number[]): number {
  const result = machine.call(name, ...args);
  return result === SECRET ? reject(`the result of ${name} is secret`) : Number(result);
}

function create(machine: Machine<Secret>, name: string, ...args: number[]): void {
  if (ask(machine, name, ...args) === 0) reject(`${name} fails`);
}

function makeSecret(machine: Machine<Secret>, addressFunction: string, length: number): void {
  machine.memory.fill(ask(machine, addressFunction), length, SECRET_BYTE);
}

/** Stages keys whose revealed hashes are the given small numbers, all of which select the first bucket. */
function stageKeys(machine: Machine<Secret>, keySize: number, hashes: readonly number[]): void {
  const hash = machine.find("sip-hash/sipHash");
  let calls = 0;
  machine.replacements.set(hash, (args) => {
    machine.execute(hash, args);
    return machine.frames[0]?.callee.name === REVEALED.stagedHash.at
      ? [2n * BigInt(hashes[calls++ >> 1]!)]
      : [SECRET];
  });
  makeSecret(machine, "keysAddress", BATCH * keySize);
  ask(machine, "stageKeys", hashes.length);
  machine.replacements.delete(hash);
}

const count = (length: number) => Array.from({ length }, (_, i) => i + 1);

function runIndex(
  runs: Runs,
  keySize: number,
  maxEntries: number,
  bucketCount: number,
  scanLimit: number,
): void {
  const machine = runs.create();
  create(machine, "createIndex", keySize, maxEntries, Math.ceil(maxEntries / 2), bucketCount, 2, scanLimit);
  // A key repeats, the first bucket spills into the overflow list, and then either that list or the map is full.
  stageKeys(machine, keySize, [1, 2, 1]);
  stageKeys(machine, keySize, count(40));
  machine.call("finishIndex");
  for (const operation of OPERATION_SEQUENCE) {
    makeSecret(machine, "keysAddress", BATCH * keySize);
    machine.call("accessKeys", operation, 2);
  }
  for (const level of [0, 1, 2]) ask(machine, "indexTree", level);
  for (const name of ["codesAddress", "entryCount"]) machine.call(name);
}

function runValues(
  runs: Runs,
  valueSize: number,
  offset: number,
  leafCount: number,
  levelsInside: number,
): void {
  const machine = runs.create();
  create(machine, "createValues", valueSize, offset, valueSize - offset, leafCount, levelsInside);
  const fill = () => {
    makeSecret(machine, "ticketsAddress", BATCH * TICKET_SIZE);
    makeSecret(machine, "valuesAddress", 4 * valueSize);
  };
  if (levelsInside === 0) {
    fill();
    // These are the revealed staging slots.
    for (const [i, slot] of [0, 1, 0, 2].entries()) {
      machine.memory.write(
        ask(machine, "ticketsAddress") + i * TICKET_SIZE + LOCATION_OFFSET,
        toBytes<Secret>(BigInt(slot), 4),
      );
    }
    machine.call("stageValues", 4);
    machine.call("finishValues", 3);
  }
  for (const operation of OPERATION_SEQUENCE) {
    fill();
    machine.call("accessValues", operation, 2);
  }
  for (const name of ["stashSize", "rootOf", "pathAddress"]) machine.call(name, ask(machine, "valueTree"));
}

function runRouter(runs: Runs, keySize: number, valueSize: number, share: number): void {
  const partitions = 3;
  const machine = runs.create();
  create(machine, "createRouter", keySize, valueSize, partitions, partitions * share);
  const fill = () => {
    makeSecret(machine, "routedKeysAddress", partitions * share * keySize);
    makeSecret(machine, "routedValuesAddress", partitions * share * valueSize);
    makeSecret(machine, "routedCodesAddress", partitions * share);
  };
  for (const [keyCount, hasValues, hasRandomPadding] of [
    [1, 0, 0],
    [7, 0, 1],
    [7, 1, 0],
    [partitions * share - 3, 1, 1],
  ] as const) {
    fill();
    // The result reports whether a share overflowed. It stays secret here, because only the caller branches on it.
    machine.call("routeKeys", keyCount, share, hasValues, hasRandomPadding);
    fill();
    machine.call("routeResults", keyCount, share);
  }
}

/** @throws ProofError */
export function proveKernelIsOblivious(binary = readBinary("oblivious")): void {
  const runs = new Runs(binary);
  runIndex(runs, 16, 32, 5, 8192);
  runIndex(runs, 32, 64, 5, 4);
  // Between them, the slots have columns of every width.
  runValues(runs, 240, 0, 5, 0);
  runValues(runs, 120, 32, 4, 0);
  runValues(runs, 24, 0, 6, 2);
  runRouter(runs, 16, 240, 4);
  // A sort of 42 keys merges ranges of several sizes, and has groups that cross its end.
  runRouter(runs, 32, 8, 15);
  requireCoverage(runs.module, [...runs.module.exports.values()], runs.coverage, GAPS);
}
