import type { Field } from "../field.ts";

/** A discriminated union with one `{ case, value }` member for each property of `Values`. */
export type UnionOf<Values> = {
  [Case in keyof Values]: { readonly case: Case; readonly value: Values[Case] };
}[keyof Values];

/**
 * Declares a oneof of arbitrary fields, represented as `{ case, value }`, or undefined if no member is set. Members
 * must be `optional` fields, so that a selected default value is still written. When decoding, the last member wins,
 * and duplicates of the same message are merged in store form.
 */
export function unionField<Values extends object>(
  members: {
    readonly [Case in keyof Values]: Field<Values[Case] | undefined>;
  },
): Field<UnionOf<Values> | undefined> {
  const cases = Object.keys(members) as (keyof Values & string)[];
  const caseOf = new Map(cases.flatMap((name) => members[name].tags.map((tag) => [tag, name] as const)));
  return {
    tags: [...caseOf.keys()],
    isOneof: true,
    initial: () => undefined,
    write: (writer, selected, order) => {
      if (selected !== undefined) members[selected.case].write(writer, selected.value, order);
    },
    read: (reader, tag, wireType, current, state) => {
      const name: keyof Values = caseOf.get(tag)!;
      const before = current?.case === name ? current.value : undefined;
      const value = members[name].read(reader, tag, wireType, before, state)!;
      return { case: name, value };
    },
  };
}
