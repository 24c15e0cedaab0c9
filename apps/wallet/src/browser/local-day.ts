/** Returns the given hour of a `YYYY-MM-DD` day in the device's time zone, or undefined if there is no such day. */
export function parseLocalDay(day: string, hour = 12): Date | undefined {
  if (!/^\d{4}-\d\d-\d\d$/.test(day)) return undefined;
  // Without a time, the string would be read as midnight in UTC, which is the previous day west of it.
  const time = new Date(`${day}T${String(hour).padStart(2, "0")}:00`);
  return time.getDate() === Number(day.slice(-2)) ? time : undefined;
}
