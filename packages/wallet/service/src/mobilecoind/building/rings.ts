import type { AccountKey } from "@mobilecoin-ts/account";
import type { ProvenTxOut } from "@mobilecoin-ts/sdk";
import {
  type InputCredentials,
  inputCredentials,
  RING_SIZE,
  type TxOutMembershipProof,
} from "@mobilecoin-ts/transaction";
import type { WalletEngine } from "../../engine/engine.ts";
import type { TakenOffer } from "../tx-proposal.ts";
import type { UnspentTxOut } from "../unspent-tx-out.ts";

export interface Rings {
  /** The ring of each input. The real input comes first. */
  readonly rings: readonly (readonly ProvenTxOut[])[];
  /** The membership proofs for the ring of each offer. */
  readonly offerProofs: readonly (readonly TxOutMembershipProof[])[];
}

/**
 * Samples disjoint rings from the whole ledger. All proofs refer to the same ledger state.
 *
 * @throws WalletServiceError `TxoNotFound` if an input is not in the ledger; SdkError `NotEnoughMixins`
 */
export async function ringsOf(
  engine: WalletEngine,
  inputs: readonly UnspentTxOut[],
  offers: readonly TakenOffer[],
): Promise<Rings> {
  const { ledger, network } = engine;
  const keys = inputs.map(({ txOut }) => txOut.publicKey);
  const taken = offers.flatMap(({ offer }) => offer.txIn.ring.map(({ publicKey }) => publicKey));
  const real = await ledger.proofs(keys);
  const mixins = await ledger.mixins(inputs.length * (RING_SIZE - 1), [...keys, ...taken]);
  const rings = real.map(({ index }, i) => [
    index,
    ...mixins.slice(i * (RING_SIZE - 1), (i + 1) * (RING_SIZE - 1)).map((mixin) => mixin.index),
  ]);
  const offerRings = offers.map(({ offer }) => offer.txOutGlobalIndices);
  const proven = (await network.provenTxOuts([...rings, ...offerRings].flat())).values();
  const next = () => proven.next().value!;
  return {
    rings: rings.map((ring) => ring.map(next)),
    offerProofs: offerRings.map((ring) => ring.map(() => next().proof)),
  };
}

/** Returns the credentials for spending an account's output. The output must be the first member of `ring`. */
export function credentialsOf(
  account: AccountKey,
  { subaddressIndex }: UnspentTxOut,
  ring: readonly ProvenTxOut[],
): InputCredentials {
  return inputCredentials({
    ring: ring.map(({ txOut }) => txOut),
    proofs: ring.map(({ proof }) => proof),
    realIndex: 0,
    onetimeKeyDeriveData: { kind: "subaddressIndex", index: subaddressIndex },
    opening: { viewPrivateKey: account.viewPrivateKey },
  });
}
