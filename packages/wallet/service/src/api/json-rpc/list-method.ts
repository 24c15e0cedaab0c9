/**
 * A list that grows with history is serialized while it is read. full-service returns a map and a list of its ids. The
 * map is written first, and the ids are those that were written, so the two match even if the history changes meanwhile.
 */

import type { Scope } from "../../guard/api-key.ts";
import type { Page } from "../../model/engine.ts";
import { LIST_FILTERS } from "../shared/restricting-names.ts";
import { formatJsonLine, type JsonText, jsonName } from "../shared/values/json.ts";
import { listFields } from "../shared/values/json-schema.ts";
import { described, listOf, mapOf, object, type Result, text } from "../shared/values/results.ts";
import { type Declaration, defineMethod, type Method, type MethodContext } from "./method.ts";
import { IdList } from "./values/id-list.ts";
import type { Parameters, ValuesOf } from "./values/parameters.ts";

/** Describes the result of a list method. */
interface ListResult<T> {
  /** The camelCase name of the list of ids. If omitted, the result has only the map. */
  readonly ids?: string | undefined;
  /** The camelCase name of the map. */
  readonly map: string;
  readonly item: Result<T>;
  readonly identify: (item: T) => string;
}

interface ListOptions<Fields extends Parameters, T> extends Declaration<Fields> {
  readonly result: ListResult<T>;
  readonly run: (context: MethodContext, params: ValuesOf<Fields>) => AsyncIterable<T> | Iterable<T>;
  /** Returns the page of the sorted ids to list. By default, all ids are listed in the order of the map. */
  readonly selectIds?: (params: ValuesOf<Fields>) => Required<Page>;
}

/** Defines a method that returns a list of any length. */
export function listMethod<Fields extends Parameters, T>(
  name: string,
  scope: Exclude<Scope, "submit">,
  options: ListOptions<Fields, T>,
): Method {
  const { result, run, selectIds } = options;
  const { schema } = object({
    ...(result.ids && {
      [result.ids]: described(
        listOf(text),
        `The keys of \`${jsonName(result.map)}\`, in the order of the list.`,
      ),
    }),
    [result.map]: described(
      mapOf(result.item),
      "The listed entries, keyed by their id or, for addresses, by their Base58 code.",
    ),
  });
  const listFilters = () => [...LIST_FILTERS, ...listFields(schema).flatMap(listAbbreviations)];
  return defineMethod(name, scope, { ...options, listFilters }, schema, async (context, params) =>
    writeList(result, run(context, params), selectIds?.(params)),
  );
}

/** Returns a field's name, and its leading words, such as `recipient` for `recipient_public_address_b58`. */
function listAbbreviations(field: string): string[] {
  const words = field.split("_");
  return words.map((_, i) => words.slice(0, i + 1).join("_"));
}

/** Serializes a list. Skipped entries yield empty pieces, so that the consumer can let other calls run. */
async function* writeList<T>(
  { ids, map, item, identify }: ListResult<T>,
  items: AsyncIterable<T> | Iterable<T>,
  page: Required<Page> | undefined,
): JsonText {
  const written = new IdList();
  let separator = "";
  yield `{"${jsonName(map)}":{`;
  for await (const value of items) {
    const id = identify(value);
    // An entry can be read twice if it moves during the listing, or if migrated accounts share their keys.
    if (written.add(id)) {
      yield `${separator}${JSON.stringify(id)}:${formatJsonLine(item.write(value))}`;
      separator = ",";
    } else yield "";
  }
  if (ids === undefined) return yield "}}";

  const { offset = 0, limit = Number.POSITIVE_INFINITY } = page ?? {};
  let position = 0;
  yield `},"${jsonName(ids)}":[`;
  for (const id of page === undefined ? written : written.sorted()) {
    if (position === offset + limit) break;
    yield position < offset ? "" : `${position > offset ? "," : ""}${JSON.stringify(id)}`;
    position++;
  }
  yield "]}";
}
