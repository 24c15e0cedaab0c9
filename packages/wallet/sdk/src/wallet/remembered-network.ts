/**
 * Lets a wallet whose `network` is a URL open offline. The last description that the URL returned is one of the wallet's
 * encrypted records, because it names the enclaves that the wallet trusts. It is used only while the URL is unavailable,
 * so the description of a replaced devnet or a retired enclave never overrides a current one.
 */
import { equalBytes, utf8 } from "@mobilecoin-ts/crypto";
import { SdkError } from "../error.ts";
import { localNetwork } from "../network/local-network.ts";
import type { Network } from "../network/network.ts";
import { formatNetwork, parseNetwork } from "../network/network-file.ts";
import type { WalletRecords } from "../store/wallet-records.ts";

/** The record kind. The record's id is the URL. */
const DESCRIPTION = "network description";

export interface LoadedNetwork {
  readonly network: Network;
  /** Stores a downloaded description. It never rejects. */
  remember(): Promise<void>;
}

/**
 * Returns the description at `url`, or the stored one if the URL is unavailable.
 *
 * @throws Any error from `localNetwork`, except for `NodeUnavailable` if a description is stored.
 */
export async function loadNetwork(url: string, records: WalletRecords): Promise<LoadedNetwork> {
  try {
    const network = await localNetwork({ url });
    // A wallet with a full store must still open. Its next start repeats the write.
    return { network, remember: () => storeNetwork(url, network, records).catch(() => {}) };
  } catch (error) {
    if (!(error instanceof SdkError && error.code === "NodeUnavailable")) throw error;
    const stored = await records.get(DESCRIPTION, url);
    if (stored === undefined) throw error;
    const network = parseNetwork(new TextDecoder().decode(stored), { name: "stored network description" });
    return { network, remember: async () => {} };
  }
}

async function storeNetwork(url: string, network: Network, records: WalletRecords): Promise<void> {
  const content = utf8(formatNetwork(network));
  const stored = await records.get(DESCRIPTION, url);
  if (stored === undefined || !equalBytes(stored, content))
    await records.update(DESCRIPTION, url, () => content);
}
