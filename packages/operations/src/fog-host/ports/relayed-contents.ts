/**
 * The public port has no key, and relays the bytes that the ledger part signed. The shared request brings the blocks for wallets
 * that were up to date. A wallet with another count may need blocks that the part sent earlier or not at all, so the first such
 * wallet causes one request with that count, which the part need not hold.
 */
import { type ContentsSource, describeChain, type SignedBlocks } from "@mobilecoin-ts/fog-shards/internal";
import type { WaitForBlockResponse } from "@mobilecoin-ts/wire/gen/block_wait_pb";

type RequestFrom = (start: bigint) => Promise<WaitForBlockResponse>;

/** The contents that lead up to the count in one response of the part. */
export class RelayedContents implements ContentsSource {
  readonly hasContents: boolean;
  readonly #requestFrom: RequestFrom;
  readonly #byStart = new Map<bigint, Promise<SignedBlocks | undefined>>();

  /** @param start The count in the request that `response` belongs to. */
  constructor(start: bigint, response: WaitForBlockResponse, requestFrom: RequestFrom) {
    this.hasContents = response.hasContents;
    this.#requestFrom = requestFrom;
    this.#byStart.set(start, Promise.resolve(readBlocks(response, response.blockCount - start)));
  }

  async find(start: bigint, end: bigint): Promise<SignedBlocks | undefined> {
    if (!this.hasContents) return undefined;
    const signed =
      this.#byStart.get(start) ??
      this.#requestFrom(start).then(
        (response) => readBlocks(response, end - start),
        // Wallets then query for the blocks. If the part has failed, the shared request reports that.
        () => undefined,
      );
    this.#byStart.set(start, signed);
    return signed;
  }
}

/** Returns a response's first `count` blocks. The part may have more blocks than the port has announced. */
function readBlocks({ blocks, chain }: WaitForBlockResponse, count: bigint): SignedBlocks | undefined {
  if (blocks.length === 0 || blocks.length < count) return undefined;
  return { blocks: blocks.slice(0, Number(count)), chain: describeChain(chain) };
}
