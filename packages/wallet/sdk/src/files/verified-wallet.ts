/**
 * Prepares a wallet's store for verified blocks. A store has a verified start only if its scanned state holds nothing
 * from Fog, and its scan covers every block from that start on. See docs/internals/adr/0024.
 *
 * The scan starts before `firstBlock` if the store has an earlier output, or if Fog names one for the default subaddress or
 * the first 1,000 issued ones. Fog can withhold such an output, so apps must not rely on that.
 */
import { AccountKey } from "@mobilecoin-ts/account";
import { f, message } from "@mobilecoin-ts/wire";
import { HistoryArchive } from "../account/archive/history-archive.ts";
import { ACCOUNT_STATE, recordIdOf, VERIFIED_START } from "../account/state/account-records.ts";
import { isDamagedState } from "../account/state/stored-state.ts";
import { WalletState } from "../account/state/wallet-state.ts";
import type { VerifiedAccess } from "../network/verified-access.ts";
import { viewKeyOf } from "../signing/account-keys.ts";
import type { VerifiedBlocks, VerifiedBlocksOptions } from "../wallet/verified-blocks.ts";
import { connectVerifiedBlocks } from "./verified-connection.ts";

/** The longest chain that a wallet scans whole without a `firstBlock`. On the main network, that is about 100 MB. */
const MAX_DEFAULT_SCAN = 10_000n;

const startCodec = message<{ readonly firstBlock: bigint }>("VerifiedStart", { firstBlock: f.uint64(1) });

/**
 * Connects to verified blocks, and returns the first block of the account's scan. Only a store's first use contacts the nodes.
 *
 * @throws TypeError if the chain is long and `firstBlock` is unknown, and any error from `connectVerifiedBlocks` or the store.
 * @throws SdkError `NodeUnavailable` if the store is new to verified blocks, and no quorum of nodes responds.
 */
export async function openVerifiedBlocks(options: VerifiedBlocksOptions): Promise<VerifiedBlocks> {
  const connection = connectVerifiedBlocks(options.network, options.connect);
  try {
    return { ...connection, firstBlock: await startScan(connection.access, options) };
  } catch (error) {
    await connection[Symbol.asyncDispose]();
    throw error;
  }
}

/** Returns the scan's first block. If the store has no verified start, this replaces its scanned state with an empty one. */
export async function startScan(
  access: VerifiedAccess,
  options: Omit<VerifiedBlocksOptions, "network" | "connect">,
): Promise<bigint> {
  const { account, records, firstBlock: requested } = options;
  const stored = await records.get(VERIFIED_START, "");
  const known = stored && startCodec.decode(stored).firstBlock;
  if (known !== undefined && (requested === undefined || (requested >= known && !options.rescan)))
    return known;

  const firstBlock = await findOldestOutput(access, options, await limitFirstBlock(access, requested));
  if (known === undefined) {
    // A view-only wallet over Fog uses this record too, and a ledger wallet may have continued from its state.
    const empty = new WalletState(account, [], 0n, undefined, firstBlock);
    await records.replace(ACCOUNT_STATE, recordIdOf(false), empty.storedPieces(), () => false);
  }
  await records.update(VERIFIED_START, "", () => startCodec.encode({ firstBlock }));
  return firstBlock;
}

/** Returns the requested first block, or the next block if that is earlier. */
async function limitFirstBlock(access: VerifiedAccess, requested: bigint | undefined): Promise<bigint> {
  if (requested === 0n) return requested;
  const { blockCount } = await access.networkState();
  if (requested !== undefined) return requested < blockCount ? requested : blockCount;
  if (blockCount <= MAX_DEFAULT_SCAN) return 0n;
  throw new TypeError(
    `verifyBlocks needs \`firstBlock\`, because a scan of all ${blockCount} blocks can download tens of gigabytes; ` +
      `pass a block from before the account's first payment: \`firstBlock: ${blockCount}n\` if it has never been paid, ` +
      "or `firstBlock: 0n` to scan them all",
  );
}

/** Returns the block of the oldest output in the store's states, or `limit` if that is earlier. */
async function findOldestOutput(
  access: VerifiedAccess,
  { account, records }: Pick<VerifiedBlocksOptions, "account" | "records">,
  limit: bigint,
): Promise<bigint> {
  let oldest = limit;
  for (const isOverFog of [false, true]) {
    const stored = await records.get(ACCOUNT_STATE, recordIdOf(isOverFog));
    if (stored === undefined) continue;
    try {
      const outputs =
        isOverFog && account instanceof AccountKey
          ? access.openFogAccount({ account, subaddresses: [], gapLimit: 0n, stored }).outputs
          : new WalletState(viewKeyOf(account), [], 0n, stored);
      outputs.history.startPaging(new HistoryArchive(records));
      oldest = outputs.findFirstBlock(oldest);
    } catch (error) {
      // Nothing else depends on a damaged state, and the first sync queries Fog for earlier outputs too.
      if (!isDamagedState(error)) throw error;
    }
  }
  return oldest;
}
