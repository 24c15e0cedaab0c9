import { AccountKey, DEFAULT_SUBADDRESS } from "@mobilecoin-ts/account";
import type { RandomBytes } from "@mobilecoin-ts/curve";
import {
  blockVersion,
  feeMapDigest,
  reservedSubaddresses,
  TransactionBuilder,
  type Tx,
  type TxOutMembershipProof,
  txHash,
  withMembershipProofs,
} from "@mobilecoin-ts/transaction";
import { authenticateMemos } from "@mobilecoin-ts/transaction/offline";
import { fogKeysFor } from "../network/fog-keys.ts";
import type { NetworkState, PaymentAccess } from "../network/ledger-access.ts";
import { type AccountKeys, signerNeeded } from "../signing/account-keys.ts";
import type { TransactionSigner } from "../signing/transaction-signer.ts";
import { chooseMixins } from "./mixins.ts";
import { credentialsOf, type PaymentInput, type TakenOffer } from "./payment-input.ts";
import type { PaymentOrder } from "./payment-order.ts";
import type { PreparedPayment } from "./prepared-payment.ts";
import { inputsOf, type UnsignedPayment } from "./unsigned-payment.ts";

/** What a payment is to be: all that its transaction depends on, beside chance. */
export interface PaymentPlan {
  readonly order: PaymentOrder;
  readonly fee: bigint;
  readonly inputs: readonly PaymentInput[];
  readonly network: NetworkState;
  readonly tombstoneBlock: bigint;
}

/** Who pays, and with what. */
export interface BuildContext {
  readonly account: AccountKeys;
  /** Undefined where the spend key is out of reach. */
  readonly signer: TransactionSigner | undefined;
  readonly ledger: PaymentAccess;
  readonly random: RandomBytes;
}

/**
 * Builds and signs the transaction of a payment.
 *
 * @throws SdkError `SpendKeyNeeded` without a signer; as `buildUnsignedPayment`
 */
export async function buildPayment(context: BuildContext, plan: PaymentPlan): Promise<PreparedPayment> {
  const { signer } = context;
  if (signer === undefined) throw signerNeeded();
  const payment = await buildUnsignedPayment(context, plan);
  return signedPayment(payment, await signer.sign(payment.unsigned), plan.network);
}

/** A payment with its signed transaction, for a network that asks for these fees. */
export function signedPayment(
  { fee, tombstoneBlock, outputPublicKey, confirmationNumber }: UnsignedPayment,
  signed: Tx,
  { minimumFees }: Pick<NetworkState, "minimumFees">,
): PreparedPayment {
  const tx = { ...signed, feeMapDigest: feeMapDigest(minimumFees) };
  return { tx, txHash: txHash(tx), fee, tombstoneBlock, outputPublicKey, confirmationNumber };
}

/**
 * Builds the transaction of a payment, with rings from the whole ledger. What is left over comes back to the
 * change subaddress.
 *
 * @throws SdkError `NotEnoughMixins`, `FogKeyUnavailable`.
 */
export async function buildUnsignedPayment(
  { account, ledger, random, signer }: BuildContext,
  { order, fee, inputs, network, tombstoneBlock }: PaymentPlan,
): Promise<UnsignedPayment> {
  const { tokenId, outlay, keys, taken } = order;
  // Change is found by the Fog of the account itself.
  const recipients = [...order.recipients, account.defaultSubaddress];
  const fogResolver = await fogKeysFor(recipients, ledger, network.blockCount, tombstoneBlock);
  const { rings, offerProofs } = await ringsOf(inputs, taken, network, ledger, random);
  const builder = new TransactionBuilder({
    blockVersion: blockVersion(network.blockVersion),
    fee: { value: fee, tokenId: taken?.tokenId ?? tokenId },
    memoBuilder: order.memoBuilder(),
    fogResolver,
    random,
  });
  for (const [i, input] of inputs.entries()) builder.addInput(credentialsOf(account, input, rings[i]!));
  if (taken !== undefined) takeOffer(builder, taken, offerProofs);
  const [paid] = order.addOutputs(builder, fee);
  const spent = inputs.reduce((sum, { amount }) => sum + amount.value, 0n);
  const change = spent - outlay - (taken === undefined ? fee : 0n);
  const { changeSubaddress: changeIndex } = order;
  const reserved = reservedSubaddresses(account, changeIndex === undefined ? {} : { changeIndex });
  const returned = builder.addChangeOutput({ value: change, tokenId }, reserved, {
    txPrivateKey: keys?.change,
  });
  const tombstone = builder.setTombstoneBlock(tombstoneBlock);
  const built = builder.buildUnsigned();
  const unsigned =
    account instanceof AccountKey
      ? built
      : await authenticateMemos(built, DEFAULT_SUBADDRESS, async (memo) => signer?.memoMac?.(memo));
  return {
    unsigned,
    inputs: inputsOf(unsigned),
    fee,
    tombstoneBlock: tombstone,
    outputPublicKey: (paid ?? returned).txOut.publicKey,
    confirmationNumber: (paid ?? returned).confirmationNumber,
  };
}

function takeOffer(
  builder: TransactionBuilder,
  { offer, change }: TakenOffer,
  proofs: readonly TxOutMembershipProof[],
): void {
  const proven = withMembershipProofs(offer, proofs);
  if (change === undefined) builder.addPresignedInput(proven);
  else builder.addPresignedPartialFillInput(proven, change);
}

/** A ring for each input, the real output first, and the proofs that an offer lacks; all are of one state of the ledger. */
export async function ringsOf(
  inputs: readonly PaymentInput[],
  taken: TakenOffer | undefined,
  { txOutCount }: NetworkState,
  ledger: PaymentAccess,
  random: RandomBytes,
) {
  const real = inputs.map(({ globalIndex }) => globalIndex);
  const offered = taken?.offer.txOutGlobalIndices ?? [];
  const mixins = chooseMixins(real, txOutCount, random, offered);
  const rings = real.map((index, i) => [index, ...mixins[i]!]);
  const proven = await ledger.provenTxOuts([...rings.flat(), ...offered]);
  let next = 0;
  return {
    rings: rings.map((ring) => ring.map(() => proven[next++]!)),
    offerProofs: proven.slice(next).map(({ proof }) => proof),
  };
}
