import {
  type AccountKey,
  CHANGE_SUBADDRESS,
  type PublicAddress,
  type ViewAccountKey,
} from "@mobilecoin-ts/account";
import { equalBytes } from "@mobilecoin-ts/crypto";
import { Point } from "@mobilecoin-ts/curve";

/** Returns whether an address belongs to a Fog account, and does not name another Fog service. */
export function usesOwnFog(account: AccountKey | ViewAccountKey, address: PublicAddress): boolean {
  const { fogReportUrl, fogReportId } = account.defaultSubaddress;
  if (fogReportUrl === "") return false;
  const isSameFog = address.fogReportUrl === fogReportUrl && address.fogReportId === fogReportId;
  if (address.fogReportUrl !== "" && !isSameFog) return false;
  const ownViewKey = Point.tryDecode(address.spendPublicKey)?.multiply(account.viewPrivateKey);
  return ownViewKey !== undefined && equalBytes(ownViewKey.encode(), address.viewPublicKey);
}

/**
 * Returns whether an account must pay an address with `TransactionBuilder.addOwnOutput`, so that its other devices find
 * the output. Its addresses without Fog would get no record, and the phone SDKs never query its change address.
 */
export function needsOwnHint(account: AccountKey | ViewAccountKey, address: PublicAddress): boolean {
  if (!usesOwnFog(account, address)) return false;
  if (address.fogReportUrl === "") return true;
  return equalBytes(address.spendPublicKey, account.subaddress(CHANGE_SUBADDRESS).spendPublicKey);
}
