import { AccountKey } from "@mobilecoin-ts/account";
import {
  type Amount,
  giftCodeCredentials,
  type InputCredentials,
  inputCredentials,
  type SignedContingentInput,
  type TxOut,
  type TxOutGiftCode,
} from "@mobilecoin-ts/transaction";
import { findKeySource } from "@mobilecoin-ts/transaction/internal";
import type { UnverifiedTxOut, WalletTxOut } from "../../account/outputs/wallet-tx-out.ts";
import type { ProvenTxOut } from "../../network/ledger-access.ts";
import type { AccountKeys } from "../../signing/account-keys.ts";

/**
 * An output that a payment spends: one of the account's outputs, or a gift. If the output's key image is unknown, only
 * an unsigned payment can spend it.
 */
export type PaymentInput = WalletTxOut | UnverifiedTxOut | GiftOutput;

/** A gift's output, which anyone who has the code can spend. */
export interface GiftOutput extends Pick<WalletTxOut, "globalIndex" | "keyImage"> {
  readonly amount: Amount;
  /** The gift code. Anyone who has it can spend the output, so keep it secret. */
  readonly giftCode: TxOutGiftCode;
}

/**
 * A swap offer that a payment accepts. It consists of an input signed by another party and the outputs required in
 * return.
 */
export interface TakenOffer {
  readonly offer: SignedContingentInput;
  /** The amount that is returned to the maker, if the offer allows partial fills. */
  readonly change: Amount | undefined;
  /** The token in which the fee is paid. */
  readonly tokenId: bigint;
}

/**
 * Returns the outputs that a transaction must create to accept an offer. A partial fill changes only the amounts of
 * these outputs.
 */
export function requiredOutputsOf({ txIn: { inputRules } }: SignedContingentInput): readonly TxOut[] {
  if (inputRules === undefined) return [];
  const { requiredOutputs, partialFillOutputs, partialFillChange } = inputRules;
  const partial = [...partialFillOutputs, ...(partialFillChange === undefined ? [] : [partialFillChange])];
  return [...requiredOutputs, ...partial.map(({ txOut }) => txOut)];
}

/** Returns the credentials for spending an output. The output must be the first member of its ring. */
export function credentialsOf(
  account: AccountKeys,
  input: PaymentInput,
  ring: readonly ProvenTxOut[],
): InputCredentials {
  const txOuts = ring.map(({ txOut }) => txOut);
  const proofs = ring.map(({ proof }) => proof);
  if ("giftCode" in input) return giftCodeCredentials(input.giftCode, txOuts, proofs, 0);
  const { txOut, subaddressIndex: index } = input;
  return inputCredentials({
    ring: txOuts,
    proofs,
    realIndex: 0,
    onetimeKeyDeriveData:
      account instanceof AccountKey
        ? findKeySource(account, txOut, index)
        : { kind: "subaddressIndex", index },
    opening: { viewPrivateKey: account.viewPrivateKey },
  });
}

/** Returns the inputs' total value in smallest units. All inputs must use the same token. */
export function sumOf(inputs: readonly PaymentInput[]): bigint {
  return inputs.reduce((sum, { amount }) => sum + amount.value, 0n);
}
