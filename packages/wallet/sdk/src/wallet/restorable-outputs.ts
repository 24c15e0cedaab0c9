import type { BlockCount } from "@mobilecoin-ts/transaction";
import { checkOptions } from "../check-options.ts";
import { memoryStore } from "../store/memory-store.ts";
import { type OpenWalletOptions, openWallet } from "./open-wallet.ts";

/** The outputs that a wallet finds with only the recovery phrase. */
export interface RestorableOutputs {
  /** The number of blocks that the list covers. */
  readonly blockCount: BlockCount;
  /** The 32-byte public keys of the outputs, including spent ones. */
  readonly publicKeys: readonly Uint8Array[];
}

/**
 * Restores an account in memory, and returns the outputs that it finds without a recovery scan. Any other unspent
 * output below `blockCount` needs a scan after each restore, until it is paid to the account's own address.
 *
 * To move such outputs, pass up to 16 at a time to `pay` as `inputs`.
 *
 * @throws The same errors as `openWallet` and `sync`.
 */
export async function listRestorableOutputs(
  wallet: Pick<OpenWalletOptions, "account" | "network" | "connect">,
  options: { readonly signal?: AbortSignal } = {},
): Promise<RestorableOutputs> {
  const checked = checkOptions(
    "listRestorableOutputs",
    wallet,
    { account: "custom", network: "custom", connect: "custom" },
    "the first argument",
  );
  await using restored = await openWallet({ ...checked, store: memoryStore() });
  const { blockCount, outputs } = await restored.sync(options);
  return { blockCount, publicKeys: outputs.map(({ txOut }) => txOut.publicKey) };
}
