/**
 * Sizes each map for its contents. View and ledger get the same headroom, so neither takes the memory into which the other
 * must grow. Ingest gets its memory first, so another part's size never stops it: an existing host whose other maps do not
 * fit still scans, although it cannot serve wallets, whereas a new host exits. The output map is never dropped to make
 * room, because the host would then see ring members.
 */
import { MAX_OUTPUT_CAPACITY } from "@mobilecoin-ts/fog-ledger/internal";
import { formatBytes, formatCount } from "./format-size.ts";
import type { HostMemory } from "./host-memory.ts";
import { CAPACITY_STEP, type FogProgram, findLargest, type MapCosts } from "./map-costs.ts";

const HEADROOM = 1_000_000;
/** The time in which the main network is assumed to add `HEADROOM` outputs. */
const HEADROOM_DAYS = 180;
export const RECENT_DAYS = 30;
/** The allowance for all processes, without their maps. */
const PROCESS_BYTES = 1.5e9;
/** The share of the memory up to which the maps get more than the minimum headroom. The rest is for PostgreSQL and the page cache. */
const SPARE_SHARE = 0.5;

export const GROWING_PARTS = ["view", "ledger"] as const;
export type GrowingPart = (typeof GROWING_PARTS)[number];
const PROGRAMS = ["ingest", ...GROWING_PARTS] as const;

export interface Contents {
  /** The number of outputs in the chain, which also bounds the number of key images. */
  readonly ledger: number;
  /** The number of records of all ingress keys. */
  readonly view: number;
  /** The number of outputs that the chain has added in the last `RECENT_DAYS`. */
  readonly recentOutputs: number;
}

/** The capacity of each part that has memory. */
export type Allocation = Partial<Record<FogProgram, number | undefined>>;

interface MapSize {
  readonly mapCapacity: number;
  readonly partitions: number;
  /** The number of entries that the part will load at its start. */
  readonly expectedEntries: number;
}

export interface Capacities {
  readonly ingest: { readonly userCapacity: number };
  readonly view: MapSize;
  readonly ledger: MapSize & { readonly obliviousOutputs: number };
}

export interface Shortage {
  readonly message: string;
  readonly advice: string;
}

/** Returns the number of new outputs per day. A quiet month does not count as the end of growth. */
export function estimateDailyGrowth(contents: Contents): number {
  return Math.max(contents.recentOutputs / RECENT_DAYS, chooseBaseHeadroom(contents) / HEADROOM_DAYS);
}

/** Returns the headroom without recent growth. It is smaller for a small chain, such as a devnet. */
function chooseBaseHeadroom({ ledger }: Contents): number {
  return Math.min(HEADROOM, Math.max(ledger, CAPACITY_STEP / 2));
}

function roundUp(entries: number): number {
  return Math.ceil(entries / CAPACITY_STEP) * CAPACITY_STEP;
}

/** Divides a host's memory among its maps, for given contents. */
export class CapacityPlanner {
  readonly #costs: MapCosts;
  readonly #contents: Contents;
  readonly #memory: HostMemory;

  constructor(costs: MapCosts, contents: Contents, memory: HostMemory) {
    this.#costs = costs;
    this.#contents = contents;
    this.#memory = memory;
  }

