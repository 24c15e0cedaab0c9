import type { S3Client, S3ClientConfig } from "@aws-sdk/client-s3";
import { decodePath } from "@mobilecoin-ts/ledger";
import { chooseFetch } from "@mobilecoin-ts/runtime/internal";
import { getActiveProxy } from "@mobilecoin-ts/service/client";
import { fetchHandler } from "./fetch-handler.ts";

export interface S3Credentials {
  readonly accessKeyId: string;
  readonly secretAccessKey: string;
  readonly sessionToken?: string;
}

export interface S3StoreOptions {
  /** Defaults to the AWS credential chain: the environment, a profile, or the container or instance role. */
  readonly credentials?: S3Credentials | undefined;
  readonly fetch?: typeof fetch | undefined;
}

/** A prefix or file in an S3-compatible store: `s3://bucket/key?region=…&endpoint=…` (03 section 2.8.2). */
export interface S3Location {
  readonly bucket: string;
  readonly key: string;
  /** The region. If undefined, it is taken from the AWS configuration. */
  readonly region: string | undefined;
  /** The endpoint. If undefined, it is taken from the AWS configuration, which defaults to Amazon S3. */
  readonly endpoint: string | undefined;
}

/** Returns the S3 location of a URL returned by `archiveAddress`. */
export function s3LocationOf(url: URL): S3Location {
  return {
    bucket: url.host,
    key: decodePath(url.pathname.slice(1)),
    region: url.searchParams.get("region") || undefined,
    endpoint: url.searchParams.get("endpoint")?.replace(/\/+$/, "") || undefined,
  };
}

/** The idle timeout and the connection timeout for S3 requests. */
const IDLE_TIMEOUT_MS = 30_000;
const CONNECT_TIMEOUT_MS = 10_000;
const DEFAULT_REGION = "us-east-1";

/** Returns the region from the AWS environment variables or, without a proxy, the profile. Defaults to `us-east-1`. */
export async function ambientRegion(): Promise<string> {
  const { AWS_REGION, AWS_DEFAULT_REGION } = process.env;
  if (AWS_REGION || AWS_DEFAULT_REGION) return AWS_REGION || AWS_DEFAULT_REGION || DEFAULT_REGION;
  if (getActiveProxy() !== undefined) return DEFAULT_REGION;
  const { S3Client } = await import("@aws-sdk/client-s3");
  const unset = new S3Client({});
  // This rejects if the profile has no region.
  return unset.config.region().catch(() => DEFAULT_REGION);
}

/** Creates an S3 client with retries disabled, so that the caller can apply its own retry policy. */
export async function s3Client(
  { region, endpoint }: Pick<S3Location, "region" | "endpoint">,
  { credentials, fetch }: S3StoreOptions,
): Promise<S3Client> {
  const { S3Client } = await import("@aws-sdk/client-s3");
  const isDirect = getActiveProxy() === undefined;
  const config: S3ClientConfig = {
    region: region ?? (await ambientRegion()),
    forcePathStyle: true,
    maxAttempts: 1,
    requestHandler:
      fetch === undefined
        ? { socketTimeout: IDLE_TIMEOUT_MS, connectionTimeout: CONNECT_TIMEOUT_MS }
        : fetchHandler(chooseFetch(fetch)),
    ...(credentials === undefined ? {} : { credentials }),
    ...(!isDirect && {
      requestHandler: fetchHandler(chooseFetch(fetch)),
      // The credential chain and the `auto` mode contact metadata and token services over connections of their own.
      credentials: credentials ?? readEnvironmentCredentials,
      defaultsMode: "standard",
    }),
  };
  const client = new S3Client({ ...config, ...(endpoint !== undefined && thirdPartyConfig(endpoint)) });
  if (isDirect) {
    client.middlewareStack.add((next) => (command) => {
      if (getActiveProxy() === undefined) return next(command);
      throw new Error("the S3 client would bypass the proxy; call useProxy before you open the archive");
    });
  }
  return client;
}

function thirdPartyConfig(endpoint: string): S3ClientConfig {
  // Third-party stores do not support all of Amazon's checksums and reject unknown ones.
  const { AWS_REQUEST_CHECKSUM_CALCULATION: asked, AWS_RESPONSE_CHECKSUM_VALIDATION: responded } =
    process.env;
  return {
    endpoint,
    ...(asked ? {} : { requestChecksumCalculation: "WHEN_REQUIRED" }),
    ...(responded ? {} : { responseChecksumValidation: "WHEN_REQUIRED" }),
  };
}

async function readEnvironmentCredentials(): Promise<S3Credentials> {
  const {
    AWS_ACCESS_KEY_ID: accessKeyId,
    AWS_SECRET_ACCESS_KEY: secretAccessKey,
    AWS_SESSION_TOKEN: sessionToken,
  } = process.env;
  if (accessKeyId && secretAccessKey)
    return { accessKeyId, secretAccessKey, ...(sessionToken && { sessionToken }) };
  throw new Error("no S3 credentials: behind a proxy, set AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY");
}

/** Returns the request options that abort an S3 request when `signal` is aborted. */
export function abortOptions(signal: AbortSignal | undefined): { readonly abortSignal?: AbortSignal } {
  return signal === undefined ? {} : { abortSignal: signal };
}
