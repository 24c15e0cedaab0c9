import { createHash } from "node:crypto";
import { LruMap, systemClock } from "@mobilecoin-ts/runtime";
import type { ExplorerContext } from "../explorer-context.ts";
import type { Answer } from "./routes.ts";

/** A serialized response. */
export interface EncodedResponse {
  readonly bytes: Uint8Array;
  readonly type: string;
  /** The ETag: a quoted prefix of the body's hash. */
  readonly tag: string;
  readonly isFinal: boolean;
}

export const JSON_TYPE = "application/json; charset=utf-8";

/** The size limit for cached responses. Larger ones are rebuilt on every request. */
const MAX_CACHED_BYTES = 256 * 1024;
/** The maximum age of a cached response that can change without a new block. */
const LIVE_TTL_MS = 1_000;

interface CachedResponse {
  readonly state: string;
  /** The expiry time on the system clock, in milliseconds. */
  readonly until: number;
  readonly answer: EncodedResponse;
}

/** Caches responses until the ledger or a source changes, so that a popular page is built only once per block. */
export class ResponseCache {
  readonly #kept: LruMap<CachedResponse>;
  /** The responses that are being built, keyed by state and URL, so that concurrent requests share one result. */
  readonly #pending = new Map<string, Promise<EncodedResponse>>();
  readonly #context: Pick<ExplorerContext, "blockCount" | "sources">;

  constructor(limit: number, context: Pick<ExplorerContext, "blockCount" | "sources">) {
    this.#kept = new LruMap(limit);
    this.#context = context;
  }

  /**
   * Returns the cached response for a URL, or builds it with `make`.
   *
   * @param url The cache key.
   * @param isLive Whether the response can change even if the ledger and sources do not.
   */
  async get(url: string, isLive: boolean, make: () => Promise<Answer>): Promise<EncodedResponse> {
    const { blockCount, sources } = this.#context;
    const state = [blockCount(), ...sources.map((source) => source.lastBlock())].join();
    const kept = this.#kept.get(url);
    if (kept?.state === state && systemClock.now() < kept.until) return kept.answer;
    const asked = `${state} ${url}`;
    const pendingResult = this.#pending.get(asked);
    if (pendingResult !== undefined) return pendingResult;
    const made = this.#make(url, state, isLive, make).finally(() => this.#pending.delete(asked));
    this.#pending.set(asked, made);
    return made;
  }

  async #make(
    url: string,
    state: string,
    isLive: boolean,
    make: () => Promise<Answer>,
  ): Promise<EncodedResponse> {
    const answer = encodeAnswer(await make());
    if (answer.bytes.length <= MAX_CACHED_BYTES) {
      const until = isLive ? systemClock.now() + LIVE_TTL_MS : Number.POSITIVE_INFINITY;
      this.#kept.set(url, { state, until, answer });
    }
    return answer;
  }
}

function encodeAnswer({ body, isFinal }: Answer): EncodedResponse {
  const isFile = body instanceof Uint8Array;
  const bytes = isFile ? body : Buffer.from(JSON.stringify(body));
  return {
    bytes,
    type: isFile ? "application/x-protobuf" : JSON_TYPE,
    tag: `"${createHash("sha256").update(bytes).digest("base64url").slice(0, 22)}"`,
    isFinal,
  };
}
