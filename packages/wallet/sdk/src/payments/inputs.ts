import {
  type Amount,
  giftCodeCredentials,
  type InputCredentials,
  inputCredentials,
  type SignedContingentInput,
  type TxOut,
  type TxOutGiftCode,
} from "@mobilecoin-ts/transaction";
import type { ProvenTxOut } from "../network/ledger-access.ts";
import type { AccountKeys } from "../signing/account-keys.ts";
import type { UnverifiedTxOut, WalletTxOut } from "../sync/wallet-tx-out.ts";

/** An output that a payment spends: the account's, or a gift. Only an unsigned payment can spend one without a key image. */
export type PaymentInput = WalletTxOut | UnverifiedTxOut | GiftOutput;

/** An output that whoever has its code may spend. */
export interface GiftOutput extends Pick<WalletTxOut, "globalIndex" | "keyImage"> {
  readonly amount: Amount;
  /** As secret as money. */
  readonly giftCode: TxOutGiftCode;
}

/** An input that somebody else has signed, and that comes with outputs to be made for it. */
export interface TakenOffer {
  readonly offer: SignedContingentInput;
  /** What is left to whoever offers it, of an offer that can be taken in part. */
  readonly change: Amount | undefined;
  /** Pays the fee. */
  readonly tokenId: bigint;
}

/** Returns the outputs that a transaction must create to take an offer. Partial fills change only their amounts. */
export function requiredOutputsOf({ txIn: { inputRules } }: SignedContingentInput): readonly TxOut[] {
  if (inputRules === undefined) return [];
  const { requiredOutputs, partialFillOutputs, partialFillChange } = inputRules;
  const partial = [...partialFillOutputs, ...(partialFillChange === undefined ? [] : [partialFillChange])];
  return [...requiredOutputs, ...partial.map(({ txOut }) => txOut)];
}

/** What it takes to spend an output, the first of its ring. */
export function credentialsOf(
  account: AccountKeys,
  input: PaymentInput,
  ring: readonly ProvenTxOut[],
): InputCredentials {
  const txOuts = ring.map(({ txOut }) => txOut);
  const proofs = ring.map(({ proof }) => proof);
  if ("giftCode" in input) return giftCodeCredentials(input.giftCode, txOuts, proofs, 0);
  return inputCredentials({
    ring: txOuts,
    proofs,
    realIndex: 0,
    onetimeKeyDeriveData: { kind: "subaddressIndex", index: input.subaddressIndex },
    opening: { viewPrivateKey: account.viewPrivateKey },
  });
}

/** Returns the total value of inputs of one token, in smallest units. */
export function sumOf(inputs: readonly PaymentInput[]): bigint {
  return inputs.reduce((sum, { amount }) => sum + amount.value, 0n);
}
