/**
 * Binds a store to the Fog in its address. With another Fog, the same keys have another address, and the wallet misses
 * the payments to the one that it has published. Only a caller that names the new Fog can move the store.
 */
import { AccountKey, type FogInfo } from "@mobilecoin-ts/account";
import { equalBytes } from "@mobilecoin-ts/crypto";
import { isStoredWithOtherFog } from "@mobilecoin-ts/fog/client";
import { f, message } from "@mobilecoin-ts/wire";
import { ACCOUNT_STATE, readRecoveryCount, recordIdOf } from "../../account/state/account-records.ts";
import { decodeStoredState, isDamagedState } from "../../account/state/stored-state.ts";
import { SdkError } from "../../error.ts";
import { formatFog, NO_FOG } from "../../network/address-fog.ts";
import type { FogAccess, LedgerAccess } from "../../network/ledger-access.ts";
import type { AccountKeys } from "../../signing/account-keys.ts";
import type { WalletRecords } from "../../store/wallet-records.ts";
import { isOfOtherLedger } from "./ledger-binding.ts";

/** The record kind. */
const ADDRESS_FOG = "address fog";

interface AddressFog extends FogInfo {
  /** The number of the first recovery after the store's latest move, or 0 if it has never moved. */
  readonly neededRecovery: bigint;
}

const addressFogCodec = message<AddressFog>("AddressFog", {
  reportUrl: f.string(1),
  reportId: f.string(2),
  authoritySpki: f.bytes(3),
  neededRecovery: f.uint64(4),
});

export interface FogBindingOptions {
  readonly records: WalletRecords;
  readonly access: FogAccess | LedgerAccess;
  readonly account: AccountKeys;
  /** Whether the caller has passed a network description, which states its Fog or that it has none. */
  readonly hasDescription?: boolean | undefined;
  readonly moveToFog?: FogInfo | undefined;
  readonly rescan?: boolean | undefined;
}

/**
 * Checks or records the Fog in the account's address. Contacts the network only if the store has another one.
 *
 * @returns The number of the recovery that the wallet needs because the store has moved, or 0.
 * @throws SdkError `StoredState` if the store has another Fog, and any error from the store.
 */
export async function bindFog(options: FogBindingOptions): Promise<bigint> {
  const { records, access, account } = options;
  // View keys do not take their address from the network.
  if (!(account instanceof AccountKey)) return 0n;
  const fog = account.fog?.reportUrl ? account.fog : NO_FOG;
  const isUnstated = fog === NO_FOG && !options.hasDescription;
  // A bare ledger connection finds the payments to all of the account's addresses.
  if (isUnstated && !("openAccount" in access)) return 0n;

  let bound = decode(await records.get(ADDRESS_FOG, ""));
  if (bound === undefined && !(await hasSyncedWithOtherFog(records, account))) {
    if (isUnstated) return 0n;
    bound = await recordFirstFog(records, fog);
  }
  if (bound !== undefined && isSameFog(bound, fog)) return bound.neededRecovery;

  let neededRecovery = 0n;
  if (await isOfOtherLedger(records, access)) {
    // The first sync reports the other ledger, which is the cause.
    if (!options.rescan) return 0n;
  } else {
    if (options.moveToFog === undefined || !isSameFog(options.moveToFog, fog)) throw otherFog(bound, fog);
    neededRecovery = (await readRecoveryCount(records)) + 1n;
  }
  await records.update(ADDRESS_FOG, "", () => addressFogCodec.encode({ ...fog, neededRecovery }));
  return neededRecovery;
}

function decode(stored: Uint8Array | undefined): AddressFog | undefined {
  return stored && addressFogCodec.decode(stored);
}

/** Records `fog` unless another wallet has just recorded its own, and returns the store's Fog. */
async function recordFirstFog(records: WalletRecords, fog: FogInfo): Promise<AddressFog | undefined> {
  const own = addressFogCodec.encode({ ...fog, neededRecovery: 0n });
  // A wallet with a full store must still open. Its next start repeats the write.
  return decode(await records.update(ADDRESS_FOG, "", (current) => current ?? own).catch(() => own));
}

async function hasSyncedWithOtherFog(records: WalletRecords, account: AccountKey): Promise<boolean> {
  const state = await records.get(ACCOUNT_STATE, recordIdOf(true));
  if (state === undefined) return false;
  try {
    const { fog } = decodeStoredState(account.viewAccountKey(), state);
    return fog !== undefined && isStoredWithOtherFog(account, fog);
  } catch (error) {
    // The wallet discards and reports such a state.
    if (isDamagedState(error)) return false;
    throw error;
  }
}

function isSameFog(a: FogInfo, b: FogInfo): boolean {
  if (a.reportUrl !== b.reportUrl) return false;
  return a.reportUrl === "" || (a.reportId === b.reportId && equalBytes(a.authoritySpki, b.authoritySpki));
}

function otherFog(bound: FogInfo | undefined, fog: FogInfo): SdkError {
  const previous = bound === undefined ? "another Fog" : formatFog(bound);
  const destination =
    fog === NO_FOG
      ? '{ reportUrl: "", reportId: "", authoritySpki: new Uint8Array() }'
      : "the `fog` of the app's built-in description";
  return new SdkError(
    "StoredState",
    `the store's address names ${previous}, but it was opened with ${formatFog(fog)}, which would change the address ` +
      `and hide payments to the old one; correct the network description, or pass ${destination} as \`moveToFog\` to change the address on purpose`,
    { data: { reason: "otherFog" } },
  );
}
