import type { Block } from "@mobilecoin-ts/ledger";
import { abortable, type Clock, reasonOf, retry, withTimeLimit } from "@mobilecoin-ts/runtime";
import { fibonacciDelays, type Logger } from "@mobilecoin-ts/service";
import type { NetworkStateTracker } from "../network/network-state.ts";
import type { BlockSource } from "../sources/block-source.ts";
import { agreedHeaders, findHeaderError } from "./header-agreement.ts";

/** The timeout for responses from peers (03 section 2.12 step 1). */
const HEADERS_TIME_LIMIT_MS = 30_000;
/**
 * How long to wait for slower peers once enough have responded, so that a dead peer does not cost the full 30 seconds.
 */
const HEADERS_GRACE_MS = 1_000;

/** The grace period once the agreed headers fill the request, so that slower peers cannot add to them. */
const COMPLETE_GRACE_MS = 100;

const RETRIES = { delays: fibonacciDelays(10), maxAttempts: 6 };

export interface FetchHeadersOptions {
  readonly peers: readonly BlockSource[];
  readonly network: NetworkStateTracker;
  readonly latest: Block | undefined;
  /** The first index if there is no `latest` block. Defaults to the origin. */
  readonly start?: bigint;
  readonly limit: number;
  readonly clock: Clock;
  readonly random: () => number;
  readonly log?: Logger | undefined;
  readonly signal: AbortSignal | undefined;
}

/**
 * Requests the headers after the newest local block from all peers concurrently, and returns them by peer. The result
 * omits responses that are late, are empty or do not form a valid chain.
 */
export async function fetchHeaders(options: FetchHeadersOptions): Promise<Map<string, readonly Block[]>> {
  const { peers, network, latest, limit, clock, random, log, signal } = options;
  const responses = new Map<string, readonly Block[]>();
  const hashed = new Set<Block>();
  const from = latest === undefined ? (options.start ?? 0n) : latest.index + 1n;
  await withTimeLimit(
    clock,
    HEADERS_TIME_LIMIT_MS,
    signal,
    "timed out waiting for peers",
    async (limited) => {
      const enough = new AbortController();
      const requestSignal = AbortSignal.any([limited, enough.signal]);
      const queryPeer = async (peer: BlockSource): Promise<void> => {
        try {
          const headers = await retry(
            () => abortable(peer.fetchBlocks(from, limit, requestSignal), requestSignal),
            RETRIES,
            {
              signal: requestSignal,
              random,
              now: () => clock.now(),
              sleep: (ms, s) => clock.sleep(ms, s),
            },
          );
          if (headers.length === 0 || requestSignal.aborted) return;
          // Without a local parent, only the quorum vouches for the first parent id, which the header's own id covers.
          const parent = latest ?? (from > 0n ? { index: from - 1n, id: headers[0]!.parentId } : undefined);
          const fault =
            headers.length > limit
              ? `too many blocks: ${headers.length}`
              : findHeaderError(parent, headers, hashed);
          if (fault !== undefined) {
            log?.warn(
              { peer: peer.name, code: "InvalidBlockId", fault },
              "rejected invalid headers from a peer, which is dishonest or on another network; compare its chain id and origin block with this ledger's",
            );
            return;
          }
          responses.set(peer.name, headers);
        } catch (error) {
          if (!requestSignal.aborted)
            log?.warn({ peer: peer.name, reason: reasonOf(error) }, "failed to fetch headers from a peer");
        }
        const agreed = agreedHeaders(network, responses);
        if (agreed !== undefined) {
          clock.sleep(chooseGraceMs(agreed, options), requestSignal).then(
            () => enough.abort(new DOMException("enough peers have responded", "AbortError")),
            () => {},
          );
        }
      };
      await Promise.all(peers.map(queryPeer));
      // Cancel any remaining timers.
      enough.abort();
    },
  );
  signal?.throwIfAborted();
  return responses;
}

/** Returns how long to wait for the remaining peers. There is no wait if no quorum is known to have a later block. */
function chooseGraceMs(agreed: readonly Block[], { network, limit }: FetchHeadersOptions): number {
  const highest = network.highestBlockIndex();
  if (highest !== undefined && agreed.at(-1)!.index >= highest) return 0;
  return agreed.length === limit ? COMPLETE_GRACE_MS : HEADERS_GRACE_MS;
}
