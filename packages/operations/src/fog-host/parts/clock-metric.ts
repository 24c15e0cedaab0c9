/** The metric through which `fog status` reads each host's clock. */
export const CLOCK_METRIC = "fog_host_time_seconds";

/** Returns the current time as a metric. It must not be cached. */
export function formatClock(): string {
  return `# HELP ${CLOCK_METRIC} The host's clock, in Unix seconds. fog status names a host that is over a minute from most nodes and archives.
# TYPE ${CLOCK_METRIC} gauge
${CLOCK_METRIC} ${Math.floor(Date.now() / 1_000)}
`;
}
