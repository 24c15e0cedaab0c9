import { TransactionError, type TransactionErrorCodes } from "@mobilecoin-ts/transaction";
import { expect, expectTypeOf, test } from "vitest";
import { ConsensusError } from "./error.ts";
import { PROPOSE_TX_RESULTS, type ProposeTxResult, proposeTxResultOf } from "./propose-tx-result.ts";

const inputRule = (cause: TransactionError) => new TransactionError("validation", "InputRule", "", { cause });

test.each<[string, unknown, string | undefined]>([
  ["a validation rule", new TransactionError("validation", "TxFeeError", ""), "TxFeeError"],
  [
    "a required output",
    inputRule(new TransactionError("inputRule", "MissingRequiredOutput", "")),
    "InputRuleMissingRequiredOutput",
  ],
  [
    "a partial fill",
    inputRule(new TransactionError("inputRule", "ZeroPartialFillChange", "")),
    "InputRulePartialFill",
  ],
  [
    "a revealed amount",
    inputRule(
      new TransactionError("inputRule", "RevealedTxOut", "", {
        cause: new TransactionError("revealedTxOut", "InvalidAmountSharedSecret", ""),
      }),
    ),
    "InputRuleInvalidAmountSharedSecret",
  ],
  ["other minimum fees", new ConsensusError("FeeMapDigestMismatch", ""), "FeeMapDigestMismatch"],
  ["a failure of the node", new ConsensusError("FormBlock", ""), undefined],
  ["an error from a different area", new TransactionError("mint", "InvalidNonceLength", ""), undefined],
  ["another error", new Error(), undefined],
])("answers %s", (_, error, result) => {
  expect(proposeTxResultOf(error)).toBe(result);
});

test("assigns each result a unique number", () => {
  const numbers = Object.values(PROPOSE_TX_RESULTS);
  expect(new Set(numbers).size).toBe(numbers.length);
});

// The type check enforces this. A code without a result would be reported as a failure of the node.
test("has a result for every validation code", () => {
  expectTypeOf<Exclude<TransactionErrorCodes["validation"], ProposeTxResult>>().toEqualTypeOf<"InputRule">();
});
