/** Every derivation and memo layout that a release has written to a ledger must be written and read unchanged. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { PAYOUT_LIST, payOut, SCENARIOS } from "../record-release/ledger-scenarios.ts";
import {
  createLedger,
  listUnspent,
  runScenario,
  VECTORS_FILE,
  vectorsSchema,
} from "../record-release/ledger-vectors.ts";
import { describeReleases } from "./released.ts";

/**
 * The results of the scenarios that start from funds alone, by name. Their keys and memos do not depend on the funding
 * outputs, so one run is compared with every release.
 */
const sharedRuns = new Map<string, ReturnType<typeof runScenario>>();

/** The outputs that a wallet finds by their memos, by scenario. Releases before 0.12 recorded no such outputs. */
const FOUND_BY_MEMO: Readonly<Record<string, readonly string[]>> = {
  "an invoice and its payment": ["ann/8171102710863339584: 1000000000000 of token 0"],
};

/** The scenarios that fund a gift. */
const GIFT_SCENARIOS = ["a gift with a named key", "a gift with a random key"];

describeReleases(
  "on-chain formats",
  (released) => {
    const { funding, vectors } = vectorsSchema.parse(
      JSON.parse(readFileSync(join(released, VECTORS_FILE), "utf8")),
    );

    for (const { name, prepared, input, written, outputs, result, isResultRandom, unspent } of vectors) {
      const scenario = SCENARIOS[name];
      if (scenario === undefined)
        throw new Error(`the scenario "${name}" of ${released} was renamed or removed`);

      describe(name, () => {
        test("is written with the same keys and memos", async () => {
          const runs = prepared.length === 0 && input === "" ? sharedRuns : undefined;
          const run = runs?.get(name) ?? runScenario(scenario, [...funding, ...prepared], input);
          runs?.set(name, run);
          const now = await run;
          expect(now.outputs).toHaveLength(outputs.length);
          for (const output of outputs) expect(now.outputs).toContainEqual(expect.objectContaining(output));
          const hasHashedKey = now.outputs.some((output) => output.hasHashedKey);
          expect(hasHashedKey).toBe(GIFT_SCENARIOS.includes(name));
          // Releases before 0.12 wrote gifts without a hashed key, whose codes differ.
          const hasOtherCode = hasHashedKey && !outputs.some((output) => output.hasHashedKey);
          if (!isResultRandom && !hasOtherCode) expect(now.result).toBe(result);
        });

        test("is recognized in the release's blocks, and not repeated", async () => {
          const now = await runScenario(scenario, [...funding, ...prepared, ...written], input);
          expect([now.result, now.written]).toEqual([result, []]);
          const missed = (FOUND_BY_MEMO[name] ?? []).filter((output) => !unspent.includes(output));
          expect(await listUnspent(now.ledger)).toEqual([...unspent, ...missed].sort());
        });
      });
    }

    test("the memos of a payout identify its run after a row's id has changed", async () => {
      const { written } = vectors.find(({ name }) => name === "a payout with ids")!;
      const ledger = createLedger([...funding, ...written]);
      const edited = PAYOUT_LIST.map((line) => line.replace(/^W-07/, "W-08"));
      await expect(payOut(ledger, edited)).rejects.toThrow("id or token may have changed");
      expect(ledger.proposed).toEqual([]);
    });
  },
  VECTORS_FILE,
);
