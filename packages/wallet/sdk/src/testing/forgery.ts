import { AccountKey, type PublicAddress } from "@mobilecoin-ts/account";
import { concat, hkdfSha512, utf8 } from "@mobilecoin-ts/crypto";
import { Scalar } from "@mobilecoin-ts/curve";
import { blockVersion, createTxOut, fakeFogHint, type Tx, type TxOut } from "@mobilecoin-ts/transaction";
import type { OpenWallet } from "../wallet/opened-wallet.ts";

/** Derives a transaction private key as release 0.2 did. Anyone who has the view key can do this. */
export function legacyKey(
  account: AccountKey,
  id: string,
  ...parts: readonly (string | Uint8Array)[]
): Scalar {
  const info = concat(...[...parts, ` ${id}`].map((part) => (typeof part === "string" ? utf8(part) : part)));
  const key = account.viewPrivateKey.toBytes();
  return Scalar.fromBytesWide(hkdfSha512({ salt: "mobilecoin-ts payment made once", key, info, length: 64 }));
}

/** Creates an output with token id 0 and no memo. */
export function outputTo(
  recipient: PublicAddress,
  value: bigint,
  txPrivateKey?: Scalar,
  eFogHint = fakeFogHint(),
): TxOut {
  const amount = { value, tokenId: 0n };
  return createTxOut({ blockVersion: blockVersion(4), amount, recipient, eFogHint, txPrivateKey }).txOut;
}

/**
 * Returns an output with the given public key that cannot be decrypted with any view key. Anyone can create such an
 * output, because no secret is required.
 */
export function squatter({ publicKey }: Pick<TxOut, "publicKey">): TxOut {
  return { ...outputTo(AccountKey.random().defaultSubaddress, 1n), publicKey };
}

/** Returns the signed transaction of a payment, and its outputs by role. */
export async function transactionOf(wallet: OpenWallet, id: string) {
  const built = await wallet.transaction(id);
  const payment = await wallet.payment(id);
  if (built === undefined || !("tx" in built) || payment === undefined)
    throw new Error(`${id} is not signed`);
  const tx: Tx = built.tx;
  const outputs = (role: string) =>
    payment.transactionOutputs
      .filter((output) => output.role === role)
      .flatMap(({ publicKey }) =>
        tx.prefix.outputs.filter((txOut) => String(txOut.publicKey) === String(publicKey)),
      );
  return { tx, outputs };
}
