import { randomInt } from "node:crypto";
import type { BlockProvider } from "@mobilecoin-ts/fog-blocks";
import type { RecoveryDatabase } from "@mobilecoin-ts/recovery";
import { abortable } from "@mobilecoin-ts/runtime";
import {
  type Allocation,
  type Capacities,
  CapacityPlanner,
  type Contents,
  estimateDailyGrowth,
  GROWING_PARTS,
  type GrowingPart,
} from "../planning/capacities.ts";
import { countRecentOutputs, countRecords } from "../planning/count-contents.ts";
import type { HostMemory } from "../planning/host-memory.ts";
import type { FogProgram, MapCosts } from "../planning/map-costs.ts";

export const DATABASE_TIMEOUT_MS = 3_000;
/** The share of the minimum headroom that is left in a nearly full map. */
const NEARLY_FULL_SHARE = 0.05;

interface Forecast {
  readonly part: GrowingPart;
  /** Whether the map has too little room to keep waiting for a fit host. It is also true of a full map. */
  readonly isNearlyFull: boolean;
  readonly isFull: boolean;
  /** The time until the part restarts to grow. It is 0 if that is due, and undefined if no larger map fits. */
  readonly daysUntilReload: number | undefined;
  /** The time until the largest map that fits is full. */
  readonly daysUntilFull: number;
}

/** Tracks the contents of a running host's maps, and the memory that each part has taken. */
export class HostMaps {
  readonly #costs: MapCosts;
  readonly #measureMemory: () => HostMemory;
  readonly #running: Allocation = {};
  /** The number of entries at which each part restarts to grow. */
  readonly #reloadPoints = { view: Infinity, ledger: Infinity };
  readonly #nearlyFullPoints = { view: Infinity, ledger: Infinity };
  #contents: Contents;

  constructor(costs: MapCosts, contents: Contents, measureMemory: () => HostMemory) {
    this.#costs = costs;
    this.#contents = contents;
    this.#measureMemory = measureMemory;
  }

  get planner(): CapacityPlanner {
    return new CapacityPlanner(this.#costs, this.#contents, this.#measureMemory());
  }

  get hasOutputMap(): boolean {
    return this.#costs.ledger.hasOutputMap;
  }

  /** Counts the contents again. @throws BlockProviderError */
  async recount(blocks: BlockProvider, database: RecoveryDatabase): Promise<void> {
    const previous = this.#contents;
    // After a restart, the ledger can be behind the count that the nodes reported.
    const ledger = Math.max(previous.ledger, Number((await blocks.latestBlock()).cumulativeTxOutCount));
    const counting = abortable(
      countRecords(database, ledger, blocks),
      AbortSignal.timeout(DATABASE_TIMEOUT_MS),
    );
    // Fog ledger must start and grow during a database outage, which has its own alert.
    const view = await counting.catch(() => previous.view + ledger - previous.ledger);
    this.#contents = { ledger, view, recentOutputs: await countRecentOutputs(blocks, Date.now()) };
  }

  /** Reserves memory for a part that is starting, and returns its options. @throws Error if it does not fit */
  reserve(part: FogProgram): Capacities {
    const { planner } = this;
    delete this.#running[part];
    const minimum = planner.allocateMinimum(this.#running);
    const allocation = planner.allocate(this.#running);
    const shortage = planner.findShortage(allocation, [part]);
    if (shortage !== undefined) throw new Error(`${shortage.message}; ${shortage.advice}`);
    this.#running[part] = allocation[part];

    const capacities = planner.listCapacities(allocation);
    if (part === "ingest") return capacities;
    const { mapCapacity, expectedEntries } = capacities[part];
    // A part uses up its spare room first, because an earlier restart might not get a larger map.
    const headroom = minimum[part]! - expectedEntries;
    // Hosts choose different points, and leave a tenth of the minimum headroom in which to wait for each other.
    this.#reloadPoints[part] = mapCapacity - (randomInt(101, 501) / 1000) * headroom;
    this.#nearlyFullPoints[part] = mapCapacity - NEARLY_FULL_SHARE * headroom;
    return capacities;
  }

  /** Returns when view and ledger will grow, and when they no longer can. */
  forecast(): Forecast[] {
    const { planner } = this;
    const limits = planner.findLimits(this.#running);
    return GROWING_PARTS.map((part) => {
      const entries = this.#contents[part];
      const countDays = (until: number) => Math.max(0, until - entries) / estimateDailyGrowth(this.#contents);
      const { [part]: capacity = 0, ...others } = this.#running;
      const days = countDays(this.#reloadPoints[part]);
      const next = (days === 0 ? planner.allocate(others) : limits)[part] ?? 0;
      return {
        part,
        isNearlyFull: entries >= this.#nearlyFullPoints[part],
        isFull: entries >= capacity,
        daysUntilReload: capacity > 0 && next > capacity ? days : undefined,
        daysUntilFull: countDays(Math.max(capacity, limits[part] ?? 0)),
      };
    });
  }
}
