import { signal } from "@preact/signals";
import { useEffect } from "preact/hooks";
import { exactTime, type Moment, relativeTime } from "../format.ts";

export interface WhenProps {
  readonly time: Moment;
}

/** The current time, updated while any relative time is mounted. */
const now = signal(Date.now());
let shown = 0;
let timer: ReturnType<typeof setInterval> | undefined;

/** Renders a live relative time, with the exact time as a tooltip. */
export function When({ time }: WhenProps) {
  useEffect(() => {
    if (shown++ === 0) {
      now.value = Date.now();
      timer = setInterval(() => {
        now.value = Date.now();
      }, 15_000);
    }
    return () => {
      if (--shown === 0) clearInterval(timer);
    };
  }, []);
  return (
    <time dateTime={new Date(time).toISOString()} title={exactTime(time)}>
      {relativeTime(time, Math.max(now.value, Date.now()))}
    </time>
  );
}
