import { Code, ConnectError } from "@connectrpc/connect";
import type { LedgerClient } from "@mobilecoin-ts/fog/client";
import type { ScannedBlock } from "../../scan/scanned-block.ts";
import { withSigningTime } from "./read-block.ts";

/** The number of requests ahead of the scan. Browsers open six connections per host, and payments need some too. */
const REQUESTS_AHEAD = 4;
/** The number of blocks per request until a response has shown how large the blocks are. */
const FIRST_BLOCKS = 100;
const MAX_BLOCKS = 1000;
/** About 600 KB. The reference's HTTP gateway rejects responses above 4 MiB, which is gRPC's default limit. */
const OUTPUTS_PER_RESPONSE = 2000;
/** The factor by which a lowered limit grows per response, so that a few large blocks do not slow down the rest. */
const LIMIT_GROWTH = 1.05;

/**
 * Downloads blocks `from` to `to - 1` from Fog ledger with concurrent requests, and yields them in order. Stops early
 * if the server does not have the next block. Each block's `keyImages` is empty, because Fog does not serve them.
 */
export async function* fogBlocks(
  ledger: Pick<LedgerClient, "blocks">,
  from: bigint,
  to: bigint,
  signal: AbortSignal | undefined,
): AsyncGenerator<readonly ScannedBlock[]> {
  const finished = new AbortController();
  const options = { signal: AbortSignal.any([finished.signal, signal ?? finished.signal]) };
  let count = FIRST_BLOCKS;
  let limit = MAX_BLOCKS;
  const request = (startBlock: bigint, end: bigint) => {
    const length = Math.ceil(Math.min(count, limit, Number(end - startBlock)));
    const endBlock = startBlock + BigInt(length);
    const response = ledger.blocks([{ startBlock, endBlock }], options);
    // The error is handled when the scan reaches this range.
    response.catch(() => {});
    return { startBlock, endBlock, length, response };
  };
  const ahead: ReturnType<typeof request>[] = [];
  try {
    for (let next = from, requested = from; next < to;) {
      signal?.throwIfAborted();
      while (ahead.length < REQUESTS_AHEAD && requested < to) {
        ahead.push(request(requested, to));
        requested = ahead.at(-1)!.endBlock;
      }
      // A rejected or partial response leaves a gap before the next request.
      const gapEnd = ahead[0]?.startBlock ?? to;
      const { endBlock, length, response } = next < gapEnd ? request(next, gapEnd) : ahead.shift()!;
      const received = await response.catch((error: unknown) => {
        if (!isTooLarge(error, length)) throw error;
        limit = Math.min(limit, length / 2);
      });
      if (received === undefined) continue;
      const blocks: ScannedBlock[] = [];
      let outputs = 0;
      for (const block of received.toSorted((a, b) => Number(a.index - b.index))) {
        if (block.index !== next || next === endBlock) break;
        blocks.push({ ...withSigningTime(block), keyImages: [] });
        outputs += block.outputs.length;
        next++;
      }
      if (blocks.length === 0) return;
      count = (OUTPUTS_PER_RESPONSE * blocks.length) / outputs;
      limit = Math.min(MAX_BLOCKS, limit * LIMIT_GROWTH);
      yield blocks;
    }
  } finally {
    finished.abort();
  }
}

/** Returns whether a request for `length` blocks exceeded a size limit, or was too large for a slow link. */
function isTooLarge(error: unknown, length: number): boolean {
  if (error instanceof ConnectError && error.code === Code.ResourceExhausted) return length > 1;
  const cause = error instanceof Error ? (error.cause ?? error) : error;
  return cause instanceof ConnectError && cause.code === Code.DeadlineExceeded && length > FIRST_BLOCKS;
}
