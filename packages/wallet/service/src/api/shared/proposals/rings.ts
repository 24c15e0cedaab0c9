import type { AccountKey } from "@mobilecoin-ts/account";
import { equalBytes } from "@mobilecoin-ts/crypto";
import type { ProvenTxOut } from "@mobilecoin-ts/sdk";
import { fetchRings, stateForRings } from "@mobilecoin-ts/sdk/internal";
import {
  type InputCredentials,
  inputCredentials,
  type TxOutMembershipProof,
} from "@mobilecoin-ts/transaction";
import { findKeySource } from "@mobilecoin-ts/transaction/internal";
import { notInLedger } from "../../../engine/ledger/ledger-lookups.ts";
import type { WalletEngine } from "../../../model/engine.ts";
import type { TakenOffer } from "./tx-proposal.ts";
import type { UnspentTxOut } from "./unspent-tx-out.ts";

export interface Rings {
  /** The ring of each input. The real input comes first. */
  readonly rings: readonly (readonly ProvenTxOut[])[];
  /** The membership proofs for the ring of each offer. */
  readonly offerProofs: readonly (readonly TxOutMembershipProof[])[];
}

/**
 * Returns the same rings that a wallet would use for these inputs. All proofs refer to the same ledger state.
 *
 * Fog ledger sees these requests, so an account's input is requested only together with its mixins. Resolve the Fog
 * keys first, so that it sees no rings for a transaction that cannot be built.
 *
 * @throws WalletServiceError `TxoNotFound` if an input is not in the ledger; SdkError `NotEnoughMixins`
 */
export async function ringsOf(
  engine: WalletEngine,
  account: AccountKey,
  inputs: readonly UnspentTxOut[],
  offers: readonly TakenOffer[],
): Promise<Rings> {
  const { ledger, network } = engine;
  const keys = inputs.map(({ txOut }) => txOut.publicKey);
  const taken = offers.flatMap(({ offer }) => offer.txIn.ring.map(({ publicKey }) => publicKey));
  const located = await Promise.all(
    inputs.map(async (input) => ({ ...input, globalIndex: await findInput(engine, input.txOut.publicKey) })),
  );
  // This lookup rejects an offer whose ring members are not in the ledger.
  if (taken.length > 0) await ledger.proofs(taken);
  const { rings, offerProofs } = await fetchRings(network, {
    account,
    inputs: located,
    state: await stateForRings(network, engine.heights.local),
    offered: offers.flatMap(({ offer }) => offer.txOutGlobalIndices),
  });
  const missing = keys.find((key, i) => !equalBytes(key, rings[i]![0]!.txOut.publicKey));
  if (missing !== undefined) throw notInLedger(missing);
  return {
    rings,
    offerProofs: offers.map(({ offer }) => offerProofs.splice(0, offer.txOutGlobalIndices.length)),
  };
}

/** Returns an input's global index. The ledger is queried only if no account has received the input, as with a gift. */
async function findInput({ reads, ledger }: WalletEngine, publicKey: Uint8Array): Promise<bigint> {
  return (await reads.findTxo({ publicKey }))?.globalIndex ?? (await ledger.proofs([publicKey]))[0]!.index;
}

/** Returns the credentials for spending an account's output. The output must be the first member of `ring`. */
export function credentialsOf(
  account: AccountKey,
  { txOut, subaddressIndex }: UnspentTxOut,
  ring: readonly ProvenTxOut[],
): InputCredentials {
  return inputCredentials({
    ring: ring.map(({ txOut }) => txOut),
    proofs: ring.map(({ proof }) => proof),
    realIndex: 0,
    onetimeKeyDeriveData: findKeySource(account, txOut, subaddressIndex),
    opening: { viewPrivateKey: account.viewPrivateKey },
  });
}
