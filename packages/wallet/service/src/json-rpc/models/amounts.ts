import type { Amount } from "@mobilecoin-ts/transaction";
import type { TokenBalance } from "../../engine/engine.ts";
import * as take from "../values/parameters.ts";
import { decimal, mapOf, model } from "../values/results.ts";

/** An amount in smallest units. */
export const amountModel = model(
  "Amount",
  { value: decimal, tokenId: decimal },
  ({ value, tokenId }: Amount) => ({ value, tokenId }),
);

export const amountParameter = take.object({ value: take.u64, tokenId: take.u64 }, amountModel.schema);

/** The balances by token id. */
export const balancesModel = mapOf(
  model(
    "Balance",
    {
      maxSpendable: decimal,
      unverified: decimal,
      unspent: decimal,
      pending: decimal,
      spent: decimal,
      secreted: decimal,
      orphaned: decimal,
    },
    (balance: TokenBalance) => balance,
  ),
);
