/** Builds the transactions that pay a gift to an address whose spend key this service lacks. They use only the gift's keys. */
import {
  AccountKey,
  DEFAULT_SUBADDRESS,
  type PublicAddress,
  type TransferPayload,
  transferPayloadAccountKey,
} from "@mobilecoin-ts/account";
import { SdkError } from "@mobilecoin-ts/sdk";
import { threadSigner } from "@mobilecoin-ts/sdk/files";
import { fetchRings, NO_BLOCKS, openGiftCode, stateForRings } from "@mobilecoin-ts/sdk/internal";
import {
  type Amount,
  blockVersion,
  EmptyMemoBuilder,
  feeMapDigest,
  giftCodeCredentials,
  TransactionBuilder,
  type Tx,
  type TxOut,
  type TxOutGiftCode,
} from "@mobilecoin-ts/transaction";
import type { WalletEngine } from "../../../model/engine.ts";
import { buildProposal } from "../../shared/proposals/build-proposal.ts";
import { memoBuilderOf } from "../../shared/proposals/memo.ts";
import { fogResolverFor, networkTerms } from "../../shared/proposals/network-terms.ts";
import { paymentOf } from "../../shared/proposals/tx-proposal.ts";
import type { UnspentTxOut } from "../../shared/proposals/unspent-tx-out.ts";

export interface OutsideClaim {
  readonly tx: Tx;
  /** The recipient's output. */
  readonly txOut: TxOut;
}

/** Builds the claim of a transfer code, whose one-time account is the sender. @throws SdkError `InsufficientFunds` */
export async function buildTransferClaim(
  engine: WalletEngine,
  payload: TransferPayload,
  input: UnspentTxOut,
  receiver: PublicAddress,
): Promise<OutsideClaim> {
  const account = transferPayloadAccountKey(payload);
  const { terms, amount } = await deductFee(engine, input.amount);
  const order = {
    account,
    terms,
    feeTokenId: amount.tokenId,
    outlays: [{ amount, receiver, txPrivateKey: undefined }],
    changeSubaddress: DEFAULT_SUBADDRESS,
    memoBuilder: memoBuilderOf({ kind: "history" }, account),
  };
  const { tx, payees } = paymentOf(await buildProposal(engine, order, [input]));
  // The order has exactly one outlay.
  return { tx, txOut: payees[0]!.txOut };
}

/**
 * Builds the claim of a code in the SDK's format, which has no sender. Returns the gift's state if it cannot be claimed.
 *
 * @throws SdkError `InvalidGift`, `InsufficientFunds`
 */
export async function buildGiftCodeClaim(
  engine: WalletEngine,
  giftCode: TxOutGiftCode,
  receiver: PublicAddress,
): Promise<OutsideClaim | "pending" | "claimed"> {
  const { network, ledger, heights } = engine;
  // The code determines the ring, and has the key that signs, so the account has no effect.
  const account = AccountKey.random();
  const gift = await openGiftCode({ account, network }, giftCode, heights.local);
  if (gift === undefined) return "pending";
  if ((await ledger.spentIn(gift.keyImage, undefined, NO_BLOCKS)) !== undefined) return "claimed";

  const { terms, amount } = await deductFee(engine, gift.amount);
  const builder = new TransactionBuilder({
    blockVersion: blockVersion(terms.network.blockVersion),
    fee: { value: terms.fee, tokenId: amount.tokenId },
    memoBuilder: new EmptyMemoBuilder(),
    fogResolver: await fogResolverFor(engine, terms, [receiver]),
  });
  const state = await stateForRings(network, heights.local);
  const ring = (await fetchRings(network, { account, inputs: [gift], state })).rings.flat();
  builder.addInput(
    giftCodeCredentials(
      giftCode,
      ring.map(({ txOut }) => txOut),
      ring.map(({ proof }) => proof),
      0,
    ),
  );
  const { txOut } = builder.addOutput(amount, receiver);
  builder.setTombstoneBlock(terms.tombstoneBlock);
  const signed = await threadSigner(account).sign(builder.buildUnsigned());
  return { tx: { ...signed, feeMapDigest: feeMapDigest(terms.network.minimumFees) }, txOut };
}

/** Returns the network's terms, and the amount that remains of a gift after their fee. */
async function deductFee(engine: WalletEngine, { value, tokenId }: Amount) {
  const terms = await networkTerms(engine, tokenId, 0n);
  if (value <= terms.fee)
    throw new SdkError(
      "InsufficientFunds",
      `the gift's value of ${value} does not exceed the fee of ${terms.fee}`,
    );
  return { terms, amount: { value: value - terms.fee, tokenId } };
}
