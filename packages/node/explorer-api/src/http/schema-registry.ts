import * as z from "zod/mini";

/**
 * The registry of schema names and descriptions for the OpenAPI document. It is separate from Zod's global registry, so
 * that these schemas are not mixed with those of other APIs.
 */
export const registry = z.registry<{ readonly id?: string; readonly description: string }>();

/** Returns an object schema that the OpenAPI document lists as a component. */
export function named<Shape extends z.core.$ZodLooseShape>(id: string, description: string, shape: Shape) {
  const schema = z.object(shape);
  registry.add(schema, { id, description });
  return schema;
}

/** Returns a copy of a schema with a description. */
export function described<T extends z.ZodMiniType>(schema: T, description: string): T {
  const copy = z.clone(schema);
  registry.add(copy, { description });
  return copy;
}
