import { beforeAll, expect, test } from "vitest";
import { differences, type Execution, firstDifference, recordExecutions } from "./execution-trace.ts";

let all: readonly Execution[];
beforeAll(async () => {
  // The heap use of updates drifts between runs even with the same secrets, and fees are decoded into bigints.
  all = await recordExecutions(["updates", "fees", "consensus"]);
});

/** Checks that an enclave's scenarios have the expected outcomes, and that their executions are identical. */
function expectIdentical(enclave: string, outcomes: Record<string, string>): void {
  const executions = all.filter((execution) => execution.enclave === enclave);
  expect(Object.fromEntries(executions.map(({ name, outcome }) => [name, outcome]))).toEqual(outcomes);
  expect(differences(executions)).toEqual([]);
  const pools = executions.flatMap(({ randomPools }) => randomPools);
  expect(pools.length).toBeGreaterThanOrEqual(executions.length);
  expect(new Set(pools).size, "the kernels must never receive the same random bytes twice").toBe(
    pools.length,
  );
}

test("ingest runs identically for every recipient and search key counter (T10)", () => {
  expectIdentical("ingest", {
    "first payments to two users": "1 found",
    "later payments to one user": "3 found",
    "no Fog": "0 found",
    "another Fog, and wrong padding": "0 found",
  });
});

test("view runs identically for every search key and result (T4)", () => {
  expectIdentical("view", {
    misses: "code 2, 237 bytes; code 2, 237 bytes",
    "a hit in both stores and one in the second": "code 1, 237 bytes; code 1, 237 bytes",
    "an old record and the longest one": "code 1, 161 bytes; code 1, 239 bytes",
    "an empty record and an invalid key": "code 1, 0 bytes; code 3, 237 bytes",
    "a miss and a hit": "code 2, 237 bytes; code 1, 237 bytes",
    "the same miss twice": "code 2, 237 bytes; code 2, 237 bytes",
    "the same key twice": "code 1, 237 bytes; code 1, 237 bytes",
  });
});

test("ledger runs identically for spent and unspent key images (T3, T4)", () => {
  expectIdentical("ledger", {
    unspent: "code 2, block 1; code 2, block 1",
    "spent in each store": "code 1, block 0; code 1, block 4294967295",
    "unspent and spent": "code 2, block 1; code 1, block 0",
    "the same key image twice": "code 1, block 4294967295; code 1, block 4294967295",
    "the zero key image and a later start block": "code 2, block 1; code 2, block 1",
  });
});

test("ledger runs identically for every requested output and its layout (T8)", () => {
  // Each result has its code, its amount's version, and the lengths of its token id and memo.
  expectIdentical("outputs", {
    "position 0 in the first page and in the incomplete one": "2,1,0,; 2,2,0,",
    "position 1 in the first page and in the incomplete one": "2,2,0,; 2,1,8,",
    "position 2 in the first page and in the incomplete one": "2,1,8,; 2,2,8,",
    "position 3 in the first page and in the incomplete one": "2,2,8,; 2,1,0,66",
    "position 4 in the first page and in the incomplete one": "2,1,0,66; 2,2,0,66",
    "position 5 in the first page and in the incomplete one": "2,2,0,66; 2,1,8,66",
    "position 6 in the first page and in the incomplete one": "2,1,8,66; 2,2,8,66",
    "position 7 in the first page and in the incomplete one": "2,2,8,66; 1,,,",
    "the incomplete page twice": "2,2,8,66; 2,2,0,",
    "a complete page under an incomplete tile": "2,2,8,66; 2,2,8,",
    "the same output twice": "2,1,8,; 2,1,8,",
    "beyond the ledger": "1,,,; 1,,,",
  });
});

test("ingest runs identically for blocks that are split between workers (T10)", () => {
  expectIdentical("ingest batch", { "no Fog": "0 found", "one user": "19 found" });
});

/** Matches an outcome in which more than 256 results all have the same code. */
const allWithCode = (code: number) => expect.stringMatching(`^(code ${code},[^;]+(; |$)){257,}$`);

test("view runs identically for queries that span several kernel calls (T4)", () => {
  expectIdentical("view batch", { misses: allWithCode(2), hits: allWithCode(1) });
});

test("ledger runs identically for queries that span several kernel calls (T3, T4)", () => {
  expectIdentical("ledger batch", { unspent: allWithCode(2), spent: allWithCode(1) });
});

test("stores run identically whether or not concurrent queries share keys (T3, T4)", () => {
  expectIdentical("concurrent", {
    "distinct keys": "22 22 22 22 22 22",
    "the same query": "12 12 12 12 12 12",
    "overlapping queries": "11 12 21 11 12 21",
  });
});

test("loads, writes and deletions run identically for every assignment of keys to partitions", () => {
  const executions = all.filter(({ enclave }) => enclave === "updates");
  expect(executions.map(({ outcome }) => outcome)).toEqual(["21", "21", "21"]);
  expect(differences(executions)).toEqual([]);
});

/** Matches the calls that create a bigint, which is the type of a decoded fee or token id. */
const CREATES_BIGINT = /^(getBigUint64|BigInt),.*/;

test("a decoded fee is checked, ranked, summed and paid out identically for every token and size", () => {
  const executions = all.filter(({ enclave }) => enclave === "fees");
  expect(executions.map(({ outcome }) => outcome)).toEqual([
    "priorities 128,128; totals 800000000,0",
    "priorities 128,128; totals 5120,0",
    "priorities 129,256; totals 800000000,2580",
    "priorities 3200000000000,18446744073709551615; totals 10000000000000000000,18446744073709551615",
  ]);
  // docs/internals/threat-model.md lists these exceptions: the allocation of bigints, and the cipher of the empty memo.
  const compared = executions.map((execution) => ({
    ...execution,
    calls: execution.calls.map((call) => call.replace(CREATES_BIGINT, "$1")),
    operands: execution.operands.filter((operand) => !operand.includes("@noble/ciphers/aes.js")),
  }));
  expect(differences(compared, "wasm.multiplySecret")).toEqual([]);
});

test("the consensus enclave does the same curve operations for every fee, and looks up no token", () => {
  const executions = all.filter(({ enclave }) => enclave === "consensus");
  expect(executions.map(({ outcome }) => outcome)).toEqual(["priorities 128,128000", "priorities 128,129"]);
  // `run` hashes a transcript, from which the protocol omits token 0.
  const [mob, others] = executions.map(({ calls }) => calls.filter((call) => /^wasm\.(?!run,)/.test(call)));
  expect(firstDifference("kernel call", mob!, others!)).toEqual([]);
  expect(mob!.filter((call) => /^wasm\.multiply\w*Public/.test(call))).toEqual([]);

  // These fees and the last token's id are too large to be mistaken for an offset or a length.
  const secret = /\b(400000000|400000000000|18446744073709551615)\b/;
  for (const { calls } of executions) {
    const revealing = calls.filter((call) => secret.test(call));
    expect(revealing.length).toBeGreaterThan(0);
    // The configured token ids are public, and every block sorts all of them.
    const others = revealing.filter((call) => !call.startsWith("sort, 0,1,18446744073709551615,"));
    expect(others.filter((call) => !CREATES_BIGINT.test(call))).toEqual([]);
  }
});
