import { BURN_VIEW_PRIVATE_KEY, burnAddress } from "@mobilecoin-ts/account";
import { compareBytes } from "@mobilecoin-ts/crypto";
import type { Scalar } from "@mobilecoin-ts/curve";
import { openTxOuts, type ScannableTxOut } from "@mobilecoin-ts/transaction";

/**
 * The highest token id that is considered valid. Unmasking an output that belongs to another account yields a random
 * token id, which almost always exceeds this limit.
 */
const HIGHEST_TOKEN_ID = 2n ** 32n - 1n;

const BURN_SPEND_KEY = burnAddress().spendPublicKey;

interface OpenAmount {
  readonly tokenId: bigint;
  readonly value: bigint;
}

/** The burns and fees among a list of outputs, keyed by position. */
export interface PublicAmounts {
  readonly burnt: ReadonlyMap<number, OpenAmount>;
  readonly fees: ReadonlyMap<number, OpenAmount>;
}

/** Returns the burns among outputs, and the fees if their view key is known. */
export function scanOutputs(
  outputs: readonly ScannableTxOut[],
  feeViewKey: Scalar | undefined,
): PublicAmounts {
  return {
    burnt: decryptOutputs(outputs, BURN_VIEW_PRIVATE_KEY, BURN_SPEND_KEY),
    fees: feeViewKey === undefined ? new Map() : decryptOutputs(outputs, feeViewKey),
  };
}

/**
 * Returns the amounts of the outputs that a view key can decrypt, keyed by output position.
 *
 * @param spendKey If set, only outputs sent to this subaddress spend public key are returned. This matters for burns,
 * because the burn view key also decrypts outputs at other subaddresses, which may be spendable.
 */
function decryptOutputs(
  outputs: readonly ScannableTxOut[],
  viewKey: Scalar,
  spendKey?: Uint8Array,
): ReadonlyMap<number, OpenAmount> {
  return new Map(
    openTxOuts(viewKey, outputs, HIGHEST_TOKEN_ID).flatMap(
      ({ position, amount, subaddressSpendPublicKey: found }) => {
        const matchesSpendKey =
          spendKey === undefined || (found !== undefined && compareBytes(found, spendKey) === 0);
        return matchesSpendKey ? [[position, { tokenId: amount.tokenId, value: amount.value }] as const] : [];
      },
    ),
  );
}
