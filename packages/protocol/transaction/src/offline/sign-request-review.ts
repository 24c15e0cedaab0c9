import {
  AccountKey,
  CHANGE_SUBADDRESS,
  GIFT_CODE_SUBADDRESS,
  type PublicAddress,
  type ViewAccountKey,
} from "@mobilecoin-ts/account";
import { Point, type RandomBytes, systemRandom } from "@mobilecoin-ts/curve";
import {
  OutputVerifier,
  requireCommitment,
  requireMaskedAmount,
  requireSameCount,
  type SigningAccount,
} from "../builder/output-verifier.ts";
import type { TxSummaryReport } from "../builder/tx-summary-report.ts";
import { verifyTxSummary } from "../builder/tx-summary-verifier.ts";
import { type TxOutSummaryUnblindingData, txSummaryUnblindingData } from "../builder/unblinding-data.ts";
import { knownBlockVersion, outputSecretsOf } from "../builder/unsigned-tx.ts";
import { TransactionError } from "../error.ts";
import { readChangeIndex, SCANNED_SUBADDRESSES } from "../memos/change-index.ts";
import { memoTypeOf } from "../memos/memo.ts";
import { decryptMemo } from "../memos/memo-encryption.ts";
import { makeSigningData } from "../tx/ring-ct-sign.ts";
import { extendedMessageDigest } from "../tx/signing-digest.ts";
import { txPrefixHash } from "../tx/tx.ts";
import { summarizeTx } from "../tx/tx-summary.ts";
import type { Amount } from "../tx-out/amount.ts";
import { recoverSharedSecret, recoverSubaddressSpendKey } from "../tx-out/onetime-keys.ts";
import type { TxOut } from "../tx-out/tx-out.ts";
import { signableRings } from "./offline-signer.ts";
import type { OutputDisclosure, TxSignRequest } from "./signer-messages.ts";

/** An output of a signing request. The amount is always verified against the transaction. */
export type ReviewedOutput = { readonly amount: Amount } & (
  | {
      readonly kind: "own";
      readonly subaddress: bigint;
      /**
       * Set if all of the following hold: wallets do not scan the subaddress by default, the caller did not specify it,
       * and the transaction pays more to the subaddress than it spends from it. The owner may not find these funds
       * without the subaddress index.
       */
      readonly isUnusual?: true;
    }
  | {
      readonly kind: "address";
      readonly address: PublicAddress;
      /** The 64 bytes of a burn redemption memo, which determine who is credited for the burn. */
      readonly redemption?: Uint8Array;
    }
  /** The output is not known to be the account's, and the request does not prove a recipient. */
  | { readonly kind: "undisclosed" }
);

/**
 * Verifies a signing request and returns the recipient and amount of each output, in transaction order. Unlike
 * `reportOfRequest`, it returns full addresses and accepts requests that omit recipients, such as those with
 * `output_secrets`.
 *
 * @param subaddresses Additional subaddress indices to recognize. The change and gift code subaddresses, the
 * subaddresses of the inputs, the index in an output's memo and the first 10,000 subaddresses are always recognized.
 * @throws TransactionError `PresignedRing` or `InvalidField` (area `offlineSigner`), `BlockVersion` (area
 * `unsignedTx`), or an error in area `txSummary` if the request contradicts its transaction.
 */
export function reviewSignRequest(
  account: AccountKey | ViewAccountKey,
  request: TxSignRequest,
  subaddresses: readonly bigint[] = [],
): readonly ReviewedOutput[] {
  signableRings(request);
  const disclosed = unblindingDataOf(request.disclosure);
  requireConsistent(request, disclosed);
  const version = knownBlockVersion(request.blockVersion);
  const verifier = new OutputVerifier(signingAccount(account, request, subaddresses), version);
  const outputs = request.txPrefix.outputs.map((txOut, index) => {
    const data = disclosed[index]!;
    const { value, tokenId } = data.unmaskedAmount;
    const verified = verifier.verify({ ...txOut, associatedToInputRules: false }, data);
    const redemption = verified.kind === "address" ? redemptionOf(txOut, data) : undefined;
    return { amount: { value, tokenId }, ...verified, ...(redemption && { redemption }) };
  });
  const scanned = [CHANGE_SUBADDRESS, GIFT_CODE_SUBADDRESS, ...subaddresses];
  const received = outputs.filter((output) => output.kind === "own");
  const spent = ownInputsOf(request);
  return outputs.map((output) => {
    if (output.kind !== "own" || output.amount.value === 0n) return output;
    if (output.subaddress < SCANNED_SUBADDRESSES || scanned.includes(output.subaddress)) return output;
    return sumMatching(output, received) > sumMatching(output, spent)
      ? { ...output, isUnusual: true }
      : output;
  });
}

/** Returns the data of an output's burn redemption memo, if it has one. The unblinding data must have been verified. */
function redemptionOf(
  { eMemo }: TxOut,
  { address, txPrivateKey }: TxOutSummaryUnblindingData,
): Uint8Array | undefined {
  if (address === undefined || txPrivateKey === undefined) return undefined;
  const payload = decryptMemo(eMemo, Point.decode(address.viewPublicKey).multiply(txPrivateKey).encode());
  const isBurn = ((payload[0]! << 8) | payload[1]!) === memoTypeOf("burnRedemption");
  return isBurn ? payload.subarray(2) : undefined;
}

interface SubaddressAmount {
  readonly subaddress: bigint;
  readonly amount: Amount;
}

