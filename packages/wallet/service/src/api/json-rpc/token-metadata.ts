import { decodeEd25519PublicDer, ed25519VerifyStrict } from "@mobilecoin-ts/crypto";
import { abortable, type Clock, reasonOf, systemClock, withTimeLimit } from "@mobilecoin-ts/runtime";
import { chooseFetch } from "@mobilecoin-ts/runtime/internal";
import { mainnet, testnet } from "@mobilecoin-ts/sdk";
import { base64 } from "@scure/base";
import { RpcError } from "./error.ts";
import type { NetworkFacts, TokenMetadata } from "./service-facts.ts";

export interface TokenMetadataOptions {
  /** The URL of the document. Its signature is at the same URL with the extension `.sig`. */
  readonly url?: string;
  /** The function that sends the requests. The default uses the process's proxy, if there is one. */
  readonly fetch?: (url: string, init: { readonly signal: AbortSignal }) => Promise<Response>;
  /** The Ed25519 public key that signs the document. */
  readonly signer?: Uint8Array;
  readonly clock?: Clock;
}

const PUBLISHED_AT = "https://config.mobilecoin.foundation/token_metadata.json";
const DESCRIBED_CHAINS = [mainnet.chainId, testnet.chainId];
const SIGNER = decodeEd25519PublicDer(
  base64.decode("MCowBQYDK2VwAyEA6rqMXns4wNN+W16Eblsue+gqeXlW5C5WhN3MGCc1Ntw="),
);
const MAX_BYTES = 1024 * 1024;
const TIMEOUT_MS = 10_000;
const CACHE_MS = 60 * 60_000;
/** The time for which a failure, or a document with an invalid signature, is cached. */
const RETRY_MS = 60_000;

/**
 * Returns a function that reads the MobileCoin Foundation's token metadata, and throws RpcError `Unavailable`. Every
 * outcome is cached, so callers cannot control how often the service contacts the foundation.
 */
export function createTokenMetadataReader(
  { chainId, offline }: NetworkFacts,
  options: TokenMetadataOptions = {},
): () => Promise<TokenMetadata> {
  const { clock = systemClock } = options;
  let cached: Promise<TokenMetadata> | undefined;
  let expiresAt = 0;

  async function refresh(): Promise<TokenMetadata> {
    expiresAt = Number.POSITIVE_INFINITY;
    let lifetimeMs = RETRY_MS;
    try {
      const result = await fetchMetadata(options, clock);
      if (result.verified) lifetimeMs = CACHE_MS;
      return result;
    } finally {
      expiresAt = clock.now() + lifetimeMs;
    }
  }

  return async () => {
    if (offline)
      throw new RpcError("Unavailable", "an offline service cannot fetch token metadata: call an online one");
    if (!DESCRIBED_CHAINS.includes(chainId)) {
      throw new RpcError(
        "Unavailable",
        `token metadata is published only for the chains ${DESCRIBED_CHAINS.join(" and ")}, but this service's chain is "${chainId}": call get_network_status for its token ids and fees`,
      );
    }
    if (cached === undefined || clock.now() >= expiresAt) cached = refresh();
    return cached;
  };
}

/** Fetches the document and verifies its signature. @throws RpcError `Unavailable` */
async function fetchMetadata(
  { url = PUBLISHED_AT, fetch, signer = SIGNER }: TokenMetadataOptions,
  clock: Clock,
): Promise<TokenMetadata> {
  const timeout = `no response within ${TIMEOUT_MS / 1000} s`;
  try {
    return await withTimeLimit(clock, TIMEOUT_MS, undefined, timeout, async (signal) => {
      const read = (part: string) => abortable(chooseFetch(fetch)(part, { signal }).then(readBody), signal);
      const document = await read(url);
      const signature = await read(url.replace(/\.json$/, ".sig"));
      return {
        verified: ed25519VerifyStrict(signer, document, signature),
        metadata: new TextDecoder().decode(document),
      };
    });
  } catch (error) {
    throw new RpcError("Unavailable", `cannot fetch ${url}: ${reasonOf(error)}; retry in a minute`, {
      retryable: true,
    });
  }
}

async function readBody(response: Response): Promise<Uint8Array> {
  if (!response.ok) {
    await response.body?.cancel();
    throw new Error(`HTTP status ${response.status}`);
  }
  const chunks: Uint8Array[] = [];
  let length = 0;
  for await (const chunk of response.body ?? []) {
    length += chunk.length;
    if (length > MAX_BYTES) throw new Error(`more than ${MAX_BYTES} bytes`);
    chunks.push(chunk);
  }
  return Buffer.concat(chunks);
}
