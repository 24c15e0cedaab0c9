import type { AccountKey } from "@mobilecoin-ts/account";
import { withChangeIndex } from "@mobilecoin-ts/sdk";
import {
  type Amount,
  blockVersion,
  EmptyMemoBuilder,
  reservedSubaddresses,
} from "@mobilecoin-ts/transaction";
import { LocalRingSigner } from "@mobilecoin-ts/transaction/offline";
import { type SignedContingentInput, SignedContingentInputBuilder } from "@mobilecoin-ts/transaction/swaps";
import type { WalletEngine } from "../../model/engine.ts";
import { fogResolverFor, type NetworkTerms } from "../shared/proposals/network-terms.ts";
import { credentialsOf, ringsOf } from "../shared/proposals/rings.ts";
import type { UnspentTxOut } from "../shared/proposals/unspent-tx-out.ts";

export interface SwapOrder {
  readonly account: AccountKey;
  /** The output to offer, in its entirety. */
  readonly input: UnspentTxOut;
  /** The amount that is requested in exchange. */
  readonly asked: Amount;
  /** The subaddress that receives the requested amount and any unfilled remainder. */
  readonly changeSubaddress: bigint;
  /** The minimum partial fill, in smallest units of the input's token. Undefined for an all-or-nothing offer. */
  readonly minPartialFill: bigint | undefined;
  /** The index of the first block in which the swap is no longer valid. Undefined if the offer does not expire. */
  readonly tombstoneBlock: bigint | undefined;
  readonly terms: NetworkTerms;
}

/** Signs an offer of one output in exchange for an amount of another token. Throws the same errors as `buildProposal`. */
export async function buildSwap(engine: WalletEngine, order: SwapOrder): Promise<SignedContingentInput> {
  const { account, input, asked, changeSubaddress, minPartialFill, tombstoneBlock, terms } = order;
  const reserved = reservedSubaddresses(account, { changeIndex: changeSubaddress });
  const { changeSubaddress: receiver } = reserved;
  const fogResolver = await fogResolverFor(engine, terms, [reserved.primaryAddress]);
  const { rings } = await ringsOf(engine, account, [input], []);
  const memos = withChangeIndex(new EmptyMemoBuilder(), changeSubaddress);
  const builder = new SignedContingentInputBuilder({
    blockVersion: blockVersion(terms.network.blockVersion),
    credentials: credentialsOf(account, input, rings[0]!),
    fogResolver,
    // The requested amount also goes to the change subaddress.
    memoBuilder: {
      ...memos,
      memoForOutput: (amount, _, context) => memos.memoForChange(amount, reserved, context),
    },
  });
  if (minPartialFill === undefined) builder.addRequiredOutput(asked, receiver, reserved);
  else {
    builder.addPartialFillOutput(asked, receiver, reserved);
    builder.addPartialFillChange(input.amount, reserved);
    builder.setMinPartialFillValue(minPartialFill);
  }
  if (tombstoneBlock !== undefined) builder.setTombstoneBlock(tombstoneBlock);
  return builder.build(new LocalRingSigner(account));
}
