import * as about from "../../shared/values/descriptions.ts";
import { decimal, described, mapOf, named } from "../../shared/values/results.ts";
import * as take from "../values/parameters.ts";

/** An amount in smallest units. */
export const amountModel = named("Amount", {
  value: described(decimal, about.value),
  tokenId: described(decimal, about.tokenId),
});

export const amountParameter = take.object({ value: take.u64, tokenId: take.u64 }, amountModel.schema);

/** The balances by token id. */
export const balancesModel = mapOf(
  named("Balance", {
    maxSpendable: described(
      decimal,
      "The most that one payment can send after its fee, in smallest units. A transaction spends at most 16 outputs.",
    ),
    unverified: described(
      decimal,
      "The received funds that may have been spent, for example because a view-only account lacks their key images, in smallest units.",
    ),
    unspent: described(
      decimal,
      "The available funds, excluding `pending` and `unverified` ones, in smallest units.",
    ),
    pending: described(
      decimal,
      "The value of the outputs that pending transactions spend, including their future change, in smallest units.",
    ),
    spent: described(decimal, "The total of all outputs that the account has spent, in smallest units."),
    secreted: described(
      decimal,
      "The total of the outputs that the account has sent to others, in smallest units.",
    ),
    orphaned: described(
      decimal,
      "The funds on subaddresses that the account does not track, in smallest units. Assign those addresses to spend them.",
    ),
  }),
);
