import { AccountKey, DEFAULT_SUBADDRESS } from "@mobilecoin-ts/account";
import type { ServiceAccount } from "../engine.ts";
import { WalletServiceError } from "../error.ts";
import type { AccountKeys } from "../store/account-record.ts";
import type { AddressOwner } from "./assigned-addresses.ts";

/**
 * Returns whether a service that has no ledger would miss payments to an account. View-only accounts are not affected,
 * because they scan all blocks from Fog's ledger service.
 */
export function isInvisibleToFog({ keys, mainAddress }: AddressOwner): boolean {
  return keys instanceof AccountKey && mainAddress.fogReportUrl === "";
}

/**
 * Checks that an account can be used on a service that has no ledger.
 *
 * @throws WalletServiceError `InvalidArgument` if payments to the account would be missed.
 */
export function requireVisibleToFog(owner: AddressOwner): void {
  if (!isInvisibleToFog(owner)) return;
  throw new WalletServiceError(
    "InvalidArgument",
    "this service has no ledger and finds payments through Fog, so it would never see payments to an account without Fog: " +
      "pass `fog_info` with the network's Fog report URL and authority key, or start the service with `--ledger-db`",
  );
}

/**
 * Checks that an account's address at a subaddress index may be given to a payer. Only the spend key can sign a Fog
 * address, and a wallet that uses Fog would miss payments to the unsigned one. A hardware wallet account is exempt,
 * because this service, which scans every block for it, also makes its payments.
 *
 * @throws WalletServiceError `InvalidArgument`
 */
export function requirePayable(
  {
    kind,
    hasFog,
    isManagedByHardwareWallet,
  }: Pick<ServiceAccount, "kind" | "hasFog" | "isManagedByHardwareWallet">,
  subaddressIndex: bigint,
): void {
  if (subaddressIndex === DEFAULT_SUBADDRESS) return;
  if (kind === "full" || !hasFog || isManagedByHardwareWallet) return;
  throw new WalletServiceError(
    "InvalidArgument",
    `a view-only account cannot sign the Fog address of subaddress ${subaddressIndex}, so Fog would not find payments to it: ` +
      "get the address from the service that has the spend key",
  );
}

/**
 * Checks that no existing account has the same keys. Two such accounts would find the same outputs, which would then be
 * counted twice.
 *
 * @throws WalletServiceError `AccountExists`, with the existing account's id in `data.id`
 */
export function requireNewKeys(owner: AddressOwner, accounts: readonly AddressOwner[]): void {
  const existing =
    accounts.find(({ id }) => id === owner.id) ??
    accounts.find(({ keys }) => isSameAccount(keys, owner.keys));
  if (existing === undefined) return;
  const differences = [
    ...(existing.id === owner.id ? [] : ["with different Fog settings"]),
    ...(kindOf(existing.keys) === kindOf(owner.keys) ? [] : [`as a ${kindOf(existing.keys)} account`]),
  ];
  const how = differences.length === 0 ? "" : ` ${differences.join(" and ")}`;
  throw new WalletServiceError(
    "AccountExists",
    `these keys are already imported${how}: use the existing account, or remove it and import the keys again`,
    { data: { id: existing.id } },
  );
}

function isSameAccount(a: AccountKeys, b: AccountKeys): boolean {
  return a.viewPrivateKey.equals(b.viewPrivateKey) && spendPublicKeyOf(a).equals(spendPublicKeyOf(b));
}

function spendPublicKeyOf(keys: AccountKeys) {
  return (keys instanceof AccountKey ? keys.viewAccountKey() : keys).spendPublicKey;
}

function kindOf(keys: AccountKeys): string {
  return keys instanceof AccountKey ? "full" : "view-only";
}
