import { mainnet, type Network, testnet } from "@mobilecoin-ts/sdk/worker";
import { STORAGE_KEYS } from "../browser/local-storage.ts";
import { fogProviderOf, isSameFog, networkKind } from "../network/network-kind.ts";
import { cachedServedNetwork, cacheServedNetwork, fetchServedNetwork } from "../network/served-network.ts";
import { hasStoredVault } from "../vault/stored-vault.ts";

/**
 * The wallet's network selection. It must be known before the vault opens, because the page allows connections only to
 * that network's services and the vault's worker inherits this policy at startup.
 */
export type NetworkChoice = "served" | "mainnet" | "testnet" | { readonly file: string };

/** A change of the network or its Fog provider, which needs the user's consent. */
export interface NetworkChange {
  readonly previous: Network;
  readonly next: Network;
  /** Whether the previous network relied on a gateway that no longer lists all of its servers. */
  readonly isPreviousCutOff: boolean;
  /** The record that has the previous network. By default, it is the last description from the page's server. */
  readonly source?: "backup" | "vault";
  /** Selects the new network from the next reload. */
  readonly accept: () => void | Promise<void>;
}

export type NetworkResolution =
  | { readonly kind: "ready"; readonly network: Network }
  /** The page's server has never given a conclusive response on this device. */
  | { readonly kind: "unknown" }
  | ({ readonly kind: "changed" } & NetworkChange);

/**
 * Returns the network selected on this device. Defaults to the network of the page's server, or to mainnet if that
 * server has never described one. Never moves to another chain or Fog provider without the user's consent.
 */
export async function chosenNetwork(hasVault = hasStoredVault): Promise<NetworkResolution> {
  const choice = readChoice();
  if (choice === "served") return resolveServed(hasVault);
  if (typeof choice === "string") return resolvePreset({ mainnet, testnet }[choice]);
  return { kind: "ready", network: (await import("../network/network-files.ts")).parseNetwork(choice.file) };
}

async function resolveServed(hasVault: () => Promise<boolean>): Promise<NetworkResolution> {
  const { served, cached } = await loadServed();
  if (served === undefined) return { kind: "unknown" };
  const next = served.network ?? mainnet;
  // A vault without a cached result counts as being on mainnet, which is the default if the server has no file.
  const isFirstUse = cached === undefined && !(await hasVault());
  const previous = isFirstUse ? next : (cached?.network ?? mainnet);
  return resolveChange(previous, next, () => cacheServedNetwork(served));
}

/** Uses the page's own description of a public network if it has a gateway, because browsers cannot connect directly. */
async function resolvePreset(preset: Network): Promise<NetworkResolution> {
  const { served, cached } = await loadServed();
  const viaGateway = (network: Network | undefined) =>
    network?.gateway !== undefined && networkKind(network) === networkKind(preset) ? network : preset;
  const [previous, next] = [viaGateway(cached?.network), viaGateway(served?.network)];
  if (served === undefined || (next === preset && isSameFog(previous, next)))
    return { kind: "ready", network: next };
  return resolveChange(previous, next, () => cacheServedNetwork(served));
}

async function loadServed() {
  const [fetched, cached] = await Promise.all([fetchServedNetwork(), cachedServedNetwork()]);
  // A file that has disappeared is treated as an outage.
  return { served: fetched?.network === undefined ? (cached ?? fetched) : fetched, cached };
}

function resolveChange(previous: Network, next: Network, select: () => void): NetworkResolution {
  if (!isSameChain(previous, next) || !isSameFog(previous, next)) {
    const accept = () => {
      select();
      // The vault is still locked, and must not ask again.
      if (isSameChain(previous, next)) localStorage.setItem(STORAGE_KEYS.acceptedFog, fogProviderOf(next));
    };
    return { kind: "changed", previous, next, isPreviousCutOff: isCutOff(previous, next), accept };
  }
  select();
  return { kind: "ready", network: next };
}

/** A gateway relays only to the servers of the network that it describes. */
export function isCutOff(previous: Network, next: Network): boolean {
  if (previous.gateway === undefined) return false;
  const serversOf = ({ consensus, fogView, fogLedger }: Network) => [...consensus, ...fogView, ...fogLedger];
  const relayed = previous.gateway.url === next.gateway?.url ? serversOf(next) : [];
  return serversOf(previous).some((server) => !relayed.includes(server));
}

/** Ignores servers and trusted enclaves, which change during routine upgrades. */
export function isSameChain(a: Network, b: Network): boolean {
  return a.chainId === b.chainId && (a.developmentRoot === undefined) === (b.developmentRoot === undefined);
}

/** Selects the network to use after the next reload. @throws SdkError `InvalidNetwork` if the file is invalid */
export async function chooseNetwork(choice: NetworkChoice | Network): Promise<void> {
  if (typeof choice === "string") return localStorage.setItem(STORAGE_KEYS.network, choice);
  const { formatNetwork, parseNetwork } = await import("../network/network-files.ts");
  localStorage.setItem(
    STORAGE_KEYS.network,
    `file ${formatNetwork("file" in choice ? parseNetwork(choice.file) : choice)}`,
  );
}

/** Returns the choice last stored by `chooseNetwork`. */
export function readChoice(): NetworkChoice {
  const stored = localStorage.getItem(STORAGE_KEYS.network) ?? "served";
  if (stored === "mainnet" || stored === "testnet") return stored;
  return stored.startsWith("file ") ? { file: stored.slice("file ".length) } : "served";
}
