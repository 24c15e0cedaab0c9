import { abortable } from "@mobilecoin-ts/runtime";
import type { LoadingMark } from "../parts/loading-mark.ts";
import { GROWING_PARTS, type GrowingPart } from "../planning/capacities.ts";
import { DATABASE_TIMEOUT_MS, type HostMaps } from "./host-maps.ts";

interface GrowingParts {
  isReady(part: GrowingPart): boolean;
  restart(part: GrowingPart): void;
}

/** Restarts the parts that are due to grow, and records whether this host is loading. A trial has no `mark`. */
export async function growMaps(
  maps: HostMaps,
  parts: GrowingParts,
  mark: LoadingMark | undefined,
): Promise<void> {
  const listDue = () =>
    maps
      .forecast()
      .filter(
        ({ part, isFull, daysUntilReload }) => daysUntilReload === 0 && (isFull || parts.isReady(part)),
      );
  if (listDue().length > 0) {
    const isOnlyLoader = mark === undefined || (await tryDatabase(mark.claim()));
    // A part may have restarted during the claim.
    for (const { part, isFull } of listDue()) if (isFull || isOnlyLoader) parts.restart(part);
  }
  if (mark !== undefined) await tryDatabase(mark.update(GROWING_PARTS.some((part) => !parts.isReady(part))));
}

function tryDatabase<T>(query: Promise<T>): Promise<T | undefined> {
  // A database outage has its own alert, and delays growth only until a map is full.
  return abortable(query, AbortSignal.timeout(DATABASE_TIMEOUT_MS)).catch(() => undefined);
}
