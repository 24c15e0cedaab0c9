/** Splits `text` into groups of four characters for easier reading and comparison. */
export function codeGroups(text: string): string[] {
  return text.match(/.{1,4}/gsu) ?? [];
}

/** Returns the first and last groups of an abbreviated code, or undefined if the code is too short to abbreviate. */
export function codeEnds(text: string): readonly [string[], string[]] | undefined {
  const groups = codeGroups(text);
  return groups.length <= 6 ? undefined : [groups.slice(0, 2), groups.slice(-2)];
}
