import { equalBytes } from "@mobilecoin-ts/crypto";
import { TransactionError, txPrefixHash } from "@mobilecoin-ts/transaction";
import {
  acceptSignedTx,
  acceptSyncedTxos,
  type SyncedTxo,
  signerAccountId,
  txoSyncRequestFile,
  txoSyncResponseFile,
  txSignRequest,
  txSignRequestFile,
  txSignResponseFile,
} from "@mobilecoin-ts/transaction/offline";
import { keyImageQueriesFor } from "../account/outputs/unverified-outputs.ts";
import type { UnverifiedTxOut } from "../account/outputs/wallet-tx-out.ts";
import type { OwnedOutputs } from "../account/state/owned-outputs.ts";
import { SdkError } from "../error.ts";
import type { NetworkState } from "../network/ledger-access.ts";
import { type AccountKeys, viewKeyOf } from "../signing/account-keys.ts";
import { newAttempt, prefixOf } from "./journal/attempt.ts";
import { acceptsSignature, type PaymentEvent, type PaymentRecord } from "./journal/state.ts";
import type { UnsignedPayment } from "./model/unsigned-payment.ts";
import { signedPayment } from "./plan/build.ts";

/**
 * Reads and writes the JSON files that are exchanged with an offline signer. The files use full-service's format (see
 * docs/protocol, chapter 02, section 2.20).
 */

/** Returns the file that requests the key images of these outputs. */
export function keyImageRequestOf(keys: AccountKeys, outputs: readonly UnverifiedTxOut[]): string {
  const accountId = accountIdOf(keys);
  return txoSyncRequestFile.format({
    accountId,
    signerAccountId: accountId,
    txos: keyImageQueriesFor(outputs),
  });
}

/**
 * Returns the key images in a signer's response.
 *
 * @throws SdkError `ForeignAnswer` if the response is for another account's outputs, or from another account's signer.
 */
export async function readKeyImages(
  keys: AccountKeys,
  outputs: OwnedOutputs,
  file: string,
): Promise<readonly SyncedTxo[]> {
  const response = reading(() => txoSyncResponseFile.parse(file));
  await outputs.load(response.txos.map(({ txOutPublicKey }) => txOutPublicKey));
  return reading(() => {
    if (response.signerAccountId && !equalBytes(response.signerAccountId, accountIdOf(keys))) {
      throw new SdkError(
        "ForeignAnswer",
        "the key images are from another account's signer; repeat the request with this account's secrets",
      );
    }
    const requested = response.txos.filter(
      ({ txOutPublicKey }) => outputs.received(txOutPublicKey) !== undefined,
    );
    const txos = requested.map(({ txOutPublicKey }) => ({ txOutPublicKey, subaddress: 0n }));
    const accepted = acceptSyncedTxos({ accountId: accountIdOf(keys), txos }, response);
    requireKnownKeyImages(accepted, outputs);
    return accepted;
  });
}

/** Returns the file that requests a signature for a payment. */
export function signingRequestOf(keys: AccountKeys, { unsigned }: UnsignedPayment): string {
  return txSignRequestFile.format(txSignRequest(unsigned, accountIdOf(keys)));
}

export interface SigningContext {
  readonly keys: AccountKeys;
  readonly outputs: OwnedOutputs;
  /** The current network state. The fees may have changed since the payment was built. */
  readonly network: NetworkState;
}

/**
 * A signer's response, matched to its payment. It includes the journal event that stores the signature. The event is
 * undefined if the payment is already signed.
 */
export interface SignedAnswer {
  readonly payment: PaymentRecord;
  readonly event: PaymentEvent | undefined;
  /** The key images of inputs that were unverified when the payment was built. */
  readonly newKeyImages: readonly SyncedTxo[];
}

/**
 * Finds the payment that a signer's response belongs to, and verifies the signature.
 *
 * @throws SdkError `ForeignAnswer`.
 */
export async function readSignedPayment(
  file: string,
  open: Iterable<PaymentRecord>,
  { keys, outputs, network }: SigningContext,
): Promise<SignedAnswer> {
  const response = reading(() => txSignResponseFile.parse(file));
  await outputs.load(response.txos.map(({ txOutPublicKey }) => txOutPublicKey));
  return reading(() => {
    requireKnownKeyImages(response.txos, outputs);
    const hash = txPrefixHash(response.tx.prefix);
    let reason = "it belongs to another wallet, or the payment is already confirmed, expired or discarded";
    for (const payment of open) {
      const attempt = payment.attempts.find(({ built }) => equalBytes(txPrefixHash(prefixOf(built)), hash));
      if (attempt === undefined || (payment.state.kind === "abandoned" && !acceptsSignature(payment)))
        continue;
      const { id: unsignedId, built } = attempt;
      if ("tx" in built) return { payment, event: undefined, newKeyImages: [] };
      if (!acceptsSignature(payment) || attempt.failure !== undefined) {
        reason = "another transaction has replaced the one that it signs; check the payment's status";
        continue;
      }
      const signed = acceptSignedTx(txSignRequest(built.unsigned, accountIdOf(keys)), response);
      // The signer's file contains a complete transaction, so the attempt counts as exposed.
      const signedAttempt = newAttempt(signedPayment(built, signed, network), attempt.outputs, true);
      const newKeyImages = response.txos.filter(
        ({ txOutPublicKey }) => !outputs.findByPublicKey(txOutPublicKey),
      );
      return { payment, event: { type: "signed", unsignedId, attempt: signedAttempt }, newKeyImages };
    }
    throw new SdkError("ForeignAnswer", `no payment is waiting for this signature: ${reason}`);
  });
}

/**
 * Throws if a signer's key images contradict the stored ones. The wallet cannot tell which are wrong, because a key
 * image cannot be verified without a signature.
 */
function requireKnownKeyImages(signed: readonly SyncedTxo[], outputs: OwnedOutputs): void {
  for (const { txOutPublicKey, keyImage } of signed) {
    const known = outputs.findByPublicKey(txOutPublicKey);
    if (known === undefined || equalBytes(known.keyImage, keyImage)) continue;
    throw new SdkError(
      "ForeignAnswer",
      "the response contradicts key images that the wallet accepted earlier, so one of them came from another account's signer and the " +
        "balance may be wrong; open the wallet with the rescan option or an empty store, and request the key images again",
    );
  }
}

function reading<T>(read: () => T): T {
  try {
    return read();
  } catch (cause) {
    if (!(cause instanceof TransactionError)) throw cause;
    throw new SdkError(
      "ForeignAnswer",
      `the signer's response does not match the wallet's request: ${cause.message}`,
      {
        cause,
      },
    );
  }
}

/**
 * Returns the 32-byte account id that full-service uses. Full-service's hardware signers check this id against their
 * own account.
 */
export function accountIdOf(keys: AccountKeys): Uint8Array {
  return signerAccountId(viewKeyOf(keys).defaultSubaddress);
}