  /**
   * Returns `running` with a capacity for each other part that fits. A part gets room for twice the contents, reduced
   * until Fog takes at most half of the memory, but not below the minimum headroom.
   */
  allocate(running: Allocation = {}): Allocation {
    const allocation = this.allocateMinimum(running);
    const { ingest } = allocation;
    const fitsShare = (capacities: Allocation) => this.#fits(capacities, SPARE_SHARE);
    const wanted = Math.max(this.#contents.ledger, this.#contents.view);
    const shared = findLargest(0, wanted, (room) => fitsShare({ ingest, ...this.#addHeadroom(room) }));
    if (shared === undefined) return allocation;

    const targets = this.#addHeadroom(shared);
    for (const part of GROWING_PARTS) {
      const minimum = allocation[part];
      if (running[part] !== undefined || minimum === undefined) continue;
      const fitsBeside = (capacity: number) => fitsShare({ ...allocation, [part]: capacity });
      allocation[part] = findLargest(minimum, targets[part] ?? 0, fitsBeside) ?? minimum;
    }
    return allocation;
  }

  /** Returns `running` with the minimum headroom for each other part, or with less if that does not fit. */
  allocateMinimum(running: Allocation = {}): Allocation {
    return this.#allocateUpTo(
      Math.max(chooseBaseHeadroom(this.#contents), this.#contents.recentOutputs),
      running,
    );
  }

  /** Returns the capacities beyond which view and ledger cannot grow. */
  findLimits({ ingest }: Allocation): Allocation {
    return this.#allocateUpTo(MAX_OUTPUT_CAPACITY, { ingest });
  }

  /** Returns `running` with a capacity for each other part that fits. It reduces the headroom as far as necessary. */
  #allocateUpTo(headroom: number, running: Allocation): Allocation {
    const ingest = running.ingest ?? this.#allocateIngest(running);
    const shared = findLargest(0, headroom, (room) => this.#fits({ ingest, ...this.#addHeadroom(room) }));
    const targets = this.#addHeadroom(shared ?? 0);

    const allocation = { ...running, ingest };
    for (const part of GROWING_PARTS) {
      allocation[part] ??= findLargest(this.#contents[part] + 1, targets[part] ?? 0, (capacity) =>
        this.#fits({ ...allocation, [part]: capacity }),
      );
    }
    return allocation;
  }

  /** Returns the servers' options. A part without memory has a capacity of 0, and must not start. */
  listCapacities(allocation: Allocation): Capacities {
    const describeMap = (part: GrowingPart) => {
      const mapCapacity = allocation[part] ?? 0;
      const partitions = mapCapacity === 0 ? 1 : this.#costs[part].countPartitions(mapCapacity);
      return { mapCapacity, partitions, expectedEntries: this.#contents[part] };
    };
    const ledger = describeMap("ledger");
    return {
      ingest: { userCapacity: allocation.ingest ?? 0 },
      view: describeMap("view"),
      ledger: { ...ledger, obliviousOutputs: this.#costs.ledger.hasOutputMap ? ledger.mapCapacity : 0 },
    };
  }

  /** Returns the reason why the first part without memory does not fit, if there is one. */
  findShortage(allocation: Allocation, parts: readonly FogProgram[] = PROGRAMS): Shortage | undefined {
    const part = parts.find((name) => allocation[name] === undefined);
    if (part === undefined) return undefined;
    const { ceiling, manifestFile, hasOutputMap } = this.#costs[part];
    const entries = part === "ingest" ? CAPACITY_STEP - 1 : this.#contents[part];
    if (entries >= MAX_OUTPUT_CAPACITY) {
      return {
        message: `Fog ${part} must hold ${formatCount(entries)} outputs, but fog run holds at most ${formatCount(MAX_OUTPUT_CAPACITY)}`,
        advice: "move to the separate servers; see docs/operators/deployment-fog.md#move-from-fog-run",
      };
    }
    if (entries >= ceiling) {
      const wanted = Math.min(MAX_OUTPUT_CAPACITY, roundUp(entries + 2 * HEADROOM));
      return {
        message: `${manifestFile} is too small: it has room for ${formatCount(ceiling)} outputs, but Fog ${part} must hold more than ${formatCount(entries)}`,
        advice: `keep its other options, and generate it with at least: mobilecoin enclave manifest --program fog-${part} --capacity ${wanted}${part === "ledger" ? ` --oblivious-outputs ${hasOutputMap ? wanted : "off"}` : ""}`,
      };
    }
    const least = this.#addHeadroom(0);
    const needed = {
      ingest: allocation.ingest ?? CAPACITY_STEP,
      view: allocation.view ?? least.view,
      ledger: allocation.ledger ?? least.ledger,
    };
    return {
      message: `Fog ${part} does not fit: for ${formatCount(this.#contents.ledger)} outputs and a key rotation, Fog needs ${this.describeMemory(needed)}`,
      advice:
        "add memory, or raise the memory limit of the container or systemd unit; see docs/operators/fog-sizing.md#memory",
    };
  }

  /** Returns a phrase that compares the memory of an allocation with the host's. */
  describeMemory(allocation: Allocation): string {
    return this.listNeeds(allocation)
      .map(
        ({ kind, needed, available }) =>
          `${formatBytes(needed)} of ${kind} (this host has ${formatBytes(available)})`,
      )
      .join(" and ");
  }

  /** Returns a table for a year of outputs, because each overflow adds an invocation, unless only a smaller one fits. */
  #allocateIngest(running: Allocation): number | undefined {
    const wanted = Math.min(
      2 * HEADROOM,
      roundUp(2 * chooseBaseHeadroom(this.#contents)),
      this.#costs.ingest.ceiling,
    );
    const fitBeside = (others: Allocation) =>
      findLargest(1, wanted, (ingest) => this.#fits({ ...others, ingest }));
    return fitBeside({ ...this.#addHeadroom(0), ...running }) ?? fitBeside(running) ?? fitBeside({});
  }

  /** Returns the capacities with a headroom, up to their ceilings. It omits a part whose contents reach its ceiling. */
  #addHeadroom(headroom: number): Allocation {
    const allocation: Allocation = {};
    for (const part of GROWING_PARTS) {
      const entries = this.#contents[part];
      const { ceiling } = this.#costs[part];
      if (entries < ceiling) allocation[part] = Math.min(ceiling, roundUp(entries + headroom + 1));
    }
    return allocation;
  }

  #fits(allocation: Allocation, share = 1): boolean {
    return this.listNeeds(allocation).every(({ needed, available }) => needed <= share * available);
  }

  /** Returns the needed and the available bytes of each kind of memory. */
  listNeeds(allocation: Allocation) {
    const countBytes = (part: FogProgram) => {
      const capacity = allocation[part];
      return capacity === undefined ? 0 : this.#costs[part].countBytes(capacity);
    };
    // A rotation runs a second ingest enclave.
    const bytes = 2 * countBytes("ingest") + countBytes("view") + countBytes("ledger");
    const { ordinary, enclave } = this.#memory;
    if (enclave === undefined)
      return [{ kind: "memory", needed: PROCESS_BYTES + bytes, available: ordinary }];
    return [
      { kind: "enclave memory", needed: bytes, available: enclave },
      { kind: "ordinary memory", needed: PROCESS_BYTES, available: ordinary },
    ];
  }
}
