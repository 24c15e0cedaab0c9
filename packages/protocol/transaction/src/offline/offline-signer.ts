import {
  AccountError,
  AccountKey,
  generateMnemonic,
  mnemonicEntropy,
  mnemonicFromEntropy,
} from "@mobilecoin-ts/account";
import { bytesToHex, equalBytes } from "@mobilecoin-ts/crypto";
import { type RandomBytes, systemRandom } from "@mobilecoin-ts/curve";
import { outputSecretsOf, signTx } from "../builder/unsigned-tx.ts";
import { TransactionError } from "../error.ts";
import { keyImageOf } from "../proofs/key-image.ts";
import type { OutputSecret, SignableInputRing } from "../tx/input-ring.ts";
import { LocalRingSigner } from "../tx/ring-signer.ts";
import type { Tx } from "../tx/tx.ts";
import { decodeKey, recoverOnetimePrivateKey, recoverSharedSecret } from "../tx-out/onetime-keys.ts";
import { signerAccountId } from "./account-id.ts";
import type {
  AccountInfo,
  OutputDisclosure,
  SignerSecrets,
  SyncedTxo,
  TxoSyncRequest,
  TxoSyncResponse,
  TxSignRequest,
  TxSignResponse,
} from "./signer-messages.ts";

/**
 * The operations that an offline signer performs for a view-only wallet (02 section 2.20). These functions do no file
 * I/O. Callers read and write the files, and must never overwrite an existing secrets file.
 */

/** Generates the secrets for a new account: a 24-word mnemonic. */
export function createSignerSecrets(random: RandomBytes = systemRandom): SignerSecrets {
  return { mnemonic: generateMnemonic(random) };
}

/** Returns the secrets for an existing mnemonic. Throws TransactionError `InvalidMnemonic` (area `offlineSigner`). */
export function importSignerSecrets(mnemonic: string): SignerSecrets {
  // Normalize the mnemonic, because other signers accept only the canonical form.
  return wrapMnemonicError(() => ({ mnemonic: mnemonicFromEntropy(mnemonicEntropy(mnemonic)) }));
}

/**
 * Derives the keys of the account at `accountIndex`. Throws TransactionError `InvalidMnemonic` or AccountError
 * `IndexOutOfRange`.
 */
export function signerAccount(secrets: SignerSecrets, accountIndex = 0): AccountKey {
  return wrapMnemonicError(() => AccountKey.fromMnemonic(secrets.mnemonic, accountIndex));
}

/** Returns the keys for a view-only wallet, which can find the account's outputs but cannot spend them. */
export function signerAccountInfo(secrets: SignerSecrets, accountIndex = 0): AccountInfo {
  const { viewPrivateKey, spendPublicKey } = signerAccount(secrets, accountIndex).viewAccountKey();
  return { viewPrivate: viewPrivateKey.toBytes(), spendPublic: spendPublicKey.encode(), accountIndex };
}

/**
 * Computes the key images of the requested outputs. It does not check that an output belongs to the stated subaddress.
 * A wrong subaddress produces a key image that will never appear in the ledger.
 *
 * @throws TransactionError `InvalidField` (area `offlineSigner`) if a public key is not a valid point, or if the
 * request's `signerAccountId` is that of another account.
 */
export function syncTxos(account: AccountKey, request: TxoSyncRequest): TxoSyncResponse {
  const ownId = signerAccountId(account.viewAccountKey().defaultSubaddress);
  const isOwn = equalBytes(request.signerAccountId ?? request.accountId, ownId);
  if (!isOwn && request.signerAccountId !== undefined) {
    throw new TransactionError(
      "offlineSigner",
      "InvalidField",
      `the request is for account ${bytesToHex(request.signerAccountId)}, but the signer holds ${bytesToHex(ownId)}; use the secrets of the wallet's account`,
      { data: { field: "signer_account_id" } },
    );
  }
  return {
    accountId: request.accountId,
    ...(!isOwn && { signerAccountId: ownId }),
    txos: request.txos.map(({ subaddress, txOutPublicKey }, index): SyncedTxo => {
      const sharedSecret = recoverSharedSecret(account.viewPrivateKey, requestedKey(txOutPublicKey, index));
      const spendKey = account.subaddressSpendPrivateKey(subaddress);
      return { txOutPublicKey, keyImage: keyImageOf(recoverOnetimePrivateKey(sharedSecret, spendKey)) };
    }),
  };
}

/** Returns the rings of a request. Throws TransactionError `PresignedRing` (area `offlineSigner`) if one is presigned. */
export function signableRings({ rings }: TxSignRequest): readonly SignableInputRing[] {
  return rings.map((ring, index) => {
    if (ring.kind === "signable") return ring.ring;
    throw new TransactionError(
      "offlineSigner",
      "PresignedRing",
      "the offline signer does not support presigned rings",
      {
        data: { field: `rings[${index}]` },
      },
    );
  });
}

/**
 * Signs a transaction without checking who it pays. Call `reviewSignRequest` or `reportOfRequest` first.
 *
 * @throws TransactionError `PresignedRing` (area `offlineSigner`) if the request includes a swap offer. (The reference
 * panics in this case.) Also throws the same errors as `signTx`.
 */
export function signTransaction(
  account: AccountKey,
  request: TxSignRequest,
  random: RandomBytes = systemRandom,
): TxSignResponse {
  const { txPrefix, rings, blockVersion } = request;
  signableRings(request);
  const tx: Tx = signTx({
    txPrefix,
    rings,
    outputSecrets: disclosedSecrets(request.disclosure),
    blockVersion,
    signer: new LocalRingSigner(account),
    random,
  });
  return txSignResponse(request, tx);
}

/** Returns the response that delivers `tx`, which must be the signed form of the request's transaction. */
export function txSignResponse(request: TxSignRequest, tx: Tx): TxSignResponse {
  return {
    accountId: request.accountId,
    tx,
    txos: signableRings(request).map((ring, index) => ({
      // Signing has already rejected out-of-range real indices.
      txOutPublicKey: ring.members[ring.realInputIndex]!.publicKey,
      keyImage: tx.signature.ringSignatures[index]!.keyImage,
    })),
  };
}

function disclosedSecrets(disclosure: OutputDisclosure): readonly OutputSecret[] {
  return disclosure.kind === "secrets" ? disclosure.outputs : outputSecretsOf(disclosure.outputs);
}

function requestedKey(bytes: Uint8Array, index: number): ReturnType<typeof decodeKey> {
  try {
    return decodeKey(bytes, "tx_out_public_key");
  } catch (cause) {
    const field = `txos[${index}].tx_out_public_key`;
    throw new TransactionError("offlineSigner", "InvalidField", `${field} is not a valid point`, {
      data: { field },
      cause,
    });
  }
}

function wrapMnemonicError<T>(read: () => T): T {
  try {
    return read();
  } catch (cause) {
    if (!(cause instanceof AccountError) || cause.code !== "InvalidMnemonic") throw cause;
    throw new TransactionError("offlineSigner", "InvalidMnemonic", cause.message);
  }
}
