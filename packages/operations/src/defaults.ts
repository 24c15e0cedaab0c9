/** The values that the commands' help shows. This module has no imports, so that help loads no server. */

/** The `--simulation-root` value for the attestation root trusted by the reference programs. */
export const REFERENCE_ROOT = "reference";

/** Doctor's default deadline for each call, in seconds. */
export const DEFAULT_TIMEOUT_SECONDS = 5;
/** The default for a whole network, whose servers are usually further away. */
export const NETWORK_TIMEOUT_SECONDS = 10;

/** The gateway's limits. */
export interface LimitOptions {
  /** The number of requests per minute from one client. */
  readonly clientRateLimit: number;
  /** The number of requests per minute from all clients. */
  readonly rateLimit: number;
  /** The number of consensus node handshakes per minute from one client. */
  readonly clientHandshakeLimit: number;
  /** The number of concurrent relayed calls from one client. */
  readonly clientMaxCalls: number;
  /** The number of concurrent relayed calls from all clients. */
  readonly maxCalls: number;
  /** The number of concurrent relayed calls to one upstream server. */
  readonly serverMaxCalls: number;
}

/**
 * The heaviest legitimate use is a block scan, which has up to five requests in flight. Checking a response takes the
 * client long enough to stay within the per-client rate limit.
 */
export const DEFAULT_LIMITS: LimitOptions = {
  clientRateLimit: 6_000,
  rateLimit: 120_000,
  clientHandshakeLimit: 20,
  clientMaxCalls: 32,
  maxCalls: 512,
  serverMaxCalls: 128,
};
