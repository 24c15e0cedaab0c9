/** Reads the parts of an OpenAPI 3.1 document that its reference page shows. */
import { z } from "zod";
import type { JsonSchema } from "../reference/json-schema.ts";

/** A schema as the document has it, with the keywords that `prepareSchema` turns into references and prose. */
export interface SourceSchema extends JsonSchema {
  readonly title?: string | undefined;
  readonly default?: unknown;
  readonly minimum?: number | undefined;
  readonly maximum?: number | undefined;
  readonly maxLength?: number | undefined;
  readonly maxItems?: number | undefined;
  readonly anyOf?: SourceSchema[] | undefined;
  readonly items?: SourceSchema | undefined;
  readonly properties?: Record<string, SourceSchema> | undefined;
  readonly additionalProperties?: SourceSchema | boolean | undefined;
}

const jsonSchema: z.ZodType<SourceSchema> = z.lazy(() =>
  z.object({
    $ref: z.string().optional(),
    title: z.string().optional(),
    description: z.string().optional(),
    type: z.union([z.string(), z.array(z.string())]).optional(),
    enum: z.array(z.unknown()).optional(),
    const: z.unknown().optional(),
    default: z.unknown().optional(),
    pattern: z.string().optional(),
    minimum: z.number().optional(),
    maximum: z.number().optional(),
    maxLength: z.number().optional(),
    maxItems: z.number().optional(),
    required: z.array(z.string()).optional(),
    allOf: z.never("the reference page does not support allOf").optional(),
    oneOf: z.never("the reference page does not support oneOf").optional(),
    anyOf: z.array(jsonSchema).optional(),
    items: jsonSchema.optional(),
    properties: z.record(z.string(), jsonSchema).optional(),
    additionalProperties: z.union([z.boolean(), jsonSchema]).optional(),
  }),
);

const content = z.record(z.string(), z.object({ schema: jsonSchema })).default({});

const parameter = z.object({
  name: z.string(),
  in: z.string(),
  description: z.string().optional(),
  required: z.boolean().default(false),
  schema: jsonSchema,
});

const operation = z.object({
  tags: z.tuple([z.string()]),
  summary: z.string(),
  description: z.string().default(""),
  security: z.array(z.record(z.string(), z.array(z.string()))).default([]),
  parameters: z.array(parameter).default([]),
  requestBody: z.object({ content }).optional(),
  responses: z.record(z.string(), z.object({ description: z.string(), content })),
});

const operations = z.record(z.string(), z.record(z.string(), operation));

export const openApiSchema = z.object({
  info: z.object({ description: z.string() }),
  tags: z.array(z.object({ name: z.string(), description: z.string().default("") })),
  paths: operations,
  webhooks: operations.default({}),
  components: z.object({ schemas: z.record(z.string(), jsonSchema).default({}) }),
});

export type Content = z.output<typeof content>;
export type Operation = z.output<typeof operation>;
