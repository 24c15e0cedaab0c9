import { AccountKey, DEFAULT_SUBADDRESS, type FogInfo } from "@mobilecoin-ts/account";
import { isSameFogService } from "@mobilecoin-ts/sdk/internal";
import { base64 } from "@scure/base";
import type { AccountOptions, ServiceAccount } from "../../model/engine.ts";
import { WalletServiceError } from "../../model/error.ts";
import type { AccountKeys } from "../../model/records/account-record.ts";
import { type AddressOwner, FIRST_NAMED_INDEX } from "../indexing/assigned-addresses.ts";

/**
 * Returns whether a service that has no ledger would miss payments to an account. View-only accounts are not affected,
 * because they scan all blocks from Fog's ledger service.
 */
export function isInvisibleToFog({ keys, mainAddress }: AddressOwner): boolean {
  return keys instanceof AccountKey && mainAddress.fogReportUrl === "";
}

/** Returns whether a full account's addresses name a Fog other than the network's, which has no records of its payments. */
export function namesOtherFog(keys: AccountKeys, networkFog: FogInfo | undefined): boolean {
  if (!(keys instanceof AccountKey) || keys.fog === undefined || networkFog === undefined) return false;
  return !isSameFogService(keys.fog, networkFog);
}

/**
 * Checks that an account can be used on a service that has no ledger. Verified blocks would reveal its payments, but an
 * account that such a service created has Fog, and would get other ids and addresses without it.
 *
 * @param networkFog The Fog settings that the error suggests.
 * @throws WalletServiceError `InvalidArgument` if a full account has no Fog.
 */
export function requireVisibleToFog(owner: AddressOwner, networkFog?: FogInfo, verifiesBlocks = false): void {
  if (!isInvisibleToFog(owner)) return;
  const problem = verifiesBlocks
    ? "a service without a ledger does not import a mnemonic without Fog, because an account's id, addresses and invoice ids depend on its Fog settings"
    : "this service has no ledger and relies on Fog to find payments, so it cannot use an account without Fog";
  throw new WalletServiceError(
    "InvalidArgument",
    `${problem}: ` +
      "pass `fog_info` with the network's Fog report URL and authority key, or use a ledger (`--ledger-db`) instead" +
      (networkFog
        ? `. An account that was created over this network's Fog has \`fog_info\` ${formatFogInfo(networkFog)}`
        : ""),
  );
}

function formatFogInfo({ reportUrl, reportId, authoritySpki }: FogInfo): string {
  return JSON.stringify({
    report_url: reportUrl,
    report_id: reportId,
    authority_spki: base64.encode(authoritySpki),
  });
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

/** The exclusive upper bound of caller-named indices. A recovery derives every subaddress below it. */
const MAX_INDEX_LIMIT = 10_000_000n;

/** Checks that a caller may name this index in an account. @throws WalletServiceError `InvalidArgument` */
export function requireNameable(
  { nextSubaddressIndex, isNextIndexInDoubt }: ServiceAccount,
  index: bigint,
): void {
  requireIndex("subaddress_index", index, MAX_INDEX_LIMIT - 1n);
  if (nextSubaddressIndex <= FIRST_NAMED_INDEX || isNextIndexInDoubt) return;
  throw new WalletServiceError(
    "InvalidArgument",
    "this account assigns its addresses sequentially: omit subaddress_index, or use an account that is new or was imported with subaddress_index_limit",
  );
}

/**
 * Checks the next index that an operator has specified.
 *
 * @param min The lowest index that is acceptable.
 * @throws WalletServiceError `InvalidArgument`
 */
export function requireNextIndex(next: bigint, min: bigint): void {
  requireIndex("next_subaddress_index", next, MAX_INDEX_LIMIT);
  if (next >= min) return;
  throw new WalletServiceError(
    "InvalidArgument",
    `next_subaddress_index must be at least ${min}, because subaddress ${min - 1n} is assigned, got ${next}: pass a number above every index that the account has ever assigned`,
  );
}

/** Checks the upper bound with which an account is imported. @throws WalletServiceError `InvalidArgument` */
export function requireIndexLimit({ subaddressIndexLimit, nextSubaddressIndex = 0n }: AccountOptions): void {
  if (subaddressIndexLimit === undefined) return;
  requireIndex("subaddress_index_limit", subaddressIndexLimit, MAX_INDEX_LIMIT);
  if (nextSubaddressIndex > FIRST_NAMED_INDEX)
    throw new WalletServiceError(
      "InvalidArgument",
      "specify either next_subaddress_index or subaddress_index_limit, not both",
    );
}

function requireIndex(name: string, index: bigint, max: bigint): void {
  if (index < FIRST_NAMED_INDEX || index > max)
    throw new WalletServiceError(
      "InvalidArgument",
      `${name} must be between ${FIRST_NAMED_INDEX} and ${max}, got ${index}`,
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
