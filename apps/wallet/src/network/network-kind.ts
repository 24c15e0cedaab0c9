import { mainnet, type Network, testnet } from "@mobilecoin-ts/sdk/worker";

export type NetworkKind = "main" | "test" | "development" | "custom";

/**
 * Classifies a network by its chain id and the enclaves it trusts. Names and URLs are ignored: any file can claim a
 * name, and a gateway serves the main network under its own URLs.
 */
export function networkKind(network: Network): NetworkKind {
  if (network.developmentRoot !== undefined) return "development";
  const identity = identityOf(network);
  if (identity === identityOf(mainnet)) return "main";
  return identity === identityOf(testnet) ? "test" : "custom";
}

/** Returns whether two descriptions match in every field, including the servers. */
export function isSameNetwork(a: Network, b: Network): boolean {
  return canonical(a) === canonical(b);
}

/** Returns whether two networks have the same Fog provider, which is part of every account's address. */
export function isSameFog(a: Network, b: Network): boolean {
  return fogProviderOf(a) === fogProviderOf(b);
}

/** Returns a string that identifies a network's Fog provider. Vaults store it, so its format must not change. */
export function fogProviderOf({ fog }: Network): string {
  return canonical(fog);
}

function identityOf({ chainId, trust }: Network): string {
  return canonical({ chainId, trust });
}

/** Serializes a value so that the order of fields and list items does not matter. */
function canonical(value: unknown): string {
  if (typeof value === "string") return JSON.stringify(value);
  if (typeof value !== "object" || value === null) return String(value);
  if (value instanceof Uint8Array) return `<${value.join()}>`;
  if (Array.isArray(value)) return `[${value.map(canonical).sort().join()}]`;
  const fields = Object.entries(value).map(([name, field]) => `${name}:${canonical(field)}`);
  return `{${fields.sort().join()}}`;
}
