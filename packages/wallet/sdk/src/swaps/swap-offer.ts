import type { PublicAddress } from "@mobilecoin-ts/account";
import {
  type Amount,
  blockVersion,
  LocalRingSigner,
  reservedSubaddresses,
  type SignedContingentInput,
  SignedContingentInputBuilder,
  usesOwnFog,
  withMembershipProofs,
} from "@mobilecoin-ts/transaction";
import type { WalletTxOut } from "../account/outputs/wallet-tx-out.ts";
import type { SdkError } from "../error.ts";
import { fogKeysFor } from "../network/fog-keys.ts";
import type { PaymentContext } from "../payments/context.ts";
import { insufficientFunds, needsMerging } from "../payments/model/errors.ts";
import { credentialsOf } from "../payments/plan/inputs.ts";
import { planMerges } from "../payments/plan/output-planner.ts";
import { minimumFeeOf } from "../payments/plan/planner.ts";
import { fetchRings, stateForRings } from "../payments/plan/rings.ts";
import { requireSpendKey } from "../signing/account-keys.ts";

export interface OfferTerms {
  readonly give: Amount;
  readonly want: Amount;
  readonly payTo: PublicAddress;
  /** The minimum amount of `give` that can be taken. Undefined if partial fills are not allowed. */
  readonly minFill: bigint | undefined;
  /** The number of blocks after which the offer expires. */
  readonly tombstoneDistance: bigint;
}

/**
 * Creates and signs an offer. Its input is the smallest output in `free` that covers the offered amount, and any excess
 * is returned to the account as change.
 */
export async function signOffer(
  { account: keys, network, random, pipeline, source }: PaymentContext,
  free: readonly WalletTxOut[],
  { give, want, payTo, minFill, tombstoneDistance }: OfferTerms,
): Promise<SignedContingentInput> {
  const account = requireSpendKey(keys);
  const state = await stateForRings(network, source.outputs.blockCount);
  pipeline.planner.consensusHeight = state.blockCount;
  const fee = minimumFeeOf(state, give.tokenId);
  // This throws for a token that the network lacks. No taker could accept the offer, which would only reserve funds.
  minimumFeeOf(state, want.tokenId);
  const output = free
    .filter(({ amount }) => amount.value >= give.value)
    .reduce<WalletTxOut | undefined>(
      (least, one) => (least === undefined || one.amount.value < least.amount.value ? one : least),
      undefined,
    );
  if (output === undefined) throw noSingleOutput(free, give, fee, state.txOutCount);
  const reserved = reservedSubaddresses(account);
  const tombstoneBlock = state.blockCount + tombstoneDistance;
  const recipients = [payTo, account.defaultSubaddress];
  // Fetch the keys first, so that Fog ledger sees no ring for an offer that cannot be built.
  const fogResolver = await fogKeysFor(recipients, network, state.blockCount, tombstoneBlock);
  const { rings } = await fetchRings(network, { account, inputs: [output], state });
  const credentials = credentialsOf(account, output, rings[0]!);
  const builder = new SignedContingentInputBuilder({
    blockVersion: blockVersion(state.blockVersion),
    credentials,
    fogResolver,
    random,
  });
  const own = usesOwnFog(account, payTo) ? reserved : undefined;
  if (minFill === undefined) builder.addRequiredOutput(want, payTo, own);
  else {
    builder.addPartialFillOutput(want, payTo, own);
    builder.addPartialFillChange(give, reserved);
    builder.setMinPartialFillValue(minFill);
  }
  const rest = output.amount.value - give.value;
  if (rest > 0n) builder.addRequiredChangeOutput({ value: rest, tokenId: give.tokenId }, reserved);
  builder.setTombstoneBlock(tombstoneBlock);
  // The phone SDKs fetch no proofs for an offer that they accept, and consensus allows proofs from an earlier block.
  return withMembershipProofs(builder.build(new LocalRingSigner(account)), credentials.proofs);
}

function noSingleOutput(
  free: readonly WalletTxOut[],
  { value, tokenId }: Amount,
  fee: bigint,
  txOutCount: bigint,
): SdkError {
  const values = free.map(({ amount }) => amount.value);
  const merging = planMerges(values, value, { fee, txOutCount }, { maxInputs: 1 });
  if (merging === undefined) {
    return insufficientFunds(
      "the spendable balance does not cover the offer",
      { tokenId, amount: value, fee: 0n },
      values,
    );
  }
  const { merges, mergeAmount } = merging;
  return needsMerging(
    "no single output covers the offered amount; pass this error's `data.goal` to `merge` first",
    {
      outputs: free.length,
      merges,
      mergeAmount,
      mergeFee: fee,
      goal: { amount: value, tokenId, outputs: 1 },
    },
  );
}
