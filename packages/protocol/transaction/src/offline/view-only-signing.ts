import { compareBytes } from "@mobilecoin-ts/crypto";
import type { RandomBytes } from "@mobilecoin-ts/curve";
import type { BuilderErrorCodes } from "../builder/error-codes.ts";
import { knownBlockVersion, type UnsignedTx } from "../builder/unsigned-tx.ts";
import { TransactionError } from "../error.ts";
import { type FeeMap, feeMapDigest } from "../tx/fee-map.ts";
import { verifyRingCt } from "../tx/ring-ct-verify.ts";
import { type Tx, txPrefixHash } from "../tx/tx.ts";
import type {
  SyncedTxo,
  TxoSyncRequest,
  TxoSyncResponse,
  TxSignRequest,
  TxSignResponse,
} from "./signer-messages.ts";

/**
 * The view-only wallet's side of offline signing (02 section 2.20): building requests, and verifying responses before
 * trusting them.
 */

/** Creates a signing request for a transaction. `accountId` is a 32-byte value chosen by the wallet. */
export function txSignRequest(unsigned: UnsignedTx, accountId: Uint8Array): TxSignRequest {
  const { txPrefix, rings, txOutUnblindingData, blockVersion } = unsigned;
  return {
    accountId,
    txPrefix,
    rings,
    disclosure: { kind: "unblindingData", outputs: txOutUnblindingData },
    blockVersion,
  };
}

/**
 * Checks a sync response against its request and returns the key images, in request order.
 *
 * @throws TransactionError in area `offlineSigner`: `AccountMismatch`, or `TxosMismatch` if the outputs differ from
 * those requested.
 */
export function acceptSyncedTxos(request: TxoSyncRequest, response: TxoSyncResponse): readonly SyncedTxo[] {
  requireAccount(request.accountId, response.accountId);
  requireTxos(
    request.txos.map(({ txOutPublicKey }) => txOutPublicKey),
    response.txos,
  );
  return response.txos;
}

/**
 * Verifies a signing response and returns the signed transaction. It checks that the transaction matches the request,
 * that its signatures are valid, and that it spends the reported key images. If a fee map is passed, the fee map digest
 * is set, which is possible because no signature covers it.
 *
 * @throws TransactionError `AccountMismatch`, `PrefixMismatch`, `TxosMismatch`, `KeyImageMismatch` or
 * `InvalidSignature` (area `offlineSigner`), or `BlockVersion` (area `unsignedTx`). `InvalidSignature` has a cause in
 * area `ringCt`.
 */
export function acceptSignedTx(
  request: TxSignRequest,
  response: TxSignResponse,
  options: { readonly feeMap?: FeeMap; readonly random?: RandomBytes } = {},
): Tx {
  const { tx, txos } = response;
  requireAccount(request.accountId, response.accountId);
  if (compareBytes(txPrefixHash(request.txPrefix), txPrefixHash(tx.prefix)) !== 0) {
    throw signerError("PrefixMismatch", "the transaction in the response does not match the request");
  }
  const realInputs = request.rings.flatMap((ring) => {
    const real = ring.kind === "signable" ? ring.ring.members[ring.ring.realInputIndex] : undefined;
    return real === undefined ? [] : [real.publicKey];
  });
  requireTxos(realInputs, txos);
  const { ringSignatures } = tx.signature;
  const ownSignatures = ringSignatures.filter((_, index) => request.rings[index]?.kind === "signable");
  for (const [index, { keyImage }] of txos.entries()) {
    const signature = ownSignatures[index];
    if (signature === undefined || compareBytes(signature.keyImage, keyImage) !== 0) {
      throw signerError(
        "KeyImageMismatch",
        `key image ${index} in the response does not match the transaction`,
      );
    }
  }
  try {
    verifyRingCt(
      {
        blockVersion: knownBlockVersion(request.blockVersion),
        prefix: tx.prefix,
        signature: tx.signature,
      },
      options.random,
    );
  } catch (cause) {
    if (!(cause instanceof TransactionError) || cause.area === "unsignedTx") throw cause;
    throw signerError("InvalidSignature", `signature verification failed: ${cause.message}`, cause);
  }
  return {
    ...tx,
    feeMapDigest: options.feeMap === undefined ? tx.feeMapDigest : feeMapDigest(options.feeMap),
  };
}

function requireAccount(expected: Uint8Array, found: Uint8Array): void {
  if (compareBytes(expected, found) !== 0) {
    throw signerError("AccountMismatch", "the account id in the response does not match the request");
  }
}

function requireTxos(expected: readonly Uint8Array[], found: readonly SyncedTxo[]): void {
  const same =
    expected.length === found.length &&
    expected.every((publicKey, index) => compareBytes(publicKey, found[index]!.txOutPublicKey) === 0);
  if (!same) throw signerError("TxosMismatch", "the outputs in the response do not match the request");
}

function signerError(
  code: BuilderErrorCodes["offlineSigner"],
  message: string,
  cause?: unknown,
): TransactionError<"offlineSigner"> {
  return new TransactionError("offlineSigner", code, message, { cause });
}
