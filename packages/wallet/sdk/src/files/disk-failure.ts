import { reasonOf, resourceExhaustionOf } from "@mobilecoin-ts/runtime";
import { SdkError } from "../error.ts";

/** Converts a file system error to an `SdkError` that explains how to fix it. */
export function diskFailure(directory: string, cause: unknown): SdkError {
  if (cause instanceof SdkError) return cause;
  const options = { cause, data: { folder: directory } };
  const reason = reasonOf(cause);
  if (
    resourceExhaustionOf(cause)?.resource === "disk" ||
    /\b(ENOSPC|EDQUOT)\b|no space left|disk quota/i.test(reason)
  ) {
    return new SdkError(
      "StoreFull",
      `no space left for the wallet store in ${directory}: free some disk space and retry`,
      { ...options, retryable: true },
    );
  }
  return new SdkError(
    "StoreUnavailable",
    `cannot access the wallet store in ${directory} (${reason}): check that the disk is healthy and has free space, and that this process can read and write the directory`,
    options,
  );
}
