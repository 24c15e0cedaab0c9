/**
 * The portable half of `verifyBlocks`. The package's `imports` field resolves `#verified-blocks` to this module everywhere
 * except in Node.js, so that no browser or phone bundle contains the verifier.
 */
import type { ConnectOptions } from "../connect/connect-options.ts";
import type { LedgerAccess } from "../network/ledger-access.ts";
import type { Network } from "../network/network.ts";
import type { WalletRecords } from "../store/wallet-records.ts";
import type { SourceOptions } from "../sync/open-source.ts";
import { cannotVerifyBlocks } from "./check-open-options.ts";

/** Whether this runtime can verify blocks. */
export const CAN_VERIFY_BLOCKS: boolean = false;

export interface VerifiedBlocksOptions extends Pick<SourceOptions, "account" | "firstBlock"> {
  readonly network: Network;
  readonly connect: ConnectOptions;
  readonly records: WalletRecords;
  readonly rescan: boolean | undefined;
}

/** A connection that verifies blocks, and the block from which the wallet must scan it. */
export interface VerifiedBlocks extends AsyncDisposable {
  readonly access: LedgerAccess;
  readonly firstBlock: bigint;
}

export async function openVerifiedBlocks(_options: VerifiedBlocksOptions): Promise<VerifiedBlocks> {
  throw cannotVerifyBlocks();
}
