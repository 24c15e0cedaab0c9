import { UserError } from "@mobilecoin-ts/operations";
import { type PlanScanOptions, planScan, type ScanPlan } from "@mobilecoin-ts/sdk";
import { grpcTransport } from "@mobilecoin-ts/service/client";

/** Returns the range and estimated size of a scan. @throws UserError if `since` is invalid. */
export async function resolveScan(options: PlanScanOptions): Promise<ScanPlan> {
  return await planScan({
    ...options,
    connect: { fallbackTransport: grpcTransport },
  }).catch((error: unknown) => {
    throw error instanceof RangeError
      ? new UserError(error.message, { advice: "correct --since", exitCode: 2 })
      : error;
  });
}

/** Returns the start and the size of a scan, as the predicate of a sentence. */
export function describeScan({ firstBlock, blockCount, bytes }: ScanPlan): string {
  return `starts at block ${firstBlock} of ${blockCount}, and reads about ${Math.ceil(bytes / 1e6)} MB`;
}
