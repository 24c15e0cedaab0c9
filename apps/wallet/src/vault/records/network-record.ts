import { list, optional, record, type Shape, struct, text, u64, withDefault } from "@mobilecoin-ts/documents";
import type { Network } from "@mobilecoin-ts/sdk/worker";
import { fogProviderOf } from "../../network/network-kind.ts";
import { type VaultData, VaultRecord } from "./vault-record.ts";

/** The Fog provider under which an account was last used. */
export interface ProviderUse {
  readonly provider: string;
  /** How often it has changed. After a change, the account may have funds at an address that Fog no longer searches. */
  readonly changes: bigint;
}

/** How the vault last used one chain. Unlike the network selection in `localStorage`, it is part of a backup. */
export interface NetworkRecord {
  /** The network file, or undefined if this vault has not used the chain. */
  readonly file: string | undefined;
  /** The Fog provider, as returned by `fogProviderOf`. */
  readonly provider: string | undefined;
  /** The origin of the vault that wrote the record. A restored backup has a different origin. */
  readonly vault: readonly string[];
  /** The provider of each account, by id. Tabs that were loaded at different times can use different providers. */
  readonly accounts: ReadonlyMap<string, ProviderUse>;
}

const providerUseShape = struct<ProviderUse>({ provider: ["provider", text], changes: ["changes", u64] });

export const networkRecordShape: Shape<NetworkRecord> = struct<NetworkRecord>({
  file: ["file", optional(text)],
  provider: ["provider", optional(text)],
  vault: ["vault", list(text)],
  accounts: ["accounts", withDefault(record(providerUseShape), () => new Map())],
});

export const NEW_NETWORK_RECORD: NetworkRecord = {
  file: undefined,
  provider: undefined,
  vault: [],
  accounts: new Map(),
};

export function openNetworkRecord(vault: VaultData, chainId: string): Promise<VaultRecord<NetworkRecord>> {
  return VaultRecord.open(vault, `network ${chainId}`, networkRecordShape, NEW_NETWORK_RECORD);
}

/** Returns an account's entry after it has been used under `provider`. */
export function usedUnder(last: ProviderUse | undefined, provider: string): ProviderUse {
  if (last === undefined) return { provider, changes: 0n };
  return last.provider === provider ? last : { provider, changes: last.changes + 1n };
}

/** Records that the accounts `ids` are in use under the network's Fog provider. Throws `VaultError` or `DocumentError`. */
export async function recordProviderUse(
  vault: VaultData,
  network: Network,
  ids: readonly string[],
): Promise<void> {
  const provider = fogProviderOf(network);
  const stored = await openNetworkRecord(vault, network.chainId);
  await stored.change((last) => {
    const accounts = new Map(last.accounts);
    for (const id of ids) accounts.set(id, usedUnder(accounts.get(id), provider));
    return { ...last, accounts };
  });
}

/** Adds the providers that imported accounts have used. Never takes the network file from an import. */
export function mergeNetworkRecords(mine: NetworkRecord, theirs: NetworkRecord): NetworkRecord {
  const accounts = new Map(mine.accounts);
  for (const [id, imported] of theirs.accounts) {
    const own = accounts.get(id) ?? imported;
    const { changes } = usedUnder(imported, own.provider);
    accounts.set(id, changes > own.changes ? { ...own, changes } : own);
  }
  return { ...mine, accounts };
}
