import { parseLocalDay } from "../../browser/local-day.ts";

/** The local hour at which a reminder becomes due. */
const REMINDER_HOUR = 9;

export interface ReadReminder {
  /** The reminder's time, or undefined if the field is empty or has a problem. */
  readonly remindAt?: Date;
  readonly problem?: "invalid" | "past";
}

/** Parses the value of the optional reminder field, which must be today or a later day. */
export function readReminder(day: string, now: Date): ReadReminder {
  if (day === "") return {};
  const remindAt = parseLocalDay(day, REMINDER_HOUR);
  if (remindAt === undefined) return { problem: "invalid" };
  // Browsers read a year that is typed as 27 as the year 27.
  if (remindAt.getFullYear() < 1000) return { problem: "invalid" };
  const isPast = remindAt < now && remindAt.toDateString() !== now.toDateString();
  return isPast ? { problem: "past" } : { remindAt };
}
