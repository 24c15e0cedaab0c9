import {
  type BlockRange,
  blockRangeCodec,
  endedInvocationCodec,
  type RngRecord,
  rngRecordCodec,
  type ViewAnswer,
} from "@mobilecoin-ts/fog";
import { type Codec, f, message } from "@mobilecoin-ts/wire";
import { type StoreState, type ViewHeights, viewHeights } from "../enclave-api/index.ts";
import { type Findings, findingsCodec } from "./findings.ts";

/** The events that a client requested. */
export type ViewEvents = Pick<ViewAnswer, "lastEventId" | "missedBlocks" | "rngs" | "endedInvocations">;

/** The number of invocations that a store lists in each reply. */
const RECENT_INVOCATIONS = 16;

export type InvocationStart = Pick<RngRecord, "invocationId" | "startBlock">;

/** A store's reply to its router. */
export interface ViewPart extends ViewHeights, ViewEvents {
  readonly findings: Findings;
  /** The latest invocations that the store knows, oldest first, regardless of the client's cursor. */
  readonly recentInvocations: readonly InvocationStart[];
}

export const viewPartCodec: Codec<ViewPart> = message<ViewPart>("ViewPart", {
  ...viewHeights,
  lastEventId: f.uint64(5),
  missedBlocks: f.repeated(6, blockRangeCodec),
  rngs: f.repeated(7, rngRecordCodec),
  endedInvocations: f.repeated(8, endedInvocationCodec),
  findings: f.message(10, findingsCodec),
  recentInvocations: f.repeated(
    11,
    message<InvocationStart>("InvocationStart", { invocationId: f.uint64(1), startBlock: f.uint64(2) }),
  ),
});

/** Returns the latest invocations among a store's events, oldest first. */
export function recentInvocations({ events }: StoreState): readonly InvocationStart[] {
  return events
    .flatMap(({ event }) => (event?.case === "rng" ? [event.value] : []))
    .slice(-RECENT_INVOCATIONS);
}

/**
 * Returns a store's height, limited to the start of any newer invocation that other stores know. Such an invocation
 * starts below the height only if ingest has rescanned lost blocks, whose new records the store does not have.
 */
export function verifiedHeight(part: ViewPart, parts: readonly ViewPart[]): bigint {
  const newest = part.recentInvocations.at(-1)?.invocationId;
  let height = part.blockCount;
  for (const { invocationId, startBlock } of parts.flatMap((other) => other.recentInvocations)) {
    if (newest !== undefined && invocationId > newest && startBlock < height) height = startBlock;
  }
  return height;
}

/** Returns the events after `cursor`, grouped by type for clients. Returns none for `NO_EVENTS`. */
export function eventsBehind(cursor: bigint, { events }: StoreState): ViewEvents {
  const wanted = events.filter(({ id }) => id > cursor).map(({ event }) => event);
  const last = events.at(-1)?.id ?? 0n;
  return {
    lastEventId: last > cursor ? last : cursor,
    missedBlocks: missedBlocksOf(wanted),
    rngs: wanted.flatMap((event) => (event?.case === "rng" ? [event.value] : [])),
    endedInvocations: wanted.flatMap((event) => (event?.case === "endedInvocation" ? [event.value] : [])),
  };
}

function missedBlocksOf(events: readonly StoreState["events"][number]["event"][]): readonly BlockRange[] {
  return events.flatMap((event) => (event?.case === "missedBlocks" ? [event.value] : []));
}

/** Merges and deduplicates the events from several stores, since one store may be slightly ahead of another. */
export function joinEvents(parts: readonly ViewEvents[]): ViewEvents {
  return {
    lastEventId: furthest(parts, ({ lastEventId }) => lastEventId)?.lastEventId ?? 0n,
    missedBlocks: distinctRanges(parts.flatMap(({ missedBlocks }) => missedBlocks)),
    rngs: distinct(
      parts.flatMap(({ rngs }) => rngs),
      ({ invocationId }) => `${invocationId}`,
    ),
    endedInvocations: distinct(
      parts.flatMap(({ endedInvocations }) => endedInvocations),
      ({ invocationId }) => `${invocationId}`,
    ),
  };
}

function distinctRanges(ranges: readonly BlockRange[]): readonly BlockRange[] {
  return distinct(ranges, ({ startBlock, endBlock }) => `${startBlock}-${endBlock}`);
}

function distinct<T>(values: readonly T[], nameOf: (value: T) => string): readonly T[] {
  return [...new Map(values.map((value) => [nameOf(value), value])).values()];
}

/** Returns the part with the highest count. */
export function furthest<Part>(parts: readonly Part[], countOf: (part: Part) => bigint): Part | undefined {
  return parts.reduce<Part | undefined>(
    (most, part) => (most !== undefined && countOf(most) >= countOf(part) ? most : part),
    undefined,
  );
}
