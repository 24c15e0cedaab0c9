import type { Scalar } from "@mobilecoin-ts/curve";
import {
  openTxOuts,
  type ScanHit,
  type ScannableTxOut,
  SubaddressTable,
  scanTxOuts,
  type UnmaskedAmount,
} from "@mobilecoin-ts/transaction";

/** An output that was successfully decrypted (opened) with a view key. */
export interface OpenedOutput {
  /** The output's index among the checked outputs. */
  readonly position: number;
  readonly amount: UnmaskedAmount;
  /** The shared secret, 32 bytes. */
  readonly sharedSecret: Uint8Array;
  /** The spend public key of the subaddress that received the output, 32 bytes. */
  readonly spendPublicKey: Uint8Array;
}

/**
 * The result of checking outputs with only a view private key. It does not depend on which subaddresses the wallet
 * tracks.
 */
export interface CheckedOutputs {
  /** The number of outputs that were checked. */
  readonly count: number;
  /** The outputs that were decrypted with the view key, in order. */
  readonly opened: readonly OpenedOutput[];
  /**
   * The spend public keys recovered from outputs that were not decrypted. They let the wallet find outputs with token
   * ids of 2^32 or more, which `opened` omits if the highest token id is unknown.
   *
   * The array has 32 bytes per checked output. An entry is all zeros if the output was decrypted or no key was
   * recovered. If the highest token id is known, the array is empty.
   */
  readonly spendPublicKeys: Uint8Array;
}

export const KEY_LENGTH = 32;

/** The first token id that a scan finds only on tracked subaddresses. A recovery never drops outputs of such tokens. */
export const FIRST_FILTERED_TOKEN_ID = 2n ** 32n;

const NO_SUBADDRESSES = new SubaddressTable();

/**
 * Checks outputs against a view private key. This is the CPU-intensive part of scanning.
 *
 * @param highestTokenId An upper bound on the token ids of all outputs, if known.
 */
export function checkOutputs(
  viewPrivateKey: Scalar,
  outputs: readonly ScannableTxOut[],
  highestTokenId?: bigint,
): CheckedOutputs {
  const count = outputs.length;
  if (highestTokenId !== undefined) {
    const opened = openTxOuts(viewPrivateKey, outputs, highestTokenId).flatMap(openedOutput);
    return { count, opened, spendPublicKeys: new Uint8Array(0) };
  }
  const spendPublicKeys = new Uint8Array(count * KEY_LENGTH);
  const hits = scanTxOuts({ viewPrivateKey }, outputs, NO_SUBADDRESSES, {
    orphans: true,
    onDismissed: (position, spendPublicKey) => spendPublicKeys.set(spendPublicKey, position * KEY_LENGTH),
  });
  return { count, opened: hits.flatMap(openedOutput), spendPublicKeys };
}

/**
 * Converts a view key match to a list containing one `OpenedOutput`. The list is empty if the output is unspendable.
 */
function openedOutput(hit: ScanHit): OpenedOutput[] {
  if (hit.kind === "owned" || hit.subaddressSpendPublicKey === undefined) return [];
  const { position, amount, sharedSecret, subaddressSpendPublicKey: spendPublicKey } = hit;
  return [{ position, amount, sharedSecret, spendPublicKey }];
}
