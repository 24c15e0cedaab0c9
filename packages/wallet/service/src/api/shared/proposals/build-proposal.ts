import type { AccountKey } from "@mobilecoin-ts/account";
import { equalBytes } from "@mobilecoin-ts/crypto";
import { withChangeIndex } from "@mobilecoin-ts/sdk";
import { threadSigner } from "@mobilecoin-ts/sdk/files";
import {
  type Amount,
  blockVersion,
  EmptyMemoBuilder,
  feeMapDigest,
  MAX_INPUTS,
  needsOwnHint,
  reservedSubaddresses,
  revealAmount,
  TransactionBuilder,
  type TxOutMembershipProof,
} from "@mobilecoin-ts/transaction";
import type { MemoBuilder } from "@mobilecoin-ts/transaction/memos";
import {
  sciBalance,
  sciKeyImage,
  validateSignedContingentInput,
  withMembershipProofs,
} from "@mobilecoin-ts/transaction/swaps";
import { sumByToken } from "../../../model/amounts.ts";
import type { WalletEngine } from "../../../model/engine.ts";
import { failed } from "../grpc-errors.ts";
import { chooseUtxos } from "./choose-utxos.ts";
import { fogResolverFor, type NetworkTerms } from "./network-terms.ts";
import { credentialsOf, ringsOf } from "./rings.ts";
import { findOutputIndex, type Outlay, type TakenOffer, type TxProposal } from "./tx-proposal.ts";
import type { UnspentTxOut } from "./unspent-tx-out.ts";

/** The specification of a transaction to build (03 section 2.16.6). */
export interface ProposalOrder {
  readonly account: AccountKey;
  readonly outlays: readonly Outlay[];
  readonly offers?: readonly TakenOffer[];
  readonly feeTokenId: bigint;
  readonly terms: NetworkTerms;
  readonly changeSubaddress: bigint;
  /**
   * A memo builder that must not be shared with another transaction. By default, the outputs have memos of the "unused"
   * type.
   */
  readonly memoBuilder?: MemoBuilder;
}

/**
 * Builds a transaction, selecting its inputs from `utxos`.
 *
 * @throws ConnectError INTERNAL `TxBuild`; TransactionError for an invalid offer; any error from `chooseUtxos` and
 * `buildProposal`.
 */
export async function buildFromSome(
  engine: WalletEngine,
  order: ProposalOrder,
  utxos: readonly UnspentTxOut[],
): Promise<TxProposal> {
  const { outlays, offers = [], terms, feeTokenId } = order;
  if (outlays.length === 0 && offers.length === 0) {
    throw failed("TxBuild", "Must have at least one destination");
  }
  for (const { offer } of offers) validateSignedContingentInput(offer);
  // An offer already spends its own output, which is among `utxos` if the account made the offer.
  const free = utxos.filter(
    ({ keyImage }) => !offers.some(({ offer }) => equalBytes(sciKeyImage(offer), keyImage)),
  );
  const chosen: UnspentTxOut[] = [];
  const needs = balance({ value: terms.fee, tokenId: feeTokenId }, outlays, offers, []);
  for (const { tokenId, value } of needs) {
    if (value <= 0n) continue;
    const slots = MAX_INPUTS - chosen.length - offers.length;
    if (slots <= 0) throw failed("TxBuild", "Ran out of input slots during input selection");
    const candidates = free.filter(({ amount }) => amount.tokenId === tokenId);
    chosen.push(...chooseUtxos(candidates, value, slots));
  }
  return buildProposal(engine, order, chosen);
}

/**
 * Builds and signs a transaction that spends all of `inputs`. The remainder is returned as one change output per token.
 *
 * @throws SdkError `FogKeyUnavailable`; TransactionError; any error from `ringsOf`.
 */
export async function buildProposal(
  engine: WalletEngine,
  order: ProposalOrder,
  inputs: readonly UnspentTxOut[],
): Promise<TxProposal> {
  const { account, outlays, offers = [], feeTokenId, terms, changeSubaddress, memoBuilder } = order;
  const fee = { value: terms.fee, tokenId: feeTokenId };
  // Include the account's own address, because the change output also needs a Fog hint.
  const addresses = [account.defaultSubaddress, ...outlays.map(({ receiver }) => receiver)];
  const builder = new TransactionBuilder({
    blockVersion: blockVersion(terms.network.blockVersion),
    fee,
    memoBuilder: withChangeIndex(memoBuilder ?? new EmptyMemoBuilder(), changeSubaddress),
    fogResolver: await fogResolverFor(engine, terms, addresses),
  });
  const { rings, offerProofs } = await ringsOf(engine, account, inputs, offers);
  for (const [i, input] of inputs.entries()) builder.addInput(credentialsOf(account, input, rings[i]!));
  for (const [i, offer] of offers.entries()) takeOffer(builder, offer, offerProofs[i]!);
  const change = reservedSubaddresses(account, { changeIndex: changeSubaddress });
  const paid = outlays.map((outlay) => {
    const { amount, receiver, txPrivateKey } = outlay;
    const output = needsOwnHint(account, receiver)
      ? builder.addOwnOutput(amount, receiver, change, { txPrivateKey })
      : builder.addOutput(amount, receiver, { txPrivateKey });
    return { outlay, ...output };
  });
  for (const { tokenId, value } of balance(fee, outlays, offers, inputs)) {
    if (value < 0n) builder.addChangeOutput({ value: -value, tokenId }, change);
  }
  builder.setTombstoneBlock(terms.tombstoneBlock);
  const signed = await threadSigner(account).sign(builder.buildUnsigned());
  const tx = { ...signed, feeMapDigest: feeMapDigest(terms.network.minimumFees) };
  return {
    inputs,
    outlays: paid.map(({ outlay, txOut, confirmationNumber }) => ({
      ...outlay,
      txOutIndex: findOutputIndex(tx, txOut),
      confirmationNumber,
    })),
    tx,
    offers,
  };
}

/**
 * Returns the amount that the account still has to fund in each token, sorted by ascending token id. A negative value
 * is a surplus that is returned as change.
 */
function balance(
  fee: Amount,
  outlays: readonly Outlay[],
  offers: readonly TakenOffer[],
  inputs: readonly UnspentTxOut[],
): readonly Amount[] {
  const owed = [
    fee,
    ...outlays.map(({ amount }) => amount),
    ...offers.flatMap(({ offer, partialFillValue }) => sciBalance(offer, partialFillValue)),
    ...inputs.map(({ amount: { value, tokenId } }) => ({ value: -value, tokenId })),
  ];
  const sums = Array.from(sumByToken(owed), ([tokenId, value]) => ({ tokenId, value }));
  return sums.sort((a, b) => Number(a.tokenId - b.tokenId));
}

function takeOffer(
  builder: TransactionBuilder,
  { offer, partialFillValue }: TakenOffer,
  proofs: readonly TxOutMembershipProof[],
): void {
  const proven = withMembershipProofs(offer, proofs);
  if (partialFillValue === 0n) {
    builder.addPresignedInput(proven);
    return;
  }
  const offered = offer.txIn.inputRules?.partialFillChange;
  if (offered === undefined) throw failed("TxBuild", "sci is missing partial fill change");
  const { value, tokenId } = revealAmount(offered);
  builder.addPresignedPartialFillInput(proven, { value: value - partialFillValue, tokenId });
}
