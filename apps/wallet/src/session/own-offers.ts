import { equalBytes } from "@mobilecoin-ts/crypto";
import type { SwapOffer } from "@mobilecoin-ts/sdk";
import { INTERNALS } from "@mobilecoin-ts/sdk/internal/values";
import type { PageWallet } from "@mobilecoin-ts/sdk/worker";
import { readOfferKeyImage, removeProofs } from "../codes/offer-proofs.ts";
import type { AccountRecord, OwnOffer } from "../vault/records/account-record.ts";
import type { VaultRecord } from "../vault/records/vault-record.ts";

/**
 * The user's open swap offers. The SDK's store is not part of a backup, so the vault has a copy from which the SDK gets
 * them back after a restore.
 */
export class OwnOffers {
  readonly #wallet: Pick<PageWallet, "swaps" | typeof INTERNALS>;
  readonly #record: VaultRecord<AccountRecord>;
  readonly #onRestore: () => Promise<void>;

  /** @param onRestore Called after the SDK has been given an offer, which can change its history. */
  constructor(
    wallet: Pick<PageWallet, "swaps" | typeof INTERNALS>,
    record: VaultRecord<AccountRecord>,
    onRestore: () => Promise<void>,
  ) {
    this.#onRestore = onRestore;
    this.#wallet = wallet;
    this.#record = record;
  }

  /** Syncs if the account has offers, and returns the result of `listSynced`. Throws the same errors as `wallet.sync`. */
  async list(): Promise<readonly SwapOffer[]> {
    await this.copyFromWallet();
    if (this.#record.value.value.offers.some(({ bytes }) => bytes !== undefined))
      await this.#wallet.swaps.list();
    return this.listSynced();
  }

  /** Returns the offers that were open at the last sync, oldest first. Only these may be shared. It needs no network. */
  async listSynced(): Promise<readonly SwapOffer[]> {
    await this.copyFromWallet();
    return this.update();
  }

  /** Copies the SDK's open offers to the vault. It needs no network. */
  async copyFromWallet(): Promise<void> {
    for (const { bytes, terms } of await this.#wallet.swaps.list({ cached: true })) {
      const isStored = ({ offers }: AccountRecord) => offers.some((offer) => isCopyOf(offer, bytes));
      if (isStored(this.#record.value.value)) continue;
      const offer = { bytes, terms };
      await this.#record.change((record) =>
        isStored(record) ? record : { ...record, offers: [...record.offers, offer] },
      );
    }
  }

  /**
   * Restores the offers that the SDK lacks, removes the closed ones from the vault, and returns the open ones. It runs
   * whenever a payment arrives, so it must not use the network.
   */
  async update(): Promise<readonly SwapOffer[]> {
    const open: SwapOffer[] = [];
    for (const { bytes, terms } of this.#record.value.value.offers) {
      if (bytes === undefined) continue;
      const { state, isRestored } = await this.#wallet[INTERNALS].reserveSyncedOffer(bytes);
      if (isRestored) await this.#onRestore();
      if (state === "open") open.push({ bytes, terms });
      if (state !== "closed") continue;
      await this.#record.change((record) => ({
        ...record,
        offers: record.offers.filter((offer) => !isCopyOf(offer, bytes)),
      }));
    }
    return open;
  }
}

/** Returns whether an offer spends one of the account's outputs, whichever device created it. It needs no network. */
export async function isOwnOffer(
  { snapshot }: Pick<PageWallet, "snapshot">,
  bytes: Uint8Array,
): Promise<boolean> {
  const offered = readOfferKeyImage(bytes);
  return (
    offered !== undefined && (await snapshot.unspent).some(({ keyImage }) => equalBytes(keyImage, offered))
  );
}

function isCopyOf(offer: OwnOffer, bytes: Uint8Array): boolean {
  return offer.bytes !== undefined && equalBytes(removeProofs(offer.bytes), removeProofs(bytes));
}
