import { currentVisit } from "@mobilecoin-ts/ui";
import type { RefObject } from "preact";
import { useEffect, useRef } from "preact/hooks";

/** Returns a ref whose element scrolls into view if the URL links to it. A return restores the scroll position instead. */
export function useScrollToMarked<T extends Element>(
  isMarked: boolean,
  block: ScrollLogicalPosition,
): RefObject<T | null> {
  const element = useRef<T>(null);
  useEffect(() => {
    if (!isMarked || currentVisit.peek().isReturn) return undefined;
    // A new page scrolls to its top in its first frame, which can come after this effect.
    const frame = requestAnimationFrame(() => element.current?.scrollIntoView({ block }));
    return () => cancelAnimationFrame(frame);
  }, [isMarked, block]);
  return element;
}
