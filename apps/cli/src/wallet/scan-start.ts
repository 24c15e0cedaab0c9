import { type PlanScanOptions, planScan } from "@mobilecoin-ts/sdk";
import { grpcTransport } from "@mobilecoin-ts/service/client";
import { CliError } from "../core/cli-error.ts";
import type { Terminal } from "../terminal/terminal.ts";

/** Prints the range and estimated size of a scan, and returns its first block. @throws CliError if `since` is invalid. */
export async function announceScan({ err }: Terminal, options: PlanScanOptions): Promise<bigint> {
  const { firstBlock, blockCount, bytes } = await planScan({
    ...options,
    connect: { fallbackTransport: grpcTransport },
  }).catch((error: unknown) => {
    throw error instanceof RangeError
      ? new CliError(error.message, { advice: "correct --since", exitCode: 2 })
      : error;
  });
  err.write(
    `note: the scan starts at block ${firstBlock} of ${blockCount}, and reads about ${Math.ceil(bytes / 1e6)} MB\n`,
  );
  return firstBlock;
}
