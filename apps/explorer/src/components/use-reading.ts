import { useEffect, useRef } from "preact/hooks";

/**
 * Tells when somebody reads what the properties are put on: its head has left the window, the pointer is on it, or the focus.
 *
 * @param onChange called with every change
 */
export function useReading(onChange: (isRead: boolean) => void) {
  const element = useRef<HTMLDivElement>(null);
  const reasons = useRef(new Set<"scrolled" | "pointed" | "focused">());
  const set = (reason: "scrolled" | "pointed" | "focused", holds: boolean) => {
    if (holds) reasons.current.add(reason);
    else reasons.current.delete(reason);
    onChange(reasons.current.size > 0);
  };
  useEffect(() => {
    const look = () => set("scrolled", (element.current?.getBoundingClientRect().top ?? 0) < 0);
    addEventListener("scroll", look, { passive: true });
    return () => removeEventListener("scroll", look);
  });
  return {
    ref: element,
    onPointerEnter: () => set("pointed", true),
    onPointerLeave: () => set("pointed", false),
    onFocusIn: () => set("focused", true),
    onFocusOut: () => set("focused", false),
  };
}
