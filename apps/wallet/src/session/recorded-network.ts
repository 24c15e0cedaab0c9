import type { Network } from "@mobilecoin-ts/sdk/worker";
import { STORAGE_KEYS } from "../browser/local-storage.ts";
import { fogProviderOf } from "../network/network-kind.ts";
import { isSameVault } from "../vault/identity.ts";
import { openNetworkRecord } from "../vault/records/network-record.ts";
import type { Vault } from "../vault/vault.ts";
import { isCutOff, isSameChain, type NetworkChange } from "./chosen-network.ts";

/**
 * Records the network in the unlocked vault. If the vault has last used another Fog provider, and the user has not just
 * agreed to the new one, records nothing and returns the change. Accounts move only to the recorded provider.
 *
 * @throws VaultError, DocumentError, or SdkError `InvalidNetwork` if the record is unreadable
 */
export async function recordNetwork(vault: Vault, network: Network): Promise<NetworkChange | undefined> {
  const [record, origin, { formatNetwork, parseNetwork }] = await Promise.all([
    openNetworkRecord(vault, network.chainId),
    vault.origin(),
    import("../network/network-files.ts"),
  ]);
  const [file, provider] = [formatNetwork(network), fogProviderOf(network)];
  const accept = () => record.change((last) => ({ ...last, file, provider, vault: origin }));
  const last = record.value.value;
  const isRestored = !isSameVault(last.vault, origin);
  const isAccepted = !isRestored && localStorage.getItem(STORAGE_KEYS.acceptedFog) === provider;
  if (!isAccepted && last.file !== undefined && last.provider !== provider) {
    const previous = parseNetwork(last.file);
    const source = isRestored ? "backup" : "vault";
    if (isSameChain(previous, network))
      return { previous, next: network, isPreviousCutOff: isCutOff(previous, network), source, accept };
  }
  if (isRestored || last.file !== file) await accept();
  if (isAccepted) localStorage.removeItem(STORAGE_KEYS.acceptedFog);
  return undefined;
}

/** Returns the network's Fog if the vault has recorded it, so that an outdated tab cannot move an account back. */
export async function findAcceptedFog(vault: Vault, network: Network): Promise<Network["fog"]> {
  // A damaged record must not prevent access to the accounts that need no move.
  const record = await openNetworkRecord(vault, network.chainId).catch(() => undefined);
  if (record?.value.value.provider !== fogProviderOf(network)) return undefined;
  return network.fog ?? { reportUrl: "", reportId: "", authoritySpki: new Uint8Array(0) };
}
