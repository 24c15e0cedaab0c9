/** The TCB statuses of a platform, from worst to best (05 section 2.11, advisory rule). */
export const TCB_STATUSES = [
  "Revoked",
  "OutOfDateConfigurationNeeded",
  "OutOfDate",
  "ConfigurationAndSWHardeningNeeded",
  "ConfigurationNeeded",
  "SWHardeningNeeded",
  "UpToDate",
] as const;

export type TcbStatus = (typeof TCB_STATUSES)[number];

/** A TCB status and the ids of the advisories that caused it. */
export interface Advisories {
  readonly ids: readonly string[];
  readonly status: TcbStatus;
}

export function isTcbStatus(text: string): text is TcbStatus {
  return (TCB_STATUSES as readonly string[]).includes(text);
}

/**
 * Returns the worst TCB status and the advisories that an identity allows, based on the advisories that its operators'
 * configuration or its program mitigates.
 */
export function allowedAdvisories(
  configAdvisories: readonly string[],
  hardeningAdvisories: readonly string[],
): Advisories {
  const ids = [...new Set([...configAdvisories, ...hardeningAdvisories])];
  if (configAdvisories.length > 0) {
    return {
      ids,
      status: hardeningAdvisories.length > 0 ? "ConfigurationAndSWHardeningNeeded" : "ConfigurationNeeded",
    };
  }
  return { ids, status: hardeningAdvisories.length > 0 ? "SWHardeningNeeded" : "UpToDate" };
}

/**
 * Returns whether a platform's status is no worse than the allowed status and all of its advisories are allowed. Ids
 * must match exactly.
 */
export function areAdvisoriesAllowed(actual: Advisories, allowed: Advisories): boolean {
  return (
    TCB_STATUSES.indexOf(allowed.status) <= TCB_STATUSES.indexOf(actual.status) &&
    actual.ids.every((id) => allowed.ids.includes(id))
  );
}

/** Formats a status for messages, such as `SWHardeningNeeded (INTEL-SA-00334)`. */
export function describeAdvisories({ ids, status }: Advisories): string {
  return ids.length === 0 ? status : `${status} (${ids.join(", ")})`;
}
