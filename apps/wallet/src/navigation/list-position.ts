import { useLayoutEffect, useRef } from "preact/hooks";
import { isWideScreen } from "./wide-screen.ts";

/**
 * Preserves a list's scroll position when the user returns from an item or opens one next to the list.
 *
 * @param open the id of the open item
 * @returns a function that records the scroll position. Call it when the list is clicked.
 */
export function useListPosition(open: string | undefined): () => void {
  const position = useRef<number | undefined>(undefined);
  useLayoutEffect(() => {
    const top = position.current;
    if (top === undefined) return;
    // This runs after the page's own frame callback, which scrolls to the top.
    if (open === undefined || isWideScreen.value) requestAnimationFrame(() => scrollTo(0, top));
  }, [open]);
  return () => {
    position.current = scrollY;
  };
}
