import type { PublicAddress } from "@mobilecoin-ts/account";
import { equalBytes } from "@mobilecoin-ts/crypto";
import type { AssignedAddress, WalletEngine } from "../../../model/engine.ts";
import { WalletServiceError } from "../../../model/error.ts";
import { formatAddress } from "../../shared/values/results.ts";

/** Returns whether two addresses have the same keys, regardless of their Fog details. */
export function hasSameKeys(a: PublicAddress, b: PublicAddress): boolean {
  return equalBytes(a.viewPublicKey, b.viewPublicKey) && equalBytes(a.spendPublicKey, b.spendPublicKey);
}

/** Returns the assigned address that has the same keys as `address`. @throws WalletServiceError `AddressNotFound` */
export async function findAssigned(engine: WalletEngine, address: PublicAddress): Promise<AssignedAddress> {
  const found = await engine.reads.findAddress(address);
  if (found !== undefined && hasSameKeys(found.address, address)) return found;
  throw new WalletServiceError("AddressNotFound", "no account in this service has assigned this address", {
    data: { id: formatAddress(address) },
  });
}
