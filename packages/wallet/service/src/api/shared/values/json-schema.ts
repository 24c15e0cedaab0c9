import { z } from "zod";

/** Unlike a `WeakMap`, a registry also finds the copies that `describe` returns. */
const published = z.registry<{ readonly convert: () => object }>();

/** Registers `replacement` as the schema that `jsonSchemaOf` publishes for `schema`, and returns `schema`. */
export function documentedAs<Schema extends z.ZodType>(schema: Schema, replacement: z.ZodType): Schema {
  published.add(schema, { convert: () => jsonSchemaOf(replacement) });
  return schema;
}

/** Returns a JSON Schema that describes the input that `schema` accepts. */
export function jsonSchemaOf(schema: z.ZodType): object {
  const { $schema: _dialect, ...described } = z.toJSONSchema(schema, {
    io: "input",
    // A bigint is sent as a JSON integer with all its digits.
    unrepresentable: ({ zodSchema }) => (zodSchema instanceof z.ZodBigInt ? { type: "integer" } : "throw"),
    override({ zodSchema, jsonSchema }) {
      const replacement = published.get(zodSchema);
      if (replacement === undefined) return;
      const { description } = jsonSchema;
      for (const keyword of Object.keys(jsonSchema)) delete jsonSchema[keyword];
      Object.assign(jsonSchema, replacement.convert(), description !== undefined && { description });
    },
  });
  return described;
}

/** Returns a parameter's JSON Schema, with its description also next to it, where OpenAPI and OpenRPC viewers read it. */
export function describeParameter(parameter: z.ZodType): object {
  const schema = jsonSchemaOf(parameter);
  return { ...("description" in schema && { description: schema.description }), schema };
}

/** Returns the names of an object schema's top-level fields. */
export function listOwnFields(schema: z.ZodType): string[] {
  const described = jsonSchemaOf(schema);
  return "properties" in described ? Object.keys(described.properties ?? {}) : [];
}

/** Returns the names of a schema's fields, at any depth. */
export function listFields(schema: z.ZodType): string[] {
  const visit = (node: unknown): string[] => {
    if (typeof node !== "object" || node === null) return [];
    const own = "properties" in node ? Object.keys(node.properties ?? {}) : [];
    return [...own, ...Object.values(node).flatMap(visit)];
  };
  return visit(jsonSchemaOf(schema));
}
