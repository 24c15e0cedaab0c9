/** The deliberate breaks since the previous release. Each value is the anchor of its step in the newest entry of CHANGELOG.md. */

/** The programs that no longer work, by the path of their page or example file. */
export const EXCUSED_PROGRAMS: Readonly<Record<string, string>> = {};

/** The incompatible changes to the wallet service's routes, as `findOpenApiBreaks` reports them. */
export const EXCUSED_ROUTES: Readonly<Record<string, string>> = {};

/** The CLI's removed commands and options, as lines of the release's `flags.txt`. */
export const EXCUSED_FLAGS: Readonly<Record<string, string>> = {};
