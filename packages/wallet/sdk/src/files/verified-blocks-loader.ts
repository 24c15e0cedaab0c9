/** The target of `#verified-blocks` in Node.js. It loads the verifier on first use, so that other wallets start faster. */
import type { VerifiedBlocks, VerifiedBlocksOptions } from "../wallet/verified-blocks.ts";

export const CAN_VERIFY_BLOCKS: boolean = true;

export async function openVerifiedBlocks(options: VerifiedBlocksOptions): Promise<VerifiedBlocks> {
  return (await import("./verified-wallet.ts")).openVerifiedBlocks(options);
}
