/** Reports fields without a description. It does not load the compiler, so a quick test can run it. */

/** The fields of one table, with the prefix that names their type or call. */
export type FieldGroup = readonly [
  prefix: string,
  fields: readonly { readonly name: string; readonly description: string; readonly location: string }[],
];

/** Returns one line for each declaration without a description, even if several tables show it. */
export function reportUndescribed(groups: readonly FieldGroup[]): readonly string[] {
  const lines = new Map<string, string>();
  for (const [prefix, fields] of groups) {
    for (const { name, description, location } of fields) {
      const key = `${location} ${name.replace(/.*\./, "")}`;
      if (description === "" && !lines.has(key))
        lines.set(key, `${location}: ${prefix}${name} has no description`);
    }
  }
  return [...lines.values()];
}
