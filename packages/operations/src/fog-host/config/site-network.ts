import { existsSync } from "node:fs";
import { readTextFile } from "@mobilecoin-ts/documents/files";
import type { Network } from "@mobilecoin-ts/sdk";
import { mainnet, parseNetwork, testnet } from "@mobilecoin-ts/sdk/internal/network";
import { SettingError } from "./fog-toml.ts";
import { resolvePath } from "./setting-paths.ts";

export const PRESETS: ReadonlyMap<string, Network> = new Map([
  ["mainnet", mainnet],
  ["main", mainnet],
  ["testnet", testnet],
  ["test", testnet],
]);

export function isPublicNetwork({ chainId }: Network): boolean {
  return chainId === mainnet.chainId || chainId === testnet.chainId;
}

/** Returns a preset or a stored description, without any connection. @throws SettingError; SdkError */
export function loadNetwork(name: string, directory: string): Network {
  const preset = PRESETS.get(name);
  if (preset !== undefined) return preset;
  const file = resolvePath("network", name, directory);
  if (existsSync(file)) return parseNetwork(readTextFile(file), { name: file });
  throw new SettingError(
    "network",
    'must be "mainnet", "testnet" or an existing description file, such as the "network.json" that fog init writes',
  );
}
