import { useEffect, useRef } from "preact/hooks";

/**
 * Returns props that detect whether the user is reading an element: its top is scrolled out of view, it is hovered, or
 * it has focus.
 *
 * @param onChange Called on every change.
 */
export function useReading(onChange: (isRead: boolean) => void) {
  const element = useRef<HTMLDivElement>(null);
  const reasons = useRef(new Set<"pointed" | "focused">());
  const report = () =>
    onChange(reasons.current.size > 0 || (element.current?.getBoundingClientRect().top ?? 0) < 0);
  const set = (reason: "pointed" | "focused", holds: boolean) => {
    if (holds) reasons.current.add(reason);
    else reasons.current.delete(reason);
    report();
  };
  useEffect(() => {
    addEventListener("scroll", report, { passive: true });
    return () => removeEventListener("scroll", report);
  });
  return {
    ref: element,
    onPointerEnter: () => set("pointed", true),
    onPointerLeave: () => set("pointed", false),
    onFocusIn: () => set("focused", true),
    onFocusOut: () => set("focused", false),
  };
}
