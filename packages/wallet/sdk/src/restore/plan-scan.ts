import { abortable } from "@mobilecoin-ts/runtime";
import type { BlockCount, BlockIndex } from "@mobilecoin-ts/transaction";
import { checkOptions } from "../check-options.ts";
import { connectNetwork } from "../connect/connect-network.ts";
import type { ConnectOptions } from "../connect/connect-options.ts";
import type { FogAccess, LedgerAccess } from "../network/ledger-access.ts";
import type { Network } from "../network/network.ts";
import { readLedgerBlock } from "../network/read-ledger-block.ts";
import { findBlockBefore } from "./find-block-before.ts";

/** The newest blocks are always scanned, because Fog may lag and a new account's first payment may just have arrived. */
const RECENT_BLOCKS = 100n;
/** How long before a month the scan starts, in seconds. This covers all time zones and a node's clock error. */
const MONTH_MARGIN_S = 2n * 24n * 60n * 60n;
/** The encoded size of an output with a memo and a token id. Older outputs are smaller. */
const OUTPUT_BYTES = 290n;
/** The encoded size of a block's index, output count and timestamp. */
const BLOCK_BYTES = 21n;

export interface PlanScanOptions {
  /** A network description such as `mainnet`, or an existing connection, which the caller must close. */
  readonly network: Network | FogAccess | LedgerAccess;
  /**
   * When the account was first paid: `"new"` if it has never been paid, a month such as `"2024-03"`, a block index, or
   * `"all"` if the time is unknown.
   */
  readonly since: string | BlockIndex;
  /** The connection options, used if `network` is a description. */
  readonly connect?: ConnectOptions;
  readonly signal?: AbortSignal;
}

/** The range and size of a scan. */
export interface ScanPlan {
  /** The value to pass to `openWallet` or `recover`. Store it, because a later plan for `"new"` starts later. */
  readonly firstBlock: BlockIndex;
  /** The network's block count, at which the scan ends. */
  readonly blockCount: BlockCount;
  /** The estimated size of the download from Fog ledger. */
  readonly bytes: number;
}

/**
 * Returns the block at which a scan should start, and the scan's estimated size. It needs no keys. Missing or
 * inconsistent block timestamps move the start earlier, to block 0 if necessary.
 *
 * A scan starts 100 blocks before the end for `"new"`, and at least two days early for a month. Timestamps are not
 * verified, so a server that consistently reports early times can cause a late start.
 *
 * @throws RangeError if `since` is invalid or in the future. Also throws the same errors as the network's reads.
 * @example
 * ```ts
 * import { type OpenWallet, planScan, testnet } from "mobilecoin-ts/sdk";
 *
 * declare const wallet: OpenWallet;
 *
 * const { firstBlock, bytes } = await planScan({ network: testnet, since: "2024-03" });
 * console.log(`downloading about ${Math.ceil(bytes / 1e6)} MB`);
 * await wallet.recover({ firstBlock });
 * ```
 */
export async function planScan(options: PlanScanOptions): Promise<ScanPlan> {
  const { network, since, signal, connect } = checkOptions("planScan", options, {
    network: "object",
    since: "custom",
    connect: "object",
    signal: "signal",
  });
  if ("consensus" in network) {
    await using connection = connectNetwork(network, connect);
    return await planScan({ ...options, network: connection });
  }
  const isMonth = typeof since === "string" && since !== "new" && since !== "all";
  const time = isMonth ? parseStartTime(since) : undefined;
  const { blockCount, txOutCount } = await network.networkState({ signal, minTxOutCount: 0n });
  const read = (index: BlockIndex) => abortable(readBlock(network, index), signal);
  const recent = blockCount > RECENT_BLOCKS ? blockCount - RECENT_BLOCKS : 0n;
  let firstBlock = since === "new" ? recent : 0n;
  if (time !== undefined) firstBlock = await findBlockBefore(time, recent, read);
  if (typeof since === "bigint") {
    if (since < 0n || since > blockCount) {
      throw new RangeError(`invalid scan start: expected a block from 0 to ${blockCount}, got ${since}`);
    }
    firstBlock = since;
  }
  const measured = firstBlock < recent ? firstBlock : recent;
  const skipped = measured === 0n ? 0n : (await read(measured)).firstTxOutIndex;
  const bytes = (txOutCount - skipped) * OUTPUT_BYTES + (blockCount - measured) * BLOCK_BYTES;
  return { firstBlock, blockCount, bytes: Number(bytes) };
}

/** Returns the time from which to scan for a month's payments, in Unix seconds. */
function parseStartTime(month: string): bigint {
  if (!/^\d{4}-(0[1-9]|1[0-2])$/.test(month)) {
    throw new RangeError('invalid scan start: expected "new", "all" or a month such as "2024-03"');
  }
  const time = BigInt(Date.parse(`${month}-01T00:00:00Z`) / 1000) - MONTH_MARGIN_S;
  if (time > Date.now() / 1000) {
    throw new RangeError(`invalid scan start: ${month} is in the future; use "new" for an unused account`);
  }
  return time;
}

/** Returns one block from a ledger or from Fog. */
export async function readBlock(network: FogAccess | LedgerAccess, index: BlockIndex) {
  if ("blocks" in network) return readLedgerBlock(network, index);
  if (network.readBlock === undefined) throw new TypeError("planScan needs a connection that serves blocks");
  return network.readBlock(index);
}
