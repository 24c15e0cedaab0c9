/** Expands an object type into the rows of a table, including inherited fields and those of unnamed nested objects. */
import ts from "typescript";
import { findObjects } from "./data-objects.ts";
import { describe, readDocstring, readVariantComment } from "./docstrings.ts";
import { checker, isPublic, locate } from "./program.ts";
import { abbreviate, formatType, hasPrivateName, removeUndefined } from "./type-text.ts";

export interface Field {
  /** The path from the object, such as `amount.value` or `outputs[].index`. */
  readonly name: string;
  readonly type: string;
  readonly isOptional: boolean;
  readonly description: string;
  readonly location: string;
  /** The number of the union's variant that has this field, if the variants need separate tables. */
  readonly form?: number;
}

/** Returns a field's description. If an intersection redeclares the field, its last description applies. */
function describeField(property: ts.Symbol): string {
  const names = (property.declarations ?? []).filter(ts.isPropertySignature).map(({ name }) => name);
  const symbols =
    names.length > 1 ? names.flatMap((name) => checker.getSymbolAtLocation(name) ?? []) : [property];
  return symbols.map((symbol) => describe(readDocstring(symbol))).findLast(Boolean) ?? "";
}

/** Returns the rows for these properties of one object. */
export function listFields(
  properties: readonly ts.Symbol[],
  parents: readonly ts.Type[] = [],
): readonly Field[] {
  return properties.flatMap((property) => {
    const declarations = property.declarations ?? [];
    const [declaration] = declarations;
    const hasNode =
      declaration !== undefined &&
      (ts.isPropertySignature(declaration) ||
        ts.isPropertyDeclaration(declaration) ||
        ts.isGetAccessor(declaration));
    const type = checker.getTypeOfSymbol(property);
    const isOptional = (property.flags & ts.SymbolFlags.Optional) !== 0;
    const text = formatType(type, hasNode && declarations.length === 1 ? declaration.type : undefined);
    const { path } = findObjects(type, false);
    // The checker loses the names of the types that a worker mirrors, but the declaration has them.
    const isLinked = !text.includes("{") && !hasPrivateName(text);
    const nested = isLinked ? [] : expandType(type, false, parents);
    const shown = nested.length > 0 ? abbreviate(text, type) : text;
    return [
      {
        name: property.name,
        type: isOptional ? removeUndefined(shown) : shown,
        isOptional,
        description: describeField(property),
        location: locate(declaration),
      },
      ...nested.map((field) => ({ ...field, name: `${property.name}${path}.${field.name}` })),
    ];
  });
}

/**
 * Returns the rows for the data objects in a type, or none if it has none. The fields of a union's variants are merged,
 * unless they conflict and no tag tells them apart. An exported type is expanded only if `includesExported` is true.
 */
export function expandType(
  type: ts.Type,
  includesExported: boolean,
  parents: readonly ts.Type[] = [],
): readonly Field[] {
  const objects = findObjects(type, includesExported).objects.filter((object) => !parents.includes(object));
  const variants = objects.map((object) => {
    const fields = listFields(object.getProperties().filter(isPublic), [...parents, object]);
    const tag = fields.find(
      ({ type: text, isOptional }) => !isOptional && /^("[^"]*"( \| )?)+$|^(true|false)$/.test(text),
    );
    return { fields, tag, comment: readVariantComment(object) };
  });
  if (variants.length <= 1) return variants[0]?.fields ?? [];

  const uses = variants.flatMap((variant) => variant.fields.map((field) => ({ ...variant, field })));
  const groups = [...Map.groupBy(uses, ({ field }) => field.name).values()];
  const hasConflict = groups.some((group) => {
    const types = group.map(({ field }) => field.type).filter((text) => !/^(never|undefined)$/.test(text));
    // Variants with only one field lose nothing in a merged row.
    return new Set(types).size > 1 && group.some(({ fields }) => fields.length > 1);
  });
  if (hasConflict && variants.some(({ tag }) => tag === undefined)) {
    // The list of forms would look complete without the exported variants, so it includes them.
    if (!includesExported) return expandType(type, true, parents);
    return variants.flatMap(({ fields }, index) => fields.map((field) => ({ ...field, form: index + 1 })));
  }

  return groups.flatMap((group) => {
    const [first] = group;
    if (first === undefined) return [];
    const isTag = group.every(({ field, tag }) => field === tag);
    const isInAll = group.length === variants.length;
    const texts = group.map(({ field, comment }) => field.description || (isTag || !isInAll ? comment : ""));
    const isUniform = isInAll && new Set(texts.filter(Boolean)).size === 1 && !isTag;
    const sentences = group.flatMap(({ tag }, index) => {
      const label = tag === undefined || isUniform ? "" : `With \`${tag.name}: ${tag.type}\`: `;
      return texts[index] ? [label + texts[index]] : [];
    });
    const types = new Set(group.map(({ field }) => field.type));
    // A variant that forbids the field adds no type.
    if (types.size > 1) types.delete("never");
    return {
      ...first.field,
      type: [...types].join(" | "),
      isOptional: !isInAll || group.some(({ field }) => field.isOptional),
      description: [...new Set(sentences)].join(" ") || (isTag ? "Identifies the variant." : ""),
    };
  });
}
