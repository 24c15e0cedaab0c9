import { fileURLToPath } from "node:url";
import type { ObjectCannedACL } from "@aws-sdk/client-s3";
import { archiveAddress, LedgerError } from "@mobilecoin-ts/ledger";
import { type Clock, systemClock } from "@mobilecoin-ts/runtime";
import { type Logger, silentLogger } from "@mobilecoin-ts/service";
import { LedgerSyncError, type LedgerSyncErrorCodes } from "../error.ts";
import { type S3Credentials, s3LocationOf } from "../s3/s3-store.ts";
import type { ArchiveDestination } from "./archive-destination.ts";
import { fileDestination } from "./file-destination.ts";
import { S3Destination } from "./s3-destination.ts";

export interface OpenDestinationOptions {
  /**
   * The S3 credentials. Defaults to the AWS credential chain: the environment, a profile, or the container or instance
   * role.
   */
  readonly credentials?: S3Credentials;
  /** The S3 ACL for uploaded files. By default, only the bucket's settings control access. */
  readonly accessList?: ObjectCannedACL;
  /** How long to retry a failing S3 request. By default, retries continue indefinitely once the store has responded. */
  readonly giveUpAfterMs?: number;
  readonly fetch?: typeof fetch;
  readonly clock?: Clock;
  /** Returns a uniform random number in [0, 1), used for retry jitter. */
  readonly random?: () => number;
  readonly log?: Logger;
}

function distributionError(
  code: LedgerSyncErrorCodes["distribution"],
  text: string,
  cause?: unknown,
): LedgerSyncError<"distribution"> {
  return new LedgerSyncError("distribution", code, text, { cause });
}

/**
 * Opens the destination at a URL: `file:///directory` or `s3://bucket/prefix?region=…&endpoint=…` (03 section 2.8.2).
 *
 * @throws LedgerSyncError area `distribution`: `UrlParse`, `UnknownScheme`, `MissingPath` or `InvalidS3Region`.
 */
export function openDestination(text: string, options: OpenDestinationOptions = {}): ArchiveDestination {
  if (/^s3:\/\/(\/|$)/i.test(text))
    throw distributionError("MissingPath", `${text} does not specify a bucket`);
  const url = addressOf(text);
  if (url.protocol === "file:") {
    if (url.pathname === "/") throw distributionError("MissingPath", `${text} does not specify a directory`);
    return fileDestination(fileURLToPath(url));
  }
  if (url.protocol !== "s3:")
    throw distributionError(
      "UnknownScheme",
      `${text} is read-only; specify a directory or s3://bucket/prefix`,
    );
  const { region, endpoint } = s3LocationOf(url);
  if (region !== undefined && !/^[a-z0-9]+(-[a-z0-9]+)*$/.test(region))
    throw distributionError("InvalidS3Region", `"${region}" is not a valid S3 region`);
  if (endpoint !== undefined && !/^https?:\/\/./.test(endpoint)) {
    throw distributionError("UrlParse", `the endpoint "${endpoint}" is not an http or https URL`);
  }
  const { clock = systemClock, random = Math.random, log = silentLogger, ...rest } = options;
  return new S3Destination(url, { ...rest, clock, random, log });
}

function addressOf(text: string): URL {
  try {
    return archiveAddress(text);
  } catch (cause) {
    if (!(cause instanceof LedgerError)) throw cause;
    const code = cause.code === "UnknownScheme" ? "UnknownScheme" : "UrlParse";
    throw distributionError(
      code,
      `cannot write to ${text}; specify file:///directory or s3://bucket/prefix`,
      cause,
    );
  }
}
