import { useLayoutEffect, useRef } from "preact/hooks";
import { closeOnBack } from "./route.ts";

/** Makes the browser's Back button call `close`, if it is defined. Use it for a dialog or a step that has no route. */
export function useCloseOnBack(close: (() => void) | undefined): void {
  const latest = useRef(close);
  latest.current = close;
  const isActive = close !== undefined;
  useLayoutEffect(() => (isActive ? closeOnBack(() => latest.current?.()) : undefined), [isActive]);
}
