import { request } from "node:https";
import { retryAfterOf } from "@mobilecoin-ts/runtime";
import { chooseFetch } from "@mobilecoin-ts/runtime/internal";
import { getActiveProxy } from "@mobilecoin-ts/service/client";
import { EnclaveError } from "../error.ts";

const API = "/sgx/certification/v4";
/**
 * Matches a URL that already includes the API path, as in `sgx_default_qcnl.conf` and the documentation of hosted
 * services.
 */
const ENDS_WITH_API = /\/sgx\/certification\/v\d+$/;
const TIMEOUT_MS = 20_000;
/** The maximum response size, in bytes. Intel's revocation lists are a few kilobytes. */
const MAX_RESPONSE_BYTES = 1 << 20;

/** The HTTP statuses of an overloaded or failing service, or of a PCCS that cannot reach Intel's service. */
const TEMPORARY = new Set([408, 425, 429, 500, 502, 503, 504]);
/** The HTTP statuses that a PCCS returns if it has no data for a platform. */
const NOT_REGISTERED = new Set([404, 461, 462]);
/** The Node.js error codes for a TLS certificate that names a different host or has an unknown issuer. */
const UNTRUSTED = /^(DEPTH_ZERO_SELF_SIGNED_CERT|ERR_TLS_CERT_ALTNAME_INVALID|SELF_SIGNED_CERT|UNABLE_TO_)/;

export interface CollateralServiceOptions {
  /**
   * The URL of a PCCS or of Intel's PCS (`https://api.trustedservices.intel.com`). It may include the API path, as in
   * `https://localhost:8081/sgx/certification/v4/`.
   */
  readonly url: string;
  /**
   * The certificate authorities to trust for the service's TLS certificate, in PEM format. If set, they replace the
   * Node.js defaults.
   */
  readonly ca?: string;
  readonly fetch?: typeof fetch;
}

export interface CollateralAnswer {
  readonly url: string;
  readonly headers: Pick<Headers, "get">;
  readonly body: Uint8Array;
}

/** The subset of `Response` that this module uses. */
interface Reply {
  readonly status: number;
  readonly headers: Pick<Headers, "get">;
  readonly body: AsyncIterable<Uint8Array> | null;
}

/** A client for any service that implements the API of Intel's Provisioning Certification Service. */
export class CollateralService {
  readonly #base: string;
  readonly #ca: string | undefined;
  readonly #fetch: ReturnType<typeof chooseFetch>;

  constructor({ url, ca, fetch: ask }: CollateralServiceOptions) {
    const base = url.replace(/\/+$/, "");
    this.#base = ENDS_WITH_API.test(base) ? base : `${base}${API}`;
    this.#ca = ca;
    this.#fetch = chooseFetch(ask);
  }

  /**
   * Sends a GET request and returns the response.
   *
   * @param path A path relative to the API root, or an absolute URL.
   * @throws EnclaveError `Collateral`, with `retryAfterMs` set if a retry may succeed.
   */
  async get(path: string, signal?: AbortSignal): Promise<CollateralAnswer> {
    const isAbsoluteUrl = /^https?:/.test(path);
    const url = isAbsoluteUrl ? path : `${this.#base}/${path}`;
    const limit = AbortSignal.timeout(TIMEOUT_MS);
    const ending = signal === undefined ? limit : AbortSignal.any([signal, limit]);
    try {
      const reply: Reply =
        this.#ca === undefined || isAbsoluteUrl || !url.startsWith("https:")
          ? await this.#fetch(url, { signal: ending })
          : await getWithCa(this.#ca, url, ending);
      if (reply.status !== 200) throw statusError(url, reply);
      return { url, headers: reply.headers, body: await limitedBody(url, reply) };
    } catch (cause) {
      if (cause instanceof EnclaveError) throw cause;
      signal?.throwIfAborted();
      throw unreachable(url, cause);
    }
  }
}

/** Sends a GET request with `node:https`, because `fetch` does not accept custom certificate authorities. */
function getWithCa(ca: string, url: string, signal: AbortSignal): Promise<Reply> {
  return new Promise((resolve, reject) => {
    request(url, { ca, signal, agent: getActiveProxy()?.agent }, (message) => {
      const get = (name: string): string | null => message.headers[name.toLowerCase()]?.toString() ?? null;
      resolve({ status: message.statusCode ?? 0, headers: { get }, body: message });
    })
      .on("error", reject)
      .end();
  });
}

function statusError(url: string, { status, headers }: Reply): EnclaveError {
  const advice = NOT_REGISTERED.has(status)
    ? "; the service has no data for this platform, so check that the platform is registered with it"
    : "";
  return new EnclaveError("Collateral", `cannot fetch collateral from ${url}: status ${status}${advice}`, {
    ...(TEMPORARY.has(status) ? { retryAfterMs: retryAfterOf(headers) ?? 0 } : {}),
  });
}

function unreachable(url: string, cause: unknown): EnclaveError {
  const { code, text } = rootCause(cause);
  if (UNTRUSTED.test(code)) {
    const message = `${url} is not trusted: ${text}; specify the certificate authority that signed its certificate`;
    return new EnclaveError("Collateral", message, { cause });
  }
  return new EnclaveError("Collateral", `cannot fetch collateral from ${url}: ${text}`, {
    cause,
    retryAfterMs: 0,
  });
}

/**
 * Returns the code and message of the root cause. `fetch` throws a generic error and puts the real reason in `cause`.
 */
function rootCause(error: unknown): { readonly code: string; readonly text: string } {
  if (!(error instanceof Error)) return { code: "", text: "unknown" };
  if (error.cause instanceof Error) return rootCause(error.cause);
  const code = "code" in error ? String(error.code) : "";
  return { code, text: error.message === "" ? code : error.message };
}

async function limitedBody(url: string, { body }: Reply): Promise<Uint8Array> {
  const chunks: Uint8Array[] = [];
  let length = 0;
  for await (const chunk of body ?? []) {
    length += chunk.length;
    if (length > MAX_RESPONSE_BYTES) {
      throw new EnclaveError(
        "Collateral",
        `cannot fetch collateral from ${url}: the response is longer than ${MAX_RESPONSE_BYTES} bytes`,
      );
    }
    chunks.push(chunk);
  }
  return new Uint8Array(Buffer.concat(chunks));
}