/** Returns the total of the entries that have the same subaddress and token as the first argument. */
function sumMatching({ subaddress, amount }: SubaddressAmount, entries: readonly SubaddressAmount[]): bigint {
  return entries
    .filter((entry) => entry.subaddress === subaddress && entry.amount.tokenId === amount.tokenId)
    .reduce((sum, entry) => sum + entry.amount.value, 0n);
}

/** Returns the inputs as stated in the request. A false index or amount cannot produce a valid signature. */
function ownInputsOf({ rings }: TxSignRequest): SubaddressAmount[] {
  return rings.flatMap((ring) => {
    if (ring.kind !== "signable") return [];
    const { onetimeKeyDeriveData: source, amount } = ring.ring.inputSecret;
    return source.kind === "subaddressIndex" ? [{ subaddress: source.index, amount }] : [];
  });
}

/**
 * Verifies a signing request and returns its balance changes. An output counts as the account's only if its target key
 * belongs to the change or gift code subaddress, the subaddress of an input, the subaddress that its memo records, or one
 * of the first 10,000 subaddresses.
 * Callers should also display the outputs that `reviewSignRequest` marks with `isUnusual`.
 *
 * @throws TransactionError `InvalidField` (area `offlineSigner`) if a ring does not match its input, or if the request
 * has `output_secrets`, which do not identify recipients. Also throws the same errors as `makeSigningData` and
 * `verifyTxSummary`.
 */
export function reportOfRequest(
  account: AccountKey,
  request: TxSignRequest,
  random: RandomBytes = systemRandom,
): TxSummaryReport {
  const { txPrefix, rings, disclosure, blockVersion } = request;
  if (disclosure.kind === "secrets") {
    throw invalidField("tx_out_unblinding_data", "the request does not name its recipients");
  }
  const { outputs: txOutUnblindingData } = disclosure;
  requireConsistent(request, txOutUnblindingData);
  const signing = makeSigningData({
    ...{ blockVersion: knownBlockVersion(blockVersion), prefix: txPrefix, rings, random },
    outputSecrets: outputSecretsOf(txOutUnblindingData),
  });
  return verifyTxSummary(
    extendedMessageDigest(txPrefixHash(txPrefix), signing),
    summarizeTx(txPrefix, signing.pseudoOutputCommitments),
    txSummaryUnblindingData({ blockVersion, rings, txOutUnblindingData }, signing.pseudoOutputBlindings),
    signingAccount(account, request, []),
  ).report;
}

function signingAccount(
  account: AccountKey | ViewAccountKey,
  request: TxSignRequest,
  known: readonly bigint[],
): SigningAccount {
  const inputSubaddresses = ownInputsOf(request).map(({ subaddress }) => subaddress);
  const view = account instanceof AccountKey ? account.viewAccountKey() : account;
  const changeSubaddresses = request.txPrefix.outputs.flatMap((txOut) => findChangeIndex(view, txOut) ?? []);
  const { viewPrivateKey, spendPublicKey } = view;
  return {
    viewPrivateKey,
    spendPublicKey,
    subaddresses: [...known, ...inputSubaddresses, ...changeSubaddresses],
  };
}

/** Returns the subaddress index in an output's memo, if that subaddress can spend the output. */
function findChangeIndex(view: ViewAccountKey, txOut: TxOut): bigint | undefined {
  const [publicKey, targetKey] = [txOut.publicKey, txOut.targetKey].map((key) => Point.tryDecode(key));
  // `OutputVerifier` reports invalid keys.
  if (publicKey === undefined || targetKey === undefined) return undefined;
  const sharedSecret = recoverSharedSecret(view.viewPrivateKey, publicKey);
  const spendKey = recoverSubaddressSpendKey(sharedSecret, targetKey).encode();
  return readChangeIndex(view, decryptMemo(txOut.eMemo, sharedSecret), spendKey);
}

function unblindingDataOf(disclosure: OutputDisclosure): readonly TxOutSummaryUnblindingData[] {
  if (disclosure.kind === "unblindingData") return disclosure.outputs;
  return disclosure.outputs.map(({ amount, blinding }) => ({
    unmaskedAmount: { ...amount, blinding },
    address: undefined,
    txPrivateKey: undefined,
  }));
}

/** Checks the stated amounts and ring types against the transaction. */
function requireConsistent(
  { txPrefix, rings }: TxSignRequest,
  disclosed: readonly TxOutSummaryUnblindingData[],
): void {
  requireSameCount("outputs", txPrefix.outputs.length, disclosed.length);
  requireSameCount("inputs", txPrefix.inputs.length, rings.length);
  for (const [index, { inputRules }] of txPrefix.inputs.entries()) {
    // If one of the account's own inputs had input rules, its funds and the outputs listed in those rules would appear
    // to belong to a swap.
    if ((rings[index]?.kind === "presigned") !== (inputRules !== undefined)) {
      throw invalidField(
        `rings[${index}]`,
        `input ${index} must have input rules if and only if its ring is presigned`,
      );
    }
  }
  for (const [index, txOut] of txPrefix.outputs.entries()) {
    requireCommitment(requireMaskedAmount(txOut).commitment, disclosed[index]!.unmaskedAmount);
  }
}

function invalidField(field: string, message: string): TransactionError<"offlineSigner"> {
  return new TransactionError("offlineSigner", "InvalidField", message, { data: { field } });
}
