import { existsSync } from "node:fs";
import { join } from "node:path";
import { LedgerStore } from "@mobilecoin-ts/ledger-store";
import type { LedgerAccess } from "@mobilecoin-ts/sdk";
import type { BlockCount } from "@mobilecoin-ts/transaction";
import { DevnetError } from "../error.ts";
import { readNetworkPlan } from "../plan/network-file.ts";
import { nodeLedgerFolder } from "../plan/network-plan.ts";
import { OnDemandNetwork } from "./on-demand-network.ts";

/** A connection for reading the ledger and proposing transactions. Close it when finished. */
export interface DevnetConnection extends AsyncDisposable {
  readonly ledger: LedgerAccess;
  readonly close: () => Promise<void>;
}

/**
 * Connects to the network in a data directory. If the network is not running, the connection reads the ledgers on disk,
 * and starts the network when the first transaction is proposed. Other processes that propose transactions then use the
 * same running network.
 *
 * @throws DevnetError `NotADevnet` if the directory does not contain a network.
 */
export async function connectDevnet(dataDir: string): Promise<DevnetConnection> {
  const ledger = await OnDemandNetwork.open(dataDir);
  const close = () => ledger.close();
  return { ledger, close, [Symbol.asyncDispose]: close };
}

/**
 * Returns the ledger directory of the node with the most blocks, whether or not it is running.
 *
 * @throws DevnetError `NotADevnet`.
 */
export async function newestLedgerFolder(dataDir: string): Promise<string> {
  let newest: { readonly folder: string; readonly blockCount: BlockCount } | undefined;
  for (const node of readNetworkPlan(dataDir).nodes) {
    const directory = nodeLedgerFolder(node);
    if (!existsSync(join(directory, "data.mdb"))) continue;
    await using store = LedgerStore.open(directory, { readOnly: true });
    const blockCount = store.blockCount();
    if (newest === undefined || blockCount > newest.blockCount) newest = { folder: directory, blockCount };
  }
  if (newest !== undefined) return newest.folder;
  throw new DevnetError(
    "NotADevnet",
    `the network in ${dataDir} was never started; start it with: mobilecoin devnet`,
  );
}
