import { bytesToHex } from "@mobilecoin-ts/crypto";
import { isInvisibleToFog } from "./admission.ts";
import type { AddressOwner } from "./assigned-addresses.ts";

/** Indexes the accounts by their keys, so that the cost of a check does not depend on the number of accounts. */
export class AdmittedAccounts {
  /** The ids of the accounts for which `isInvisibleToFog` is true. */
  readonly invisibleToFog = new Set<string>();
  readonly #byViewKey = new Map<string, readonly AddressOwner[]>();

  add(account: AddressOwner): void {
    this.#byViewKey.set(formatViewKey(account), [...this.findByViewKey(account), account]);
    if (isInvisibleToFog(account)) this.invisibleToFog.add(account.id);
  }

  remove(account: AddressOwner): void {
    const others = this.findByViewKey(account).filter((other) => other !== account);
    if (others.length > 0) this.#byViewKey.set(formatViewKey(account), others);
    else this.#byViewKey.delete(formatViewKey(account));
    this.invisibleToFog.delete(account.id);
  }

  /** Returns the accounts that have the same view private key as `owner`. */
  findByViewKey(owner: AddressOwner): readonly AddressOwner[] {
    return this.#byViewKey.get(formatViewKey(owner)) ?? [];
  }
}

function formatViewKey({ keys }: AddressOwner): string {
  return bytesToHex(keys.viewPrivateKey.toBytes());
}
