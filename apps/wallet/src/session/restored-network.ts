import type { Network } from "@mobilecoin-ts/sdk/worker";
import { fogProviderOf } from "../network/network-kind.ts";
import { isSameVault } from "../vault/identity.ts";
import { openNetworkRecord } from "../vault/records/network-record.ts";
import type { Vault } from "../vault/vault.ts";
import { isCutOff, isSameChain, type NetworkChange } from "./chosen-network.ts";

/**
 * Records the network in the unlocked vault. If the vault was restored from a backup that used another Fog provider,
 * records nothing and returns the change, which needs the user's consent.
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
  if (isRestored && last.file !== undefined && last.provider !== provider) {
    const previous = parseNetwork(last.file);
    if (isSameChain(previous, network))
      return { previous, next: network, isPreviousCutOff: isCutOff(previous, network), isRestored, accept };
  }
  if (isRestored || last.file !== file) await accept();
  return undefined;
}
