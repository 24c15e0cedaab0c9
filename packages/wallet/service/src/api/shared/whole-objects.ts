/**
 * A caller may identify an item by sending all of it, such as a stored request or an earlier response. Its fields then
 * describe the item and do not restrict the call, so they are removed before the parameters are read and checked.
 */
import type { z } from "zod";
import { invoiceJson } from "./feed-items.ts";
import { listOwnFields } from "./values/json-schema.ts";

export interface WholeObject {
  /**
   * The sets of fields by which the object is recognized. A request must have all fields of one set. The schema cannot
   * decide this, because a caller may have stored the object before a release added a field to it.
   */
  readonly markers: readonly (readonly string[])[];
  /** The schemas that define the object's fields. */
  readonly schemas: readonly z.ZodType[];
  /** The call's own parameters that are removed too, because they have another meaning in the object. */
  readonly shadows?: readonly string[];
}

export const WHOLE_INVOICE: WholeObject = {
  markers: [["account_id", "payment_request", "state"]],
  schemas: [invoiceJson],
};

type Members = ReadonlyMap<string, unknown>;

/** Returns a function that removes the fields of each whole object in a request, except the call's `known` parameters. */
export function createFieldFilter(
  objects: readonly WholeObject[],
  known: readonly string[],
): (members: Members) => Members {
  let rules: readonly { markers: WholeObject["markers"]; fields: readonly string[] }[] | undefined;
  return (members) => {
    rules ??= objects.map(({ markers, schemas, shadows = [] }) => ({
      markers,
      fields: schemas
        .flatMap(listOwnFields)
        .filter((name) => !known.includes(name) || shadows.includes(name)),
    }));
    const isSet = (name: string) => (members.get(name) ?? null) !== null;
    const removed = new Set(
      rules.flatMap(({ markers, fields }) => (markers.some((set) => set.every(isSet)) ? fields : [])),
    );
    return removed.size === 0 ? members : new Map([...members].filter(([name]) => !removed.has(name)));
  };
}
