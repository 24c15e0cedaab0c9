/** Finds what the client package's docstrings must contain, and do not. */
import { findTags } from "./docstrings.ts";
import { findTypes } from "./links.ts";
import { CALLS, EXPORTS, type Export } from "./model.ts";
import { EVERYDAY_CALLS } from "./tasks.ts";
import { type FieldGroup, reportUndescribed } from "./undescribed.ts";

/** Returns the client package's exports, and the data types that their fields, parameters and results lead to. */
function listClientTypes(): ReadonlySet<Export> {
  const types = new Set(EXPORTS.filter(({ isInClient }) => isInClient));
  for (const owner of types) {
    const signatures = owner.calls.flatMap((call) => call.signatures);
    const fields = [...owner.fields, ...signatures.flatMap(({ parameters }) => parameters)];
    const code = [owner.source, ...fields.map(({ type }) => type), ...signatures.map(({ result }) => result)];
    for (const type of findTypes(code.join(" "), { page: owner.page, owner }))
      if (type.calls.length === 0) types.add(type);
  }
  return types;
}

/** Returns one line for each field without a description, and for each everyday call without an example. */
export function findGaps(): readonly string[] {
  const groups: FieldGroup[] = [];
  const withoutExample: string[] = [];

  for (const { name, fields } of listClientTypes()) groups.push([`${name}.`, fields]);
  for (const { name, owner, signatures, location } of CALLS) {
    if (!owner.isInClient) continue;
    for (const { parameters, resultFields } of signatures) {
      for (const parameter of parameters) groups.push([`${name}(): ${parameter.name}.`, parameter.fields]);
      groups.push([`${name}(): result.`, resultFields]);
    }
    if (!EVERYDAY_CALLS.includes(name)) continue;

    const positional = signatures
      .flatMap(({ parameters }) => parameters)
      .filter(({ fields }) => fields.length === 0);
    groups.push([`${name}(): @param `, positional]);
    const hasExample = signatures.some(({ docstring }) => findTags(docstring, "example").length > 0);
    if (!hasExample) withoutExample.push(`${location}: ${name}() has no @example`);
  }

  const unknown = EVERYDAY_CALLS.filter((name) => !CALLS.some((call) => call.name === name));
  return [
    ...[...reportUndescribed(groups), ...withoutExample].sort(),
    ...unknown.map((name) => `tasks.ts lists ${name}(), which does not exist`),
  ];
}
