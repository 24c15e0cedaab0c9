import { DEVNET_CHAIN_ID, hasNetworkPlan, readFogInfo } from "@mobilecoin-ts/devnet/access";
import type { Network } from "@mobilecoin-ts/sdk";
import { type CommandContext, dataDirFor } from "../context/command-context.ts";
import { networkNamed } from "../network/named-network.ts";
import type { AccountOptions, WalletOptions } from "../options/wallet-options.ts";
import { readAccountPassphrase } from "./account-passphrase.ts";
import { AccountStore } from "./account-store.ts";
import { findNetworkCopy } from "./network-copy.ts";
import { formatAccountFlags } from "./suggested-flags.ts";

/** The network and the accounts that one wallet command uses. */
export interface WalletScope extends CommandContext {
  readonly dataDir: string;
  /** The network to connect to. If undefined, the command uses the devnet's files in the data directory. */
  readonly network: Network | undefined;
  readonly chainId: string;
  /** Whether the network's funds have no value, so that keys need no encryption and payments need no confirmation. */
  readonly isDevnet: boolean;
  readonly accounts: AccountStore;
}

/**
 * Resolves the network and the data directory of a command. Throws the same errors as `networkNamed`.
 *
 * @param settings With `worksOffline`, a description that cannot be downloaded is replaced with its stored copy.
 */
export async function resolveScope(
  context: CommandContext,
  options: AccountOptions & Pick<WalletOptions, "ledgerDb">,
  settings: { readonly worksOffline?: boolean } = {},
): Promise<WalletScope> {
  const dataDir = dataDirFor(context, options.dataDir);
  const name = options.network;
  const isOwnDevnet =
    name === undefined || (name === "local" && options.proxy === undefined && hasNetworkPlan(dataDir));
  const usesFiles = isOwnDevnet && options.ledgerDb === undefined;
  const readCopy = (error: unknown) => {
    const copy = settings.worksOffline ? findNetworkCopy(dataDir, name ?? "local") : undefined;
    if (copy === undefined) throw error;
    return copy;
  };
  const network = usesFiles ? undefined : await networkNamed(name ?? "local", dataDir).catch(readCopy);
  const chainId = network?.chainId ?? DEVNET_CHAIN_ID;
  const isDevnet =
    network === undefined || (chainId === DEVNET_CHAIN_ID && network.developmentRoot !== undefined);
  const accounts = new AccountStore(dataDir, {
    chainId,
    suggestedFlags: formatAccountFlags(options),
    devnet: isDevnet ? { fog: network === undefined ? readFogInfo(dataDir) : network.fog } : undefined,
    readPassphrase: (account, isNew) =>
      readAccountPassphrase(context, options.passphraseFile, account, isNew),
  });
  return { ...context, dataDir, network, chainId, isDevnet, accounts };
}
