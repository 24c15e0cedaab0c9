/**
 * A payment fails in the same way whichever ring member Fog ledger altered. Otherwise the wallet's next requests would
 * show whether the input was among the altered members, and a few attempts would identify it. `provenTxOuts` rejects a
 * response that contradicts a block header, but no header covers the newest outputs, and some connections have no headers.
 * A wallet cannot detect an altered mixin there, so it must not react to an altered input either. It builds the
 * transaction in both cases, and consensus rejects the membership proofs. It does the same if a verified member contradicts
 * its own record of the input, which Fog view could have altered to mark it. An offer is likewise invalid whichever
 * member was altered.
 */
import { bytesToHex, equalBytes } from "@mobilecoin-ts/crypto";
import { Point } from "@mobilecoin-ts/curve";
import type { WalletTxOut } from "../../account/outputs/wallet-tx-out.ts";
import type { ProvenTxOut } from "../../network/ledger-access.ts";

/** Returns whether a ring with this output can be signed. Consensus accepts outputs whose target key is not a point. */
export function isUsableMember({ txOut: { targetKey, maskedAmount } }: ProvenTxOut): boolean {
  if (maskedAmount === undefined) return false;
  return Point.tryDecodeBatch([targetKey, maskedAmount.commitment]).every((point) => point !== undefined);
}

/**
 * Returns whether two outputs share a public key, which no ledger allows. Call it before `restoreInputs`, which would
 * remove a duplicate only if it is an input.
 */
export function hasDuplicateKeys(members: readonly ProvenTxOut[]): boolean {
  const publicKeys = new Set(members.map(({ txOut }) => bytesToHex(txOut.publicKey)));
  return publicKeys.size < new Set(members.map(({ index }) => index)).size;
}

/** Returns the members with the keys and amount of each input as the wallet knows them. An honest response is unchanged. */
export function restoreInputs(
  members: readonly ProvenTxOut[],
  inputs: readonly Pick<WalletTxOut, "globalIndex" | "txOut">[],
): readonly ProvenTxOut[] {
  return inputs.reduce((current, { globalIndex, txOut: { publicKey, targetKey, maskedAmount } }) => {
    const served = current.find(({ index }) => index === globalIndex)!.txOut;
    return current.map((member) => {
      const { index, txOut } = member;
      if (index === globalIndex)
        return { ...member, txOut: { ...txOut, publicKey, targetKey, maskedAmount } };
      // If the server moved the input's public key to another member, restoring it must not create a duplicate.
      if (!equalBytes(txOut.publicKey, publicKey)) return member;
      return { ...member, txOut: { ...txOut, publicKey: served.publicKey } };
    });
  }, members);
}
