import { abortable } from "@mobilecoin-ts/runtime";
import type { SyncedTxo } from "@mobilecoin-ts/transaction/offline";
import { keyImageQueriesFor } from "../account/outputs/unverified-outputs.ts";
import type { OwnedOutputs } from "../account/state/owned-outputs.ts";
import { SdkError } from "../error.ts";
import type { SignerCallOptions, TransactionSigner } from "../signing/transaction-signer.ts";

/**
 * Requests the key images of unverified outputs from a signer.
 *
 * @throws SdkError `SignerUnavailable` or `ForeignAnswer`, or the signal's reason.
 */
export async function askKeyImages(
  signer: TransactionSigner | undefined,
  outputs: OwnedOutputs,
  call: SignerCallOptions,
): Promise<readonly SyncedTxo[]> {
  const { signal } = call;
  const queries = keyImageQueriesFor(outputs.listUnsigned());
  if (signer?.keyImages === undefined || queries.length === 0) return [];
  let keyImages: readonly Uint8Array[];
  try {
    keyImages = await abortable(signer.keyImages(queries, call), signal);
  } catch (cause) {
    signal?.throwIfAborted();
    throw new SdkError(
      "SignerUnavailable",
      "the signer did not return key images: connect it and sync again",
      {
        cause,
        retryable: true,
      },
    );
  }
  if (keyImages.length !== queries.length || keyImages.some(({ length }) => length !== 32)) {
    throw new SdkError(
      "ForeignAnswer",
      "expected the signer to return one 32-byte key image for each output",
    );
  }
  return queries.map(({ txOutPublicKey }, i) => ({ txOutPublicKey, keyImage: keyImages[i]! }));
}
