import { type PublicAddress, publicAddressToApi } from "@mobilecoin-ts/account";
import { Scalar } from "@mobilecoin-ts/curve";
import { type Amount, type Tx, txFromApi, txOutHash } from "@mobilecoin-ts/transaction";
import type { SignedContingentInput } from "@mobilecoin-ts/transaction/swaps";
import type * as Api from "@mobilecoin-ts/wire/gen/mobilecoind_api_pb";
import type { FinishedTransaction } from "../engine/engine.ts";
import { addressFromApi, offerFromApi, offerToApi, txToApi } from "./api-messages.ts";
import { failed } from "./refusals.ts";
import { type UnspentTxOut, unspentTxOutFromApi, unspentTxOutToApi } from "./unspent-tx-out.ts";

/** Who is to get what. */
export interface Outlay {
  readonly amount: Amount;
  readonly receiver: PublicAddress;
  /** Decides the output's public key, so that the ledger takes the outlay once; random unless given. */
  readonly txPrivateKey: Scalar | undefined;
}

/** An offer of somebody else that a transaction takes. */
export interface TakenOffer {
  readonly offer: SignedContingentInput;
  /** How much of an offer that can be taken in part; 0 of those that cannot. */
  readonly partialFillValue: bigint;
}

/** A transaction, and what its sender knows of it. */
export interface TxProposal {
  readonly inputs: readonly UnspentTxOut[];
  readonly outlays: readonly PaidOutlay[];
  readonly tx: Tx;
  readonly offers: readonly TakenOffer[];
}

interface PaidOutlay extends Outlay {
  /** Place of its output in the transaction. */
  readonly txOutIndex: number;
  /** 32 bytes; undefined in proposals of programs that do not tell it. */
  readonly confirmationNumber: Uint8Array | undefined;
}

const KEY_LENGTH = 32;

/** @throws AccountError `Key`; ConnectError INTERNAL for a private key of another length */
export function outlayFromApi(message: Api.Outlay | Api.OutlayV2, tokenId: bigint): Outlay {
  const { value, receiver, txPrivateKey } = message;
  if (txPrivateKey.length !== 0 && txPrivateKey.length !== KEY_LENGTH) {
    throw failed(
      "ArrayCastError",
      `tx_private_key has ${txPrivateKey.length} bytes, not ${KEY_LENGTH} or none`,
    );
  }
  return {
    amount: { value, tokenId },
    receiver: addressFromApi(receiver),
    txPrivateKey: txPrivateKey.length === 0 ? undefined : Scalar.fromBytesModOrder(txPrivateKey),
  };
}

/** @throws ConnectError INTERNAL for none; WireError */
export function takenOfferFromApi({ sci, partialFillValue }: Api.SciForTx): TakenOffer {
  if (sci === undefined) throw failed("ObjectMissing", "scis: an offer is missing");
  return { offer: offerFromApi(sci), partialFillValue };
}

export function txProposalToApi({ inputs, outlays, tx, offers }: TxProposal) {
  return {
    inputList: inputs.map(unspentTxOutToApi),
    outlayList: outlays.map(({ amount, receiver, txPrivateKey }) => ({
      ...amount,
      receiver: publicAddressToApi(receiver),
      txPrivateKey: txPrivateKey?.toBytes() ?? new Uint8Array(0),
    })),
    tx: txToApi(tx),
    fee: tx.prefix.fee,
    outlayIndexToTxOutIndex: Object.fromEntries(
      outlays.map(({ txOutIndex }, index) => [String(index), BigInt(txOutIndex)]),
    ),
    outlayConfirmationNumbers: outlays.flatMap(({ confirmationNumber }) => confirmationNumber ?? []),
    scis: offers.map(({ offer, partialFillValue }) => ({ sci: offerToApi(offer), partialFillValue })),
  };
}

/** @throws ConnectError INTERNAL `FeeMismatch`, `IndexOutOfBounds`; as its parts */
export function txProposalFromApi(message: Api.TxProposal | undefined): TxProposal {
  if (message?.tx === undefined) throw failed("ObjectMissing", "tx_proposal.tx is missing");
  const tx = txFromApi(message.tx);
  if (message.fee !== tx.prefix.fee) {
    throw failed("FeeMismatch", "tx_proposal.fee is not the fee of its transaction");
  }
  const { outlayList, outlayIndexToTxOutIndex: places, outlayConfirmationNumbers: confirmations } = message;
  if (Object.keys(places).length !== outlayList.length) {
    throw outOfBounds("outlay_index_to_tx_out_index has not one entry for each outlay");
  }
  if (confirmations.some(({ length }) => length !== KEY_LENGTH)) {
    throw outOfBounds(`outlay_confirmation_numbers: one has not ${KEY_LENGTH} bytes`);
  }
  return {
    inputs: message.inputList.map((input, i) => unspentTxOutFromApi(input, `input_list[${i}]`)),
    outlays: outlayList.map((outlay, index) => {
      const place = places[String(index)];
      if (place === undefined || place >= BigInt(tx.prefix.outputs.length)) {
        throw outOfBounds(`outlay_index_to_tx_out_index names no output for outlay ${index}`);
      }
      return {
        ...outlayFromApi(outlay, outlay.tokenId),
        txOutIndex: Number(place),
        confirmationNumber: confirmations[index],
      };
    }),
    tx,
    offers: message.scis.map(takenOfferFromApi),
  };
}

/** Returns the transaction of a proposal with the outputs that its outlays name. */
export function paymentOf({ tx, outlays }: TxProposal): Pick<FinishedTransaction, "tx" | "payees"> {
  const payees = outlays.map(
    ({ amount, receiver, txOutIndex, confirmationNumber = new Uint8Array(KEY_LENGTH) }) => ({
      ...{ txOut: tx.prefix.outputs[txOutIndex]!, recipient: receiver, amount, confirmationNumber },
    }),
  );
  return { tx, payees };
}

/** What sender and receivers ask by what became of a submitted transaction. */
export function receiptsToApi({ inputs, outlays, tx }: TxProposal) {
  const { tombstoneBlock: tombstone, outputs } = tx.prefix;
  return {
    senderTxReceipt: { keyImageList: inputs.map(({ keyImage }) => ({ data: keyImage })), tombstone },
    receiverTxReceiptList: outlays.map(({ receiver, txOutIndex, confirmationNumber }) => {
      const txOut = outputs[txOutIndex]!;
      return {
        recipient: publicAddressToApi(receiver),
        txPublicKey: { data: txOut.publicKey },
        txOutHash: txOutHash(txOut),
        tombstone,
        confirmationNumber: confirmationNumber ?? new Uint8Array(0),
      };
    }),
  };
}

function outOfBounds(message: string) {
  return failed("IndexOutOfBounds", message);
}
