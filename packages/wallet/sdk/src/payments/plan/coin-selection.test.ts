import type { Amount } from "@mobilecoin-ts/transaction";
import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import type { WalletTxOut } from "../../account/outputs/wallet-tx-out.ts";
import { SdkError } from "../../error.ts";
import { chooseInputs } from "./coin-selection.ts";

const FEE = 4n;

/** Returns outputs with only the fields that coin selection uses. */
const outputsOf = (values: readonly bigint[]) =>
  values.map((value) => ({ amount: { value, tokenId: 0n } }) as WalletTxOut);

const valuesOf = (outputs: readonly { readonly amount: Amount }[]) =>
  outputs.map(({ amount }) => amount.value);

function choose(
  values: readonly bigint[],
  amount: bigint,
  txOutCount = 10_000n,
  fixed: readonly WalletTxOut[] = [],
) {
  const free = [...fixed, ...outputsOf(values)];
  return chooseInputs({ free, fixed, tokenId: 0n, amount, fee: FEE, txOutCount });
}

describe("choosing inputs", () => {
  test("selects the oldest outputs that cover the amount", () => {
    expect(valuesOf(choose([0n, 5n, 9n, 50n], 8n))).toEqual([5n, 9n]);
  });

  test("consolidates the smallest outputs beyond sixteen, within the limits of the range proof and the ledger", () => {
    const values = [100n, ...Array.from({ length: 17 }, (_, i) => 20n - BigInt(i))];
    // Eighteen outputs, minus three inputs, plus the change, leaves sixteen.
    expect(valuesOf(choose(values, 50n))).toEqual([100n, 4n, 5n]);
    expect(valuesOf(choose(values.slice(0, 16), 50n))).toEqual([100n]);
    expect(valuesOf(choose([...values, ...values], 50n))).toHaveLength(6);
    expect(valuesOf(choose(Array<bigint>(40).fill(10n), 66n))).toHaveLength(14);
    expect(valuesOf(choose([...values, ...values], 50n, 66n))).toHaveLength(3);
    const huge = [2n ** 64n - 1n, ...Array<bigint>(17).fill(2n ** 63n)];
    expect(valuesOf(choose(huge, 1n))).toEqual([2n ** 64n - 1n]);
  });

  test("retains the earlier inputs of a rebuilt payment, and adds more if needed", () => {
    const fixed = outputsOf([7n, 8n]);
    expect(choose([1n, 2n, 3n], 11n, 10_000n, fixed)).toBe(fixed);
    expect(valuesOf(choose([1n, 2n, 3n], 13n, 10_000n, fixed))).toEqual([7n, 8n, 1n, 2n]);
  });

  test("suggests merges only if they help, and reports their exact cost", async () => {
    const values = fc.array(fc.bigInt({ min: 0n, max: 30n }), { minLength: 17, maxLength: 70 });
    await fc.assert(
      fc.property(values, fc.bigInt({ min: 0n, max: 100n }), (values, short) => {
        let held = values;
        const total = values.reduce((sum, value) => sum + value, 0n);
        const amount = total > short + FEE ? total - short - FEE : 1n;
        for (let left: unknown; ;) {
          let error: unknown;
          try {
            choose(held, amount);
            expect(left ?? 0).toBe(0);
            return;
          } catch (thrown) {
            error = thrown;
          }
          if (!(error instanceof SdkError)) throw error;
          if (error.code === "InsufficientFunds") {
            expect(left).toBeUndefined();
            return;
          }
          const { merges, mergeAmount, mergeFee } = error.data;
          if (left !== undefined) expect(merges).toBe(left);
          expect(mergeFee).toBe(FEE);
          left = Number(merges) - 1;
          // Follow the advice by paying the suggested amount to the account itself.
          const merged = choose(held, BigInt(mergeAmount!));
          const spent = valuesOf(merged).reduce((sum, value) => sum + value, 0n);
          const rest = [...held];
          for (const value of valuesOf(merged)) rest.splice(rest.indexOf(value), 1);
          held = [...rest, BigInt(mergeAmount!), spent - BigInt(mergeAmount!) - FEE];
        }
      }),
    );
  });

  test("reports the amount and the cost of a merge", () => {
    const mob = 10n ** 12n;
    const attempt = () => choose(Array<bigint>(17).fill(mob), 16n * mob);
    const data = expect.objectContaining({ merges: 1, mergeAmount: 16n * mob - FEE, mergeFee: FEE });
    expect(attempt).toThrow(expect.objectContaining({ code: "WouldNeedDefragmentation", data }));
    expect(attempt).toThrow("first pay 15.999999999996 MOB to yourself");
  });

  test("lets ring selection report that the ledger is too small", () => {
    expect(valuesOf(choose([5n, 5n, 5n], 11n, 12n))).toHaveLength(3);
  });
});
