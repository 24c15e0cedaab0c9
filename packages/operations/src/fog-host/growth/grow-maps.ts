import { GROWING_PARTS, type GrowingPart } from "../planning/capacities.ts";
import type { Handover } from "./handover.ts";
import type { HostMaps } from "./host-maps.ts";

interface GrowingParts {
  isReady(part: GrowingPart): boolean;
  restart(part: GrowingPart): void;
}

/**
 * Restarts the parts that are due to grow, and records whether this host is loading. Growth waits for another host to be
 * fit unless a map is nearly full, and for the loading mark unless a map is full. A trial has no `handover`.
 *
 * @throws the signal's reason
 */
export async function growMaps(
  maps: Pick<HostMaps, "forecast">,
  parts: GrowingParts,
  handover: Handover | undefined,
  signal: AbortSignal,
): Promise<void> {
  // The list is read again after each wait, during which a part may have restarted.
  const listDue = () =>
    maps
      .forecast()
      .filter(
        ({ part, isFull, daysUntilReload }) => daysUntilReload === 0 && (isFull || parts.isReady(part)),
      );
  const restartDue = (hasMark: boolean) => {
    signal.throwIfAborted();
    for (const { part, isFull } of listDue()) if (isFull || hasMark) parts.restart(part);
  };
  if (handover === undefined) return restartDue(true);

  const isLoading = () => GROWING_PARTS.some((part) => !parts.isReady(part));
  if (listDue().length > 0) {
    const { others } = handover;
    const isOtherFit = await others.isAnyFit();
    if (isOtherFit || others.isAlone || listDue().some(({ isNearlyFull }) => isNearlyFull)) {
      const hasMark = await handover.claimMark();
      const willRestart = listDue().some(({ isFull }) => isFull || hasMark);
      // A host with a loading or full map already fails its health check.
      if (willRestart && isOtherFit && !isLoading())
        await handover.drainToGrow(() => restartDue(hasMark), signal);
      else restartDue(hasMark);
    }
  }
  // A stop has taken over the mark.
  signal.throwIfAborted();
  await handover.updateMark(isLoading());
}
