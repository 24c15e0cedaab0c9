import {
  type BlockRange,
  blockRangeCodec,
  type EndedInvocation,
  endedInvocationCodec,
  type RngRecord,
  rngRecordCodec,
  type ViewAnswer,
} from "@mobilecoin-ts/fog";
import { type Codec, f, message, type UnionOf } from "@mobilecoin-ts/wire";

/** A store's progress through the ledger. */
export type ViewHeights = Pick<
  ViewAnswer,
  "blockCount" | "blockTimestamp" | "knownBlockCount" | "knownTxOutCount"
>;

/** The fields of `ViewHeights`, at tags 1 to 4. */
export const viewHeights = {
  blockCount: f.uint64(1),
  blockTimestamp: f.uint64(2),
  knownBlockCount: f.uint64(3),
  knownTxOutCount: f.uint64(4),
} as const;

/** An event that every wallet receives. */
export interface StoreEvent {
  readonly id: bigint;
  readonly event:
    | UnionOf<{ rng: RngRecord; missedBlocks: BlockRange; endedInvocation: EndedInvocation }>
    | undefined;
}

/** The state that a store's host publishes to its enclave. It contains no secrets. */
export interface StoreState extends ViewHeights {
  /** All events, in ascending id order. */
  readonly events: readonly StoreEvent[];
}

export const storeStateCodec: Codec<StoreState> = message<StoreState>("StoreState", {
  ...viewHeights,
  events: f.repeated(
    5,
    message<StoreEvent>("StoreEvent", {
      id: f.uint64(1),
      event: f.union({
        rng: f.message(2, rngRecordCodec, { optional: true }),
        missedBlocks: f.message(3, blockRangeCodec, { optional: true }),
        endedInvocation: f.message(4, endedInvocationCodec, { optional: true }),
      }),
    }),
  ),
});
