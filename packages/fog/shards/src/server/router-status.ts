/**
 * A router is ready if a query would succeed, judging by its stores' latest responses, and if it has caught up once.
 * All routers share their stores, so lag that still allows a response must not remove them from a load balancer.
 */
import type { ChainStatus } from "@mobilecoin-ts/service/internal";
import { ALL_BLOCKS } from "../shard-blocks.ts";
import { isCovered, isFollowing, MAX_LAG, measureCoverage } from "./range-coverage.ts";
import type { Replica } from "./replica.ts";
import type { ReplicaSet } from "./replica-set.ts";

/** The ledger from which a router serves outputs and blocks. */
export interface RouterLedger {
  /** The number of visible blocks. */
  readonly blockCount: bigint;
  /** The number of visible blocks and of those that a long sync has yet to add, or undefined if the ledger has not been read yet. */
  readonly sourceBlocks: bigint | undefined;
  readonly isStalled: boolean;
}

/** The stores that a query would use. */
interface Stores {
  readonly responders: readonly Replica[];
  /** The stores that would not respond, and that the responders do not make unnecessary. */
  readonly missing: readonly Replica[];
  /** The height up to which the responders have every block. */
  readonly height: bigint;
  readonly rangeEnd: bigint;
}

/** Derives a router's position on the chain and its readiness from the state of its stores and its ledger. */
export class RouterStatus {
  readonly #ledger: RouterLedger | undefined;
  #hasCaughtUp = false;

  constructor(ledger: RouterLedger | undefined) {
    this.#ledger = ledger;
  }

  /** Returns the current status, or undefined if the router is ready but its stores do not report their heights. */
  update(ranges: readonly ReplicaSet[]): ChainStatus | undefined {
    const ledger = this.#ledger;
    const leaders = ranges.flatMap(({ leader }) => leader ?? []);
    const responders = leaders.filter(({ health }) => health === "up");
    const missing = leaders.filter(({ health, blocks }) => health !== "up" && !isCovered(responders, blocks));
    const { height } = measureCoverage(responders);
    const ends = ranges.flatMap(({ replicas }) => replicas.map(({ blocks = ALL_BLOCKS }) => blocks.endBlock));
    const rangeEnd = ends.length === 0 ? ALL_BLOCKS.endBlock : greatest(ends);
    const stores = { responders, missing, height, rangeEnd };

    const isStarting = !this.#hasCaughtUp && leaders.length < ranges.length;
    const notReadyReason = isStarting
      ? "starting"
      : (this.#findFailure(stores) ?? this.#findFirstLag(stores));
    const hasHeights = responders.every(({ hasHeight }) => hasHeight);
    const servedBlocks = ledger !== undefined && ledger.blockCount < height ? ledger.blockCount : height;
    // A ledger that has only its origin block may not have started its first sync yet.
    if (notReadyReason === undefined && (servedBlocks > 1n || !hasHeights)) this.#hasCaughtUp = true;
    if (notReadyReason === undefined && !hasHeights) return undefined;

    // A store whose range lies in the future may report the start of that range as its height.
    const loading = leaders.filter(({ blockCount, blocks }) => blockCount !== blocks?.startBlock);
    const sourceBlocks = greatest([
      ledger?.sourceBlocks ?? 0n,
      ...loading.map(({ blockCount }) => blockCount),
    ]);
    const lacksStore = responders.length === 0 || missing.some(({ health }) => health === "down");
    const isBehind = servedBlocks < sourceBlocks && servedBlocks < rangeEnd;
    const waitsForLedger =
      ledger !== undefined && (ledger.isStalled || (isBehind && ledger.blockCount <= height));
    return {
      servedBlocks,
      sourceBlocks,
      rangeEnd: rangeEnd === ALL_BLOCKS.endBlock ? undefined : rangeEnd,
      waitingFor: waitsForLedger ? "ledger" : lacksStore || isBehind ? "stores" : undefined,
      notReadyReason,
    };
  }

  /** Returns the reason why the router cannot answer, or undefined if it can. */
  #findFailure({ responders, missing, height, rangeEnd }: Stores): string | undefined {
    const ledger = this.#ledger;
    if (!responders.some(({ blocks = ALL_BLOCKS }) => blocks.startBlock === 0n)) return "storesUnavailable";
    if (missing.some(({ health }) => health === "down")) return "storesUnavailable";
    // Without a ledger, the router responds with the height below a range that is not ready.
    if (ledger === undefined) return undefined;
    if (ledger.isStalled) return "ledgerUnavailable";
    if (missing.length > 0) return "storesUnavailable";
    if (isFollowing(responders, ledger.blockCount)) return undefined;
    return height >= rangeEnd ? "rangeEnded" : "storesBehind";
  }

  /** Returns the reason why the router has not caught up for the first time, or undefined if it has. */
  #findFirstLag({ missing, height }: Stores): string | undefined {
    const ledger = this.#ledger;
    if (this.#hasCaughtUp) return undefined;
    if (missing.some((store) => mayHaveBlocks(store, height))) return "storesUnavailable";
    if (ledger === undefined) return undefined;
    if (ledger.sourceBlocks === undefined) return "starting";
    if (ledger.sourceBlocks > ledger.blockCount) return "firstSync";
    return ledger.blockCount + MAX_LAG < height ? "firstSync" : undefined;
  }
}

/** Returns whether a store that is not ready may have blocks that follow the first `height` ones. */
function mayHaveBlocks({ blocks = ALL_BLOCKS, blockCount }: Replica, height: bigint): boolean {
  // A view store is not ready until its range has a block. If the chain ends where that range starts, it reports that height.
  return blocks.startBlock < height || (blocks.startBlock === height && blockCount !== height);
}

function greatest(values: readonly bigint[]): bigint {
  return values.toSorted((a, b) => Number(b - a))[0] ?? 0n;
}
