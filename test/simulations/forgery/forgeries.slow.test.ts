import { Scalar } from "@mobilecoin-ts/curve";
import { validateTransactions } from "@mobilecoin-ts/transaction";
import { describe, expect, test } from "vitest";
import { seededRandom } from "../../../packages/protocol/transaction/src/builder/testing-world.ts";
import { CASES, FORGERIES } from "./catalog.ts";
import { buildSubmission, checkForgery } from "./check-forgery.ts";
import { BLOCK_INDEX, type Draft } from "./draft.ts";
import { submitToEnclave } from "./enclave.ts";
import type { RangeCheat } from "./range-prover.ts";
import { fillHalf } from "./rules/offers.ts";
import type { Submission } from "./signer.ts";
import { describeVariant, sampleVariants, VARIANTS } from "./variants.ts";

describe("a validator rejects", () => {
  const cases = CASES.filter(({ tier }) => tier === "slow");
  test.each([...Map.groupBy(cases, ({ name }) => name)])("%s, in its other variants", async (_, variants) => {
    for (const { forgery, variant, isQuick } of variants) {
      expect(await checkForgery(forgery, variant, isQuick)).toEqual([]);
    }
  });
});

test("the enclave rejects forgeries at the end of a batch of more than 256 transactions", async () => {
  const variant = VARIANTS[0]!;
  const honest = new Array<Submission>(256).fill(buildSubmission(variant, (draft) => draft.shrink()));
  // The order is the reverse of the verifier's stages, so each forgery is the last one to reach the stage that rejects it.
  const tail = Object.entries({
    "an expired transaction": "TombstoneBlockExceeded",
    "an invented key image in the only input": "InvalidTransactionSignature",
    "outputs worth more than the inputs": "InvalidTransactionSignature",
    "a negative output": "InvalidTransactionSignature",
    "an invented input with a proof for another root": "InvalidTxOutMembershipProof",
  });
  const forged = tail.map(([name]) => buildSubmission(variant, FORGERIES[name]!.forge));
  const results = await submitToEnclave([...honest, ...forged]);
  expect(results.splice(0, honest.length)).toEqual(honest.map(() => undefined));
  expect(tail.map(([name], i) => [name, results[i]])).toEqual(tail);
});

describe("the enclave forms a block if the dishonest signer breaks no rule", () => {
  for (const variant of sampleVariants(VARIANTS, 9, 0)) {
    test(describeVariant(variant), async () => {
      const reachLimits = (draft: Draft) => {
        draft.tombstone = BLOCK_INDEX + (variant.position === 0 ? 1n : 20_160n);
        if (variant.ring === "ordinary") return;
        draft.offer.maxTombstone = draft.tombstone;
        draft.input.ring[3] = draft.nextInput.ring[3]!;
        if (variant.ring === "partial fill") fillHalf(draft);
      };
      expect(await submitToEnclave([buildSubmission(variant, reachLimits)])).toEqual([undefined]);
    });
  }
});

test("errors in a batch cancel only for a signer who predicts every full-size random weight", () => {
  const random = seededRandom("predicted");
  const draw = () => Scalar.random(random).toBigInt();
  const [firstWeight, firstC, secondWeight, secondC] = [draw(), draw(), draw(), draw()];
  const build = (cheat: RangeCheat) =>
    buildSubmission(VARIANTS[0]!, (draft) => {
      draft.shrink();
      draft.rangeCheats.set(0n, cheat);
    });
  const pair = [
    build({ polynomialError: secondWeight * secondC }),
    build({ polynomialError: -firstWeight * firstC }),
  ];
  const verify = (seed: string) => validateTransactions(pair, seededRandom(seed)).map((error) => error?.code);
  expect(verify("predicted")).toEqual([undefined, undefined]);
  expect(verify("unpredicted")).toEqual(["InvalidTransactionSignature", "InvalidTransactionSignature"]);
});
