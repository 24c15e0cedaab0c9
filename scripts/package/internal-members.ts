/**
 * Marks internal declarations as deprecated in the published types, so that editors list them last. Removing them would
 * break programs that use them, and a tag in the sources would flag every use in our own packages.
 */

export const DOC_COMMENT = /\/\*\*[\s\S]*?\*\//g;

/** Matches the tag at the start of a comment or a line, but not a mention of it in a sentence. */
const INTERNAL_TAG = /^(\/\*\*| *\*) @internal\b/m;

const DEPRECATION = "@deprecated This is internal to the library, and can change in any release.";

/** Returns a declaration file in which every `@internal` comment also has a `@deprecated` tag. */
export function deprecateInternals(declarations: string): string {
  return declarations.replace(DOC_COMMENT, (comment) =>
    comment.includes("@deprecated") ? comment : comment.replace(INTERNAL_TAG, `$1 ${DEPRECATION} @internal`),
  );
}
