/**
 * The exit status if the watcher finds a rule violation. A dedicated status lets scripts distinguish this result from a
 * failure of the command itself.
 */
export const VIOLATIONS_FOUND = 3;
/** The exit status when an archive could not be read completely. */
export const SOURCE_FAILED = 1;
